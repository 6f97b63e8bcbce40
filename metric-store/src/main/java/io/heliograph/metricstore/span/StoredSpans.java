package io.heliograph.metricstore.span;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.Slice;

/**
 * Computes one step of span metrics from spans that are already stored, with the same series as
 * during ingestion. Confined to one thread.
 */
public final class StoredSpans {

  private final OpenStep step;
  private final KnownKeys room = new KnownKeys();
  private final StepKey key = new StepKey();
  private final Slice text = new Slice();

  /**
   * @param startUnixNanos the start of the step, a multiple of {@link SpanSteps#STEP_NANOS}
   */
  public StoredSpans(long startUnixNanos) {
    if (startUnixNanos % SpanSteps.STEP_NANOS != 0) {
      throw new IllegalArgumentException(
          "step: " + startUnixNanos + " (expected: a multiple of " + SpanSteps.STEP_NANOS + ")");
    }
    step = new OpenStep(startUnixNanos);
  }

  /** The state of one operation. */
  public static final class Operation {

    private final OperationSums sums;

    private Operation(OperationSums sums) {
      this.sums = sums;
    }

    /** Adds spans of equal duration. */
    public void add(boolean isError, long spans, long nanos) {
      if (spans > 0) {
        sums.add(isError ? OperationSums.ERROR : 0, (double) spans, nanos);
      }
    }
  }

  /**
   * An operation of the step.
   *
   * @param kind OTLP's number of the span kind
   */
  public Operation operation(String service, String name, int kind) {
    byte[] serviceBytes = service.getBytes(UTF_8);
    byte[] nameBytes = name.getBytes(UTF_8);
    key.first(serviceBytes, 0, serviceBytes.length);
    text.wrap(nameBytes, 0, nameBytes.length);
    return new Operation(step.operations().of(key.with(SpanIntake.knownKind(kind), text), room));
  }

  /** Encodes the step as an OTLP metrics request. Concatenated requests form a valid request. */
  public byte[] metrics() {
    return new StepMetrics().write(step).toByteArray();
  }
}
