package io.heliograph.analysis.slo.objective;

import static io.heliograph.analysis.slo.objective.DurationFields.text;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.Comparators;
import io.heliograph.syntax.GoNumbers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The condition that warns before the budget of a young SLO is spent. Immutable.
 *
 * <p>The budget grows with the events so far, but the default thresholds assume 30 days of events.
 * With one day, an outage can spend the whole budget before any of them is exceeded. While the long
 * window covers all events, its burn rate is the spent fraction of the budget, so the rule need not
 * read the SLO's whole window.
 */
public record EarlyWarning(Duration longWindow) implements BurnCondition {

  public static final Duration SHORT_WINDOW = Duration.ofMinutes(30);

  /** That of the default warning, so that the rule reads it once for both conditions. */
  private static final Duration LONG_WINDOW = Duration.ofDays(3);

  /** An SLO is young if it has no events in {@link #QUIET} before this age. */
  private static final Duration AGE_MAX = Duration.ofDays(4);

  /** Longer than a weekend. */
  private static final Duration QUIET = Duration.ofDays(3);

  /** Holds above this spent fraction of the budget, and this burn rate in the short window. */
  private record Level(double spent, double burnRate) {

    boolean isExceeded(double spentFraction, double shortBurnRate) {
      return spentFraction > spent && shortBurnRate > burnRate;
    }
  }

  private static final Level LOW_BUDGET = new Level(0.75, 1);
  private static final Level FAST_BURN = new Level(0.25, 6);
  private static final List<Level> LEVELS = List.of(LOW_BUDGET, FAST_BURN);

  /**
   * Empty if the short window does not fit.
   *
   * @param slice zero if the SLO has no time slices
   */
  static Optional<EarlyWarning> of(Duration sloWindow, Duration slice) {
    return slice.compareTo(SHORT_WINDOW) <= 0 && SHORT_WINDOW.compareTo(sloWindow) <= 0
        ? Optional.of(new EarlyWarning(Comparators.min(LONG_WINDOW, sloWindow)))
        : Optional.empty();
  }

  /** Whether the budget of an SLO of any age is low, or burns fast enough to be spent soon. */
  public static boolean isAtRisk(double budgetRemaining, double shortBurnRate) {
    double spent = 1 - budgetRemaining;
    return spent > LOW_BUDGET.spent || FAST_BURN.isExceeded(spent, shortBurnRate);
  }

  @Override
  public Duration reach() {
    return AGE_MAX.plus(QUIET);
  }

  @Override
  public String severity() {
    return BurnAlert.WARNING;
  }

  @Override
  public Duration shortWindow() {
    return SHORT_WINDOW;
  }

  @Override
  public Duration pendingPeriod() {
    return Duration.ZERO;
  }

  @Override
  public Duration valueWindow() {
    return SHORT_WINDOW;
  }

  @Override
  public String query(Objective objective) {
    String levels =
        LEVELS.stream()
            .map(level ->
                "%s > %s and %s > %s"
                    .formatted(
                        objective.burnRateQuery(SHORT_WINDOW),
                        GoNumbers.plain(level.burnRate),
                        objective.burnRateQuery(longWindow),
                        GoNumbers.plain(level.spent)))
            .collect(joining(" or "));
    return "((%s) unless last_over_time((%s > 0)[%3$s:%3$s] offset %4$s))"
        .formatted(
            levels,
            objective.indicator().total().over(QUIET),
            text(DurationFields.RESOLUTION),
            text(AGE_MAX));
  }

  @Override
  public boolean holds(BurnRates rates) {
    return Double.isNaN(rates.in(QUIET, AGE_MAX)) && exceeded(rates).isPresent();
  }

  @Override
  public String reason(BurnRates rates) {
    Level level = exceeded(rates).orElseThrow();
    return String.format(
        Locale.ROOT,
        "over %.0f %% of the budget is spent in the SLO's first %d days, and the burn rate is %.1f× over %s, above %s×",
        100 * level.spent,
        AGE_MAX.toDays(),
        rates.last(SHORT_WINDOW),
        text(SHORT_WINDOW),
        GoNumbers.plain(level.burnRate));
  }

  private Optional<Level> exceeded(BurnRates rates) {
    return LEVELS.stream()
        .filter(level -> level.isExceeded(rates.last(longWindow), rates.last(SHORT_WINDOW)))
        .findFirst();
  }
}
