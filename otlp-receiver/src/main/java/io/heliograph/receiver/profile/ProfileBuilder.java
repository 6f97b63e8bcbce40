package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Origin;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.profile.Stack;
import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Limit;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.ArrayList;
import java.util.List;

/** Collects the samples of one profile. Confined to one thread. */
final class ProfileBuilder {
  private final Budget budget;
  private final Measure measure;
  private final List<Sample> samples = new ArrayList<>();
  private long total;

  ProfileBuilder(Budget budget, Measure measure) {
    budget.spend(Limit.PROFILES, 1);
    budget.spend(
        Limit.TEXT_BYTES, (long) measure.type().name().length() + measure.type().unit().length());
    this.budget = budget;
    this.measure = measure;
  }

  /**
   * @param value in the producer's unit. A sample with 0 is dropped
   */
  void add(Stack stack, SampleLabels.Labels labels, long unixNanos, long value) {
    if (value < 0) {
      throw new ProfileException(
          "a sample has the negative value " + value + ", as in a difference of two profiles");
    }
    if (unixNanos < 0) {
      throw new ProfileException("a sample has an invalid time (expected: Unix nanoseconds)");
    }
    if (value > 0) {
      budget.spend(Limit.SAMPLES, 1);
      budget.spend(Limit.SAMPLE_ATTRIBUTE_BYTES, labels.attributes().length());
      long converted = Measure.times(value, measure.factor());
      total += converted;
      if (total < 0) {
        throw new ProfileException("the total of a profile exceeds 63 bits");
      }
      samples.add(new Sample(stack, labels.attributes(), labels.spanId(), unixNanos, converted));
    }
  }

  /**
   * Adds the profile to a list. An empty one is kept only if it is a snapshot, which lowers the
   * average.
   */
  void finish(Origin origin, long startUnixNanos, long durationNanos, List<Profile> into) {
    if (startUnixNanos < 0 || durationNanos < 0 || startUnixNanos + durationNanos < 0) {
      throw new ProfileException("a profile has an invalid time or duration");
    }
    if (!samples.isEmpty() || measure.type().aggregation() == ProfileType.Aggregation.AVERAGE) {
      // The encoded request can repeat the origin for each profile.
      budget.spend(Limit.TEXT_BYTES, (long) origin.resource().length() + origin.scope().length());
      long start = startUnixNanos == 0 ? firstSampleUnixNanos() : startUnixNanos;
      into.add(
          new Profile(origin, measure.type(), start, durationNanos, measure.period(), samples));
    }
  }

  private long firstSampleUnixNanos() {
    return samples.stream().mapToLong(Sample::unixNanos).filter(time -> time > 0).min().orElse(0);
  }
}
