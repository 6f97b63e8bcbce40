package io.heliograph.detection.backtest;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Applies a fault to a step. Confined to one thread. */
final class FaultEffects {

  /** The use of a limit at which an injected climb begins. */
  private static final double CLIMB_FROM = 0.6;

  private final SplittableRandom random;

  FaultEffects(SplittableRandom random) {
    this.random = random;
  }

  Step apply(Fault fault, Step step) {
    List<Step.Counts> counts = new ArrayList<>();
    for (Step.Counts each : step.counts()) {
      counts.add(each.operation().equals(fault.operation()) ? apply(fault.size(), each) : each);
    }
    if (fault.size().signal() == DetectionSignal.SURGE) {
      counts.add(new Step.Counts(fault.operation(), (long) fault.size().value(), 0, 0));
    }
    double progress =
        (double) (step.unixSeconds() - fault.startUnixSeconds())
            / (fault.endUnixSeconds() - fault.startUnixSeconds());
    Step.Usage climbed =
        new Step.Usage(
            fault.operation(), CLIMB_FROM + progress * (fault.size().value() - CLIMB_FROM));
    return step.with(
        counts,
        step.usages().stream()
            .map(usage -> usage.resource().equals(fault.operation()) ? climbed : usage)
            .toList());
  }

  private Step.Counts apply(Fault.Size size, Step.Counts counts) {
    long spans = counts.spans();
    long errors = counts.errors();
    double logs = counts.sumLogMillis();
    DurationCounts durations = counts.durations();
    switch (size.signal()) {
      case ERRORS -> errors += draw(spans - errors, size.value());
      case DURATION -> logs += spans * StrictMath.log(size.value());
      case TRAFFIC -> {
        long remainingSpans = draw(spans, size.value());
        errors = Math.min(remainingSpans, Math.round(errors * size.value()));
        logs = spans == 0 ? 0 : logs * remainingSpans / spans;
        spans = remainingSpans;
      }
      case TAIL -> {
        logs += draw(spans, size.value()) * StrictMath.log(Fault.Size.TAIL_FACTOR);
        durations = slowed(durations, size.value());
      }
      case SURGE, CLIMB -> {}
    }
    return new Step.Counts(counts.operation(), spans, errors, logs, durations, counts.weight());
  }

  /** Moves a fraction of each bucket into the tail. */
  private DurationCounts slowed(DurationCounts durations, double share) {
    if (durations.isEmpty()) {
      return durations;
    }
    int distance = Integer.numberOfTrailingZeros(Fault.Size.TAIL_FACTOR);
    long[] counts = new long[durations.end() - durations.first() + distance];
    for (int i = 0; i < counts.length - distance; i++) {
      long count = durations.count(durations.first() + i);
      long slow = draw(count, share);
      counts[i] += count - slow;
      counts[i + distance] += slow;
    }
    return DurationCounts.of(durations.first(), counts);
  }

  /** Draws the number of affected calls from a binomial distribution. */
  private long draw(long calls, double probability) {
    if (calls > 1_000) {
      double mean = calls * probability;
      double spread = Math.sqrt(mean * (1 - probability));
      return Math.clamp(Math.round(mean + spread * random.nextGaussian()), 0, calls);
    }
    long affected = 0;
    for (long i = 0; i < calls; i++) {
      affected += random.nextDouble() < probability ? 1 : 0;
    }
    return affected;
  }
}
