package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/**
 * The variance that sampling adds to the count of an operation in one step.
 *
 * <p>A count of 100 can be 100 spans, or one span with the weight 100. Anomaly detection must know
 * which, or it takes one failed span for 100 failures. A span with the weight w adds w(w - 1) to
 * the variance.
 *
 * <p>A tail sampler keeps failed and slow spans at a higher rate than the others, and those are the
 * spans that show a fault. All spans therefore count with their mean sampling probability. For
 * example, ten spans with the weight 100 and ten failed ones with the weight 1 have the mean
 * probability 0.505, so the ten failures count as five observations instead of a tenth of one.
 * Confined to one thread.
 */
final class SamplingSums {

  private double spans;
  private double weights;
  private double probabilities;

  /** The variance of the weights that came from roots. These can arrive in a later step. */
  private double inherited;

  /**
   * @param unsampled the spans so far, which all had the weight 1
   */
  SamplingSums(double unsampled) {
    spans = unsampled;
    weights = unsampled;
    probabilities = unsampled;
  }

  void add(double weight) {
    spans++;
    weights += weight;
    probabilities += 1 / weight;
  }

  /** Adds the weight that a counted span has lacked. */
  void inherit(double missing) {
    inherited += missing * (missing + 1);
  }

  void include(SamplingSums other) {
    spans += other.spans;
    weights += other.weights;
    probabilities += other.probabilities;
    inherited += other.inherited;
  }

  double variance() {
    return inherited + (probabilities > 0 ? weights * (spans / probabilities - 1) : 0);
  }

  void encode(ByteOutput out) {
    for (double sum : new double[] {spans, weights, probabilities, inherited}) {
      out.doubleBits(Double.doubleToRawLongBits(sum));
    }
  }

  static SamplingSums decode(ByteInput in) {
    SamplingSums sums = new SamplingSums(0);
    sums.spans = Double.longBitsToDouble(in.doubleBits());
    sums.weights = Double.longBitsToDouble(in.doubleBits());
    sums.probabilities = Double.longBitsToDouble(in.doubleBits());
    sums.inherited = Double.longBitsToDouble(in.doubleBits());
    return sums;
  }
}
