package io.heliograph.analysis.state;

import io.heliograph.api.v1.SubjectState.State;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * The latest requests of a subject, and their baseline.
 *
 * @param baseline the earlier steps without an excess of errors, however few
 */
record Comparison(Requests current, Requests baseline) {

  /** No baseline makes a higher error ratio normal. */
  private static final double ERROR_RATIO_MAX = 0.5;

  private static final MathContext DIGITS = new MathContext(3);

  /** Compares the steps from {@code start} on with those before. */
  static Comparison of(List<Requests> steps, long start, long end) {
    Map<Boolean, List<Requests>> parts =
        steps.stream().collect(Collectors.partitioningBy(step -> step.start() >= start));
    return new Comparison(
        Requests.sum(start, end, parts.getOrDefault(true, List.of())),
        baseline(parts.getOrDefault(false, List.of()), start));
  }

  /** Goes forward in time, so that a fault which outlasts the healthy period is excluded too. */
  private static Requests baseline(List<Requests> steps, long end) {
    List<Requests> kept = new ArrayList<>();
    Requests sum = Requests.none(end, end);
    for (Requests step : steps) {
      if (!step.hasMoreErrors(sum)) {
        kept.add(step);
        sum = sum.plus(step);
      }
    }
    // The first steps may have been faulty themselves, and then have hidden later faults.
    Requests all = sum;
    return kept.removeIf(step -> step.hasMoreErrors(all))
        ? baseline(kept, end)
        : Requests.sum(end - kept.stream().mapToLong(Requests::nanos).sum(), end, kept);
  }

  boolean hasBaseline() {
    return baseline.samples() >= Requests.ENOUGH;
  }

  /** Failing, slow or normal. */
  State state() {
    return stateOf(current);
  }

  State stateOf(Requests requests) {
    if ((requests.samples() >= Requests.FEW && requests.errorRatio() > ERROR_RATIO_MAX)
        || (hasBaseline() && requests.hasMoreErrors(baseline))) {
      return State.STATE_FAILING;
    }
    return hasBaseline() && requests.isSlower(baseline) ? State.STATE_SLOW : State.STATE_NORMAL;
  }

  /** Whether a step has the symptom of a state, even if it has too few requests to prove it. */
  boolean shows(State state, Requests step) {
    return state == State.STATE_SLOW
        ? step.isSlower(baseline)
        : step.hasDoubledErrors(baseline) || step.errorRatio() > ERROR_RATIO_MAX;
  }

  /** The time for which a step was abnormal, estimated from a step that was so throughout. */
  long abnormalNanos(State state, Requests step, Requests throughout) {
    ToDoubleFunction<Requests> figure =
        state == State.STATE_SLOW ? Requests::mean : Requests::errorRatio;
    double usual = state == State.STATE_SLOW ? baseline.p50() : baseline.errorRatio();
    double excess = figure.applyAsDouble(throughout) - usual;
    double share = excess > 0 ? (figure.applyAsDouble(step) - usual) / excess : 1;
    // Retries multiply the requests of a fault, which then weigh more than its time.
    double volume = Math.min(1, step.perSecond() / throughout.perSecond());
    return Math.round(Math.clamp(share, 0, 1) * volume * (double) step.nanos());
  }

  /** The evidence of a failing or slow state. */
  String reason() {
    if (state() == State.STATE_FAILING) {
      return rise(percent(current) + " errors", percent(baseline));
    }
    return current.hasSlowerMedian(baseline)
        ? rise("median " + duration(current.p50()), duration(baseline.p50()))
        : rise("p90 " + duration(current.p90()), duration(baseline.p90()));
  }

  private String rise(String value, String usual) {
    return "%s in the last %s min%s"
        .formatted(
            value,
            Duration.ofNanos(current.nanos()).toMinutes(),
            hasBaseline() ? ", usually " + usual : "");
  }

  private static String percent(Requests requests) {
    return number(Math.rint(1e4 * requests.errorRatio()) / 100) + " %";
  }

  private static String duration(double nanos) {
    return nanos < 1e6
        ? number(nanos / 1e3) + " µs"
        : nanos < 1e9 ? number(nanos / 1e6) + " ms" : number(nanos / 1e9) + " s";
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }
}
