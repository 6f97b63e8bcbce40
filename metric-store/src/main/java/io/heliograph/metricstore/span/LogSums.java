package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/**
 * The count of durations and the sum of their logarithms, which together give the geometric mean.
 * Confined to one thread.
 */
final class LogSums {

  /** Shorter durations count as one microsecond, because zero has no logarithm. */
  private static final long NANOS_MIN = 1_000;

  private static final double QUANTUM = 0x1p-20;

  /** The difference between the logarithms of a duration in microseconds and in milliseconds. */
  private static final double LOG_THOUSAND = quantized(StrictMath.log(1_000));

  private double count;
  private double logMicros;

  /**
   * The natural logarithm of a duration in milliseconds. It is the same on every machine, and a
   * multiple of 2<sup>-20</sup>, so that sums are exact in any order and on any number of shards.
   */
  static double logMillis(long nanos) {
    double millis = Math.max(NANOS_MIN, nanos) / 1e6;
    // Math.log is faster, but its last bit depends on the machine. That bit matters only halfway
    // between two quanta.
    double log = Math.log(millis);
    boolean isClear = Math.abs(log - quantized(log)) < 0.499 * QUANTUM;
    return quantized(isClear ? log : StrictMath.log(millis));
  }

  /** Sums of multiples of 2<sup>-20</sup> do not depend on their order. */
  static double quantized(double value) {
    return Math.rint(value / QUANTUM) * QUANTUM;
  }

  /**
   * @param logMillis a result of {@link #logMillis}
   */
  void add(double weight, double logMillis) {
    count += weight;
    logMicros += weight * (logMillis + LOG_THOUSAND);
  }

  double count() {
    return count;
  }

  /** In microseconds, because the sum of an OTLP histogram must not be negative. */
  double logMicros() {
    return logMicros;
  }

  void encode(ByteOutput out) {
    out.doubleBits(Double.doubleToRawLongBits(count));
    out.doubleBits(Double.doubleToRawLongBits(logMicros));
  }

  void decode(ByteInput in) {
    count = Double.longBitsToDouble(in.doubleBits());
    logMicros = Double.longBitsToDouble(in.doubleBits());
  }
}
