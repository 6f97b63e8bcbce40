package io.heliograph.detection.model;

import io.heliograph.detection.Finding;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Signal;
import io.heliograph.detection.Step;

/** The usual behaviour of one operation, and how unusual its newest steps are. */
public final class OperationModel {

  /** Standard deviations that 95 of 100 values lie within. */
  private static final double BAND = 2;

  /** Of a step, so that one doesn't decide about a day. */
  private static final double MOST_LOSS = 50;

  /** Deviations from which on a step isn't what is usual at its time of the day. */
  private static final double FAULTY = 4;

  /** Share of further failures that a start explains. */
  private static final double START_ERRORS = 0.03;

  /** Logarithm of how many times longer calls take because of a start: twice. */
  private static final double START_SLOWDOWN = StrictMath.log(2);

  private Operation operation;
  private final SpanWeight weight = new SpanWeight();
  private final Season season = new Season();
  private final TrafficModel traffic = new TrafficModel();
  private final ErrorModel errors = new ErrorModel();
  private final DurationModel duration = new DurationModel();

  private final Episode fewer = new Episode();
  private final Episode failing = new Episode();
  private final Episode slower = new Episode();

  private long firstUnixSeconds;
  private long lastCallUnixSeconds;

  /** Counted for the step at hand. */
  private long calls;

  private long failed;
  private double sumLogMillis;

  private double usualCalls;
  private double usualFailures;
  private double usualLogs;
  private double loss;

  public OperationModel(Operation operation, long firstUnixSeconds) {
    this.operation = operation;
    this.firstUnixSeconds = firstUnixSeconds;
    lastCallUnixSeconds = firstUnixSeconds;
  }

  public Operation operation() {
    return operation;
  }

  public long firstUnixSeconds() {
    return firstUnixSeconds;
  }

  public long lastCallUnixSeconds() {
    return lastCallUnixSeconds;
  }

  /** Excludes a period without any steps from the operation's training time. */
  public void postponeTraining(long seconds) {
    firstUnixSeconds += seconds;
  }

  /** Adds counts for the next {@link #step}; without any there were no calls. */
  public void count(Step.Counts counts) {
    calls += counts.spans();
    failed += counts.errors();
    sumLogMillis += counts.sumLogMillis();
  }

  public void step(long unixSeconds, double stepDeviations) {
    if (calls > 0) {
      lastCallUnixSeconds = unixSeconds;
    }
    season.move(unixSeconds, duration.level(), weight.weight());
    follow(unixSeconds);
    weight.step(calls);
    traffic.step(season, (double) calls, weight.weight(), stepDeviations);
    errors.step((double) calls, (double) failed, weight.weight(), stepDeviations);
    double mean = calls == 0 ? 0 : sumLogMillis / calls;
    duration.step(season, calls / weight.weight(), mean, stepDeviations);
    boolean isFaulty = traffic.deviations() >= FAULTY || duration.deviations() >= FAULTY;
    season.count(calls, sumLogMillis, isFaulty);
    leaveOut();
  }

  /** Calls that were counted for the step at hand. */
  public long countedCalls() {
    return calls;
  }

  /** Forgets what was counted for the step at hand. */
  public void leaveOut() {
    calls = 0;
    failed = 0;
    sumLogMillis = 0;
  }

  /** Finds out since when something is off, by what was usual before this step. */
  private void follow(long unixSeconds) {
    double each = weight.weight();
    usualCalls = traffic.usualCalls();
    usualFailures = calls * errors.usualShare();
    usualLogs = calls * (duration.level() + season.usualDuration());
    double spread = Math.sqrt(each * (usualCalls + 1) + square(traffic.drift() * usualCalls));
    double less = (usualCalls - calls) / spread;
    if (fewer.step(unixSeconds, less, calls, (double) calls, usualCalls)) {
      traffic.calm();
    }
    spread = Math.sqrt(each * (usualFailures + 0.1) + square(errors.drift() * usualFailures));
    double more = (failed - usualFailures) / spread;
    if (failing.step(unixSeconds, more, calls, (double) failed, usualFailures)) {
      errors.calm();
    }
    double off =
        calls == 0 ? 0 : (sumLogMillis - usualLogs) / calls / duration.spread(calls / each);
    if (slower.step(unixSeconds, off, calls, sumLogMillis, usualLogs)) {
      duration.calm();
    }
    loss = Math.min(MOST_LOSS, (square(less) + square(more) + square(off)) / 2);
  }

  /** How unlikely the last step was: the negative logarithm, but for a constant. */
  public double loss() {
    return loss;
  }

  /** The smallest share of failures that is found with so many deviations. */
  public double smallestErrorShare(double findable) {
    return errors.smallestShare(findable);
  }

  /** How many times longer calls must take to be found with so many deviations. */
  public double smallestSlowdown(double findable) {
    return StrictMath.exp(duration.smallestRise(findable));
  }

  /** Of the last step: calls, failures and sum of logarithms that were usual for it. */
  public double usualCalls() {
    return usualCalls;
  }

  double usualFailures() {
    return usualFailures;
  }

  double usualLogs() {
    return usualLogs;
  }

  private static double square(double value) {
    return value * value;
  }

  /** How unusual the newest steps are, in standard deviations. */
  public double deviations(Signal signal) {
    return switch (signal) {
      case TRAFFIC -> traffic.deviations();
      case ERRORS -> errors.deviations();
      case DURATION -> duration.deviations();
    };
  }

  /**
   * Whether it is more than what a new version does while it starts: some failures, calls that take
   * a little longer, and fewer of them.
   */
  public boolean isMoreThanAStart(Signal signal) {
    Episode episode = episode(signal);
    double more = (episode.seen() - episode.usual()) / Math.max(1, episode.calls());
    return switch (signal) {
      case TRAFFIC -> false;
      case ERRORS -> more > START_ERRORS;
      case DURATION -> more > START_SLOWDOWN;
    };
  }

  /** Takes what has gone on for some time as usual from now on. */
  public void takeAsUsual() {
    if (fewer.steps() > 0) {
      traffic.restart(fewer.seen() / Math.max(1e-3, fewer.usual()));
    }
    if (failing.calls() > 0) {
      errors.restart(failing.seen() / failing.calls());
    }
    if (slower.calls() > 0) {
      duration.restart(slower.seen() / slower.calls() - season.usualDuration());
    }
  }

  /**
   * The finding for a signal, without the service's version.
   *
   * @param findable deviations that are found here
   */
  public Finding finding(Signal signal, double findable) {
    Episode episode = episode(signal);
    double[] values =
        switch (signal) {
          case TRAFFIC -> trafficValues(findable);
          case ERRORS -> errorValues(findable);
          case DURATION -> durationValues(findable);
        };
    return new Finding(
        operation,
        signal,
        deviations(signal),
        values[0],
        values[1],
        values[2],
        (long) episode.calls(),
        episode.startUnixSeconds(),
        values[3],
        "",
        0);
  }

  private Episode episode(Signal signal) {
    return switch (signal) {
      case TRAFFIC -> fewer;
      case ERRORS -> failing;
      case DURATION -> slower;
    };
  }

  /** Seen, low and high of the usual range, and the smallest that is found; calls a second. */
  private double[] trafficValues(double findable) {
    double seconds = Math.max(1, fewer.steps()) * (double) Step.SECONDS;
    double usual = fewer.steps() > 0 ? fewer.usual() : traffic.usualCalls();
    Band band = usualTraffic(usual);
    return new double[] {
      fewer.seen() / seconds,
      band.low() / seconds,
      band.high() / seconds,
      usual * traffic.smallestLoss(findable) / seconds
    };
  }

  private double[] errorValues(double findable) {
    double count = Math.max(1, failing.calls());
    double usual = failing.calls() > 0 ? failing.usual() : errors.usualShare();
    Band band = usualErrors(usual, count);
    return new double[] {
      failing.seen() / count, band.low(), band.high(), errors.smallestShare(findable)
    };
  }

  private double[] durationValues(double findable) {
    double count = Math.max(1, slower.calls());
    double usual = slower.calls() > 0 ? slower.usual() : duration.level();
    Band band = usualDuration(usual, count);
    return new double[] {
      seconds(slower.seen() / count),
      band.low(),
      band.high(),
      seconds(usual / count + duration.smallestRise(findable))
    };
  }

  /** Around so many calls. */
  Band usualTraffic(double usual) {
    double half = BAND * Math.sqrt(weight.weight() * usual + square(traffic.drift() * usual));
    return new Band(Math.max(0, usual - half), usual + half);
  }

  /** Around so many failures of so many calls, as shares. */
  Band usualErrors(double usual, double count) {
    double share = usual / count;
    double half =
        BAND * Math.sqrt(weight.weight() * share / count + square(errors.drift() * share));
    return new Band(Math.max(0, share - half), Math.min(1, share + half));
  }

  /** Around such a sum of logarithms of so many calls, in seconds. */
  Band usualDuration(double usual, double count) {
    double half = BAND * duration.spread(count / weight.weight());
    return new Band(seconds(usual / count - half), seconds(usual / count + half));
  }

  /** The range that 95 of 100 values lie within. */
  record Band(double low, double high) {}

  static double seconds(double logMillis) {
    return StrictMath.exp(logMillis) / 1_000;
  }

  public OperationModel transfer(State state) {
    operation = state.of(operation);
    firstUnixSeconds = state.of(firstUnixSeconds);
    lastCallUnixSeconds = state.of(lastCallUnixSeconds);
    weight.transfer(state);
    season.transfer(state);
    traffic.transfer(state);
    errors.transfer(state);
    duration.transfer(state);
    fewer.transfer(state);
    failing.transfer(state);
    slower.transfer(state);
    usualCalls = state.of(usualCalls);
    return this;
  }
}
