package io.heliograph.metricstore.span;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;

/** The running sums of a ten-second step. Spans count by end time. Confined to one thread. */
final class OpenStep {

  /** A sum of spans; a sampled span counts for all the spans that it represents. */
  static final class Count {

    private double spans;

    void add(double weight) {
      spans += weight;
    }

    /** The count, rounded to the nearest integer. */
    long spans() {
      return Math.round(spans);
    }
  }

  private final long startUnixNanos;

  /** Keyed by span kind, service and span name. */
  private final KeyedSums<OperationSums> operations = new KeyedSums<>(OperationSums::new);

  /** Keyed by service and version. */
  private final KeyedSums<Count> versions = new KeyedSums<>(Count::new);

  /** Keyed by connection type, client and server. */
  private final KeyedSums<CallSums> calls = new KeyedSums<>(CallSums::new);

  OpenStep(long startUnixNanos) {
    this.startUnixNanos = startUnixNanos;
  }

  long startUnixNanos() {
    return startUnixNanos;
  }

  long endUnixNanos() {
    return startUnixNanos + SpanSteps.STEP_NANOS;
  }

  KeyedSums<OperationSums> operations() {
    return operations;
  }

  KeyedSums<Count> versions() {
    return versions;
  }

  KeyedSums<CallSums> calls() {
    return calls;
  }

  void encode(ByteOutput out) {
    out.u64(startUnixNanos);
    operations.encode(out, OperationSums::encode);
    versions.encode(out, (count, to) -> to.doubleBits(Double.doubleToRawLongBits(count.spans)));
    calls.encode(out, CallSums::encode);
  }

  static OpenStep decode(ByteInput in) {
    OpenStep step = new OpenStep(in.u64());
    step.operations.decode(in, OperationSums::decode);
    step.versions.decode(
        in,
        from -> {
          Count count = new Count();
          count.add(Double.longBitsToDouble(from.doubleBits()));
          return count;
        });
    step.calls.decode(in, CallSums::decode);
    return step;
  }
}
