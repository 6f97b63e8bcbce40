package io.heliograph.logql.metric;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * All samples of a counter. A partial result must keep them all, because resets are detected
 * between adjacent samples and the lines of different pages interleave.
 */
final class CounterSamples implements PartialAggregate {

  private static final double NANOS_PER_SECOND = 1e9;

  /** A gap of this many average intervals means that a sample is missing. */
  private static final double EXTRAPOLATION_THRESHOLD = 1.1;

  private record Sample(LinePosition position, double value) {}

  private final List<Sample> samples = new ArrayList<>();

  @Override
  public PartialAggregate empty() {
    return new CounterSamples();
  }

  @Override
  public void add(double value, long unixNanos, LinePositions positions, int row) {
    samples.add(new Sample(positions.position(row), value));
  }

  @Override
  public void merge(PartialAggregate other) {
    samples.addAll(((CounterSamples) other).samples);
  }

  /**
   * The rate per second, as in PromQL: between the first and the last sample, extrapolated to the
   * ends of the window where no samples are missing. 0 for a single sample.
   */
  @Override
  public double value(RangeAggregation aggregation, long endUnixNanos) {
    samples.sort(Comparator.comparing(Sample::position));
    long rangeNanos = aggregation.rangeNanos();
    long firstNanos = samples.getFirst().position.unixNanos();
    long lastNanos = samples.getLast().position.unixNanos();
    double first = samples.getFirst().value;
    double sampledNanos = (double) lastNanos - firstNanos;
    double increase = samples.getLast().value - first + lostByResets();
    if (sampledNanos == 0) {
      return increase / rangeNanos * NANOS_PER_SECOND;
    }
    double interval = sampledNanos / (samples.size() - 1);
    double toStart = extrapolated(firstNanos - (endUnixNanos - rangeNanos), interval);
    if (increase > 0 && first >= 0) {
      // A counter does not start below zero.
      toStart = Math.min(toStart, sampledNanos * first / increase);
    }
    double toEnd = extrapolated(endUnixNanos - lastNanos, interval);
    return increase
        * (sampledNanos + toStart + toEnd)
        / sampledNanos
        / rangeNanos
        * NANOS_PER_SECOND;
  }

  private double lostByResets() {
    double lost = 0;
    for (int i = 1; i < samples.size(); i++) {
      double before = samples.get(i - 1).value;
      lost += samples.get(i).value < before ? before : 0;
    }
    return lost;
  }

  private static double extrapolated(long nanos, double interval) {
    return nanos >= interval * EXTRAPOLATION_THRESHOLD ? interval / 2 : (double) nanos;
  }

  @Override
  public void writeTo(ByteOutput out) {
    out.varint(samples.size());
    for (Sample sample : samples) {
      sample.position.writeTo(out);
      out.doubleBits(Double.doubleToRawLongBits(sample.value));
    }
  }

  @Override
  public int mergeFrom(ByteInput in) {
    int count = in.count();
    for (int i = 0; i < count; i++) {
      samples.add(new Sample(LinePosition.readFrom(in), Double.longBitsToDouble(in.doubleBits())));
    }
    return count;
  }

  @Override
  public int sizeBytes() {
    return 96;
  }

  @Override
  public int lineBytes() {
    return 64;
  }
}
