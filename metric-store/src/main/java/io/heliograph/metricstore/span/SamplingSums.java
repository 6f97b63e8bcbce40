package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/**
 * How the spans of an operation were sampled in one step.
 *
 * <p>A count of 100 can be 100 spans, or one span with the weight 100. Anomaly detection must know
 * which, or it takes one failed span for 100 failures. Both sums are 0 for spans that are not
 * sampled, and those of several shards can be added. Confined to one thread.
 */
final class SamplingSums {

  private double omitted;
  private double omissionChances;

  /** Adds a span that stands for itself and for some others, which sampling has omitted. */
  void add(double others) {
    omitted += LogSums.quantized(others);
    omissionChances += LogSums.quantized(others / (others + 1));
  }

  /**
   * @param sign -1 retracts the other sums
   */
  void include(SamplingSums other, int sign) {
    omitted += sign * other.omitted;
    omissionChances += sign * other.omissionChances;
  }

  /** The sum of w - 1 over the weights w. */
  double omitted() {
    return omitted;
  }

  /** The sum of 1 - 1/w over the weights w. */
  double omissionChances() {
    return omissionChances;
  }

  void encode(ByteOutput out) {
    out.doubleBits(Double.doubleToRawLongBits(omitted));
    out.doubleBits(Double.doubleToRawLongBits(omissionChances));
  }

  void decode(ByteInput in) {
    omitted = Double.longBitsToDouble(in.doubleBits());
    omissionChances = Double.longBitsToDouble(in.doubleBits());
  }
}
