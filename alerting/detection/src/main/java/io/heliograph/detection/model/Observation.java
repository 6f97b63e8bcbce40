package io.heliograph.detection.model;

/**
 * One signal of an operation, summed over some steps, with its baseline.
 *
 * @param seen the observed calls, errors or sum of log durations
 * @param baseline the baseline of that value
 */
record Observation(long steps, double calls, double seen, double baseline) {

  static final Observation NONE = new Observation(0, 0, 0, 0);

  /** One step without calls. */
  static final Observation IDLE = new Observation(1, 0, 0, 0);

  Observation plus(Observation other) {
    return new Observation(
        steps + other.steps, calls + other.calls, seen + other.seen, baseline + other.baseline);
  }

  Observation minus(Observation part) {
    return new Observation(
        steps - part.steps, calls - part.calls, seen - part.seen, baseline - part.baseline);
  }

  /** The distance of a Poisson count from its baseline, in standard deviations. */
  double countDeviations(double callsPerSpan) {
    return Math.sqrt(2 * Window.likelihood(seen, baseline) / callsPerSpan);
  }

  Observation transfer(State state) {
    return new Observation(state.of(steps), state.of(calls), state.of(seen), state.of(baseline));
  }
}
