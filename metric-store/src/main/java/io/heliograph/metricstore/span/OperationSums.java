package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.wire.trace.MessageBatch;
import java.util.Arrays;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The spans of one operation in one step, by status. Confined to one thread. */
final class OperationSums {

  /** OTLP's status codes: unset, ok, error. */
  static final int STATUSES = 3;

  static final int ERROR = 2;

  /** Precedes the encoded sums of a status that has batches. Other sums have a 1. */
  private static final int WITH_BATCHES = 2;

  /** Added to that byte of the first status if {@link SamplingSums} follow all other sums. */
  private static final int WITH_SAMPLING = 4;

  private final @Nullable DurationSums[] byStatus = new DurationSums[STATUSES];
  private final ExponentialSums exponential = new ExponentialSums();
  private double logMillis;

  /** By status: the messages of batches, besides the first of each. */
  private final double[] batched = new double[STATUSES];

  /** Null while all spans have had the weight 1. */
  private @Nullable SamplingSums sampling;

  /** The status under which a span with an OTLP status code counts. */
  static int status(int code) {
    return code > 0 && code < STATUSES ? code : 0;
  }

  /**
   * @param isInherited whether the span was counted before, and has the weight that it lacked then
   */
  void add(CountedSpan span, boolean isInherited, LatencyThresholds thresholds) {
    double others = isInherited ? span.weight() : span.weight() - 1;
    if (others > 0) {
      sampled().add(others);
    }
    int status = status(span.statusCode());
    int size = span.batchSize();
    long nanos = MessageBatch.nanosPerMessage(span.nanos(), size);
    double log = size == 1 ? span.logMillis() : LogSums.logMillis(nanos);
    DurationSums sums = ofStatus(status, span.origin().service(), thresholds);
    add(sums, span.weight() * size, nanos, log);
    sums.compare(span);
    batched[status] += span.weight() * (size - 1);
  }

  private SamplingSums sampled() {
    if (sampling == null) {
      sampling = new SamplingSums();
    }
    return sampling;
  }

  /**
   * Adds a server span that has waited for its parent.
   *
   * @param sign -1 retracts it
   */
  void add(CallEnd span, int status, int sign, LatencyThresholds thresholds) {
    DurationSums sums = ofStatus(status, span.route().service(), thresholds);
    add(sums, sign * span.weight(), span.nanos(), span.logMillis());
  }

  private void add(DurationSums sums, double weight, long nanos, double spanLogMillis) {
    sums.add(weight, nanos);
    logMillis += weight * spanLogMillis;
    exponential.add(weight, nanos);
  }

  private DurationSums ofStatus(int status, Bytes service, LatencyThresholds thresholds) {
    DurationSums sums = byStatus[status];
    if (sums == null) {
      sums = new DurationSums();
      sums.countAt(thresholds.of(service));
      byStatus[status] = sums;
    }
    return sums;
  }

  /**
   * @param sign -1 retracts the other sums
   */
  void include(OperationSums other, int sign) {
    if (other.sampling != null) {
      sampled().include(other.sampling, sign);
    }
    for (int status = 0; status < STATUSES; status++) {
      batched[status] += sign * other.batched[status];
      DurationSums own = byStatus[status];
      DurationSums added = other.byStatus[status];
      if (added != null) {
        own = own == null ? added.emptyCopy() : own;
        own.include(added, sign);
        byStatus[status] = own;
      }
    }
    exponential.include(other.exponential, sign);
    logMillis += sign * other.logMillis;
  }

  /** Whether all spans were retracted. */
  boolean isEmpty() {
    return Arrays.stream(byStatus).allMatch(sums -> sums == null || sums.isEmpty());
  }

  /** Null if no span had that status. */
  @Nullable DurationSums ofStatus(int status) {
    return byStatus[status];
  }

  double batched(int status) {
    return batched[status];
  }

  /** One of the {@link SamplingSums}. */
  double sampling(ToDoubleFunction<SamplingSums> sum) {
    return sampling == null ? 0 : sum.applyAsDouble(sampling);
  }

  /** Sum of the natural logarithms of the durations in milliseconds. */
  double logMillis() {
    return logMillis;
  }

  ExponentialSums exponential() {
    return exponential;
  }

  void encode(ByteOutput out) {
    out.doubleBits(Double.doubleToRawLongBits(logMillis));
    for (int status = 0; status < STATUSES; status++) {
      DurationSums sums = byStatus[status];
      int form = batched[status] > 0 ? WITH_BATCHES : sums == null ? 0 : 1;
      out.u8(status == 0 && sampling != null ? form | WITH_SAMPLING : form);
      if (sums != null) {
        sums.encode(out);
      }
      if (batched[status] > 0) {
        out.doubleBits(Double.doubleToRawLongBits(batched[status]));
      }
    }
    exponential.encode(out);
    if (sampling != null) {
      sampling.encode(out);
    }
  }

  static OperationSums decode(ByteInput in) {
    OperationSums sums = new OperationSums();
    sums.logMillis = Double.longBitsToDouble(in.doubleBits());
    boolean hasSampling = false;
    for (int status = 0; status < STATUSES; status++) {
      int form = in.u8();
      hasSampling |= (form & WITH_SAMPLING) != 0;
      form &= ~WITH_SAMPLING;
      if (form != 0) {
        sums.byStatus[status] = DurationSums.decode(in);
      }
      if (form == WITH_BATCHES) {
        sums.batched[status] = Double.longBitsToDouble(in.doubleBits());
      }
    }
    sums.exponential.decode(in);
    if (hasSampling) {
      sums.sampled().decode(in);
    }
    return sums;
  }
}
