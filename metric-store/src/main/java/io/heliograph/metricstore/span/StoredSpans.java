package io.heliograph.metricstore.span;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;

/**
 * Computes one step of span metrics from spans that are already stored, with the same series as
 * during ingestion. Confined to one thread.
 */
public final class StoredSpans {

  private final OpenStep step;
  private final KnownKeys knownKeys = KnownKeys.ofOperations();
  private final StepKey key = new StepKey();
  private final Slice text = new Slice();

  /**
   * @param startUnixNanos the start of the step, a multiple of {@link SpanSteps#STEP_NANOS}
   */
  public StoredSpans(long startUnixNanos) {
    if (startUnixNanos % SpanSteps.STEP_NANOS != 0) {
      throw new IllegalArgumentException(
          "step start " + startUnixNanos + " is not a multiple of " + SpanSteps.STEP_NANOS);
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
        sums.add(
            isError ? OperationSums.ERROR : 0, (double) spans, nanos, LogSums.logMillis(nanos));
      }
    }
  }

  /**
   * An operation of the step.
   *
   * @param environment empty if the spans have none
   * @param kind OTLP's number of the span kind
   */
  public Operation operation(String environment, ServiceId service, String name, int kind) {
    Bytes plain = StepKey.kept(text.wrapUtf8(service.name()));
    key.origin(
        StepKey.service(plain, text.wrapUtf8(service.namespace())),
        StepKey.kept(text.wrapUtf8(environment)));
    text.wrapUtf8(name);
    return new Operation(
        step.operations().of(key.with(SpanIntake.knownKind(kind), text), knownKeys));
  }

  /** Encodes the step as an OTLP metrics request. Concatenated requests form a valid request. */
  public byte[] metrics() {
    // Concatenated requests are one request.
    WireWriter all = new WireWriter();
    new StepMetrics().write(step, part -> all.raw(part.array(), 0, part.size()));
    return all.toByteArray();
  }
}
