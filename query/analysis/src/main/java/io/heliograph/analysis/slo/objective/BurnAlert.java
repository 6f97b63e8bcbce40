package io.heliograph.analysis.slo.objective;

import com.google.common.collect.Comparators;
import io.heliograph.api.v1.SloAlert;
import io.heliograph.syntax.GoNumbers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A condition that holds while the burn rate exceeds a threshold in two windows. The long window
 * ensures that a significant part of the budget is spent, and the short one that it is still being
 * spent. Immutable.
 */
public record BurnAlert(
    String severity,
    double burnRate,
    Duration longWindow,
    Duration shortWindow,
    Duration pendingPeriod)
    implements BurnCondition {

  /** The maximum length of a condition's windows. */
  public static final Duration WINDOW_MAX = Duration.ofDays(7);

  private static final int ALERTS_MAX = 10;
  private static final int SHORT_WINDOWS_PER_LONG = 12;
  static final String WARNING = "warning";

  private static final String CRITICAL = "critical";

  /** These fire after 2%, 5% and 10% of the budget of 30 days. */
  private static final List<SloAlert> DEFAULTS =
      List.of(preset(CRITICAL, 14.4, "1h"), preset(CRITICAL, 6, "6h"), preset(WARNING, 1, "3d"));

  private static SloAlert preset(String severity, double burnRate, String longWindow) {
    return SloAlert.newBuilder()
        .setSeverity(severity)
        .setBurnRate(burnRate)
        .setLongWindow(longWindow)
        .build();
  }

  /**
   * Validates an SLO's conditions, or returns the defaults that fit its window.
   *
   * @param slice zero if the SLO has no time slices
   */
  static List<BurnAlert> of(List<SloAlert> given, Duration sloWindow, Duration slice) {
    if (given.isEmpty()) {
      return DEFAULTS.stream()
          .map(alert -> of(alert, slice))
          .filter(alert -> alert.longWindow.compareTo(sloWindow) <= 0 && alert.fits(slice))
          .toList();
    }
    if (given.size() > ALERTS_MAX) {
      throw new IllegalArgumentException(
          "alerts: %d conditions (expected: at most %d)".formatted(given.size(), ALERTS_MAX));
    }
    List<BurnAlert> alerts = given.stream().map(alert -> of(alert, slice)).toList();
    if (!alerts.stream().allMatch(alert -> alert.fits(slice))) {
      throw new IllegalArgumentException(
          "alerts: invalid windows (expected: slice <= short_window <= long_window)");
    }
    BurnCondition.bySeverity(alerts)
        .forEach((severity, conditions) -> {
          if (conditions.stream().map(BurnAlert::pendingPeriod).distinct().count() > 1) {
            throw new IllegalArgumentException(
                "alerts.pending_period: differs between the conditions of severity " + severity);
          }
        });
    return alerts;
  }

  private static BurnAlert of(SloAlert alert, Duration slice) {
    if (!(alert.getBurnRate() > 0 && Double.isFinite(alert.getBurnRate()))) {
      throw new IllegalArgumentException(
          "alerts.burn_rate: " + alert.getBurnRate() + " (expected: a positive number)");
    }
    Duration longWindow =
        DurationFields.window("alerts.long_window", alert.getLongWindow(), WINDOW_MAX);
    Duration shortWindow =
        alert.getShortWindow().isEmpty()
            ? DurationFields.roundedUp(
                Comparators.max(slice, longWindow.dividedBy(SHORT_WINDOWS_PER_LONG)))
            : DurationFields.window("alerts.short_window", alert.getShortWindow(), WINDOW_MAX);
    return new BurnAlert(
        alert.getSeverity().isEmpty() ? CRITICAL : alert.getSeverity(),
        alert.getBurnRate(),
        longWindow,
        shortWindow,
        DurationFields.pendingPeriod(alert.getPendingPeriod()));
  }

  private boolean fits(Duration slice) {
    return slice.compareTo(shortWindow) <= 0 && shortWindow.compareTo(longWindow) <= 0;
  }

  @Override
  public Duration reach() {
    return longWindow;
  }

  @Override
  public Duration valueWindow() {
    return longWindow;
  }

  @Override
  public String query(Objective objective) {
    String threshold = GoNumbers.plain(burnRate);
    return "(%s > %s and %s > %s)"
        .formatted(
            objective.burnRateQuery(longWindow),
            threshold,
            objective.burnRateQuery(shortWindow),
            threshold);
  }

  @Override
  public boolean holds(BurnRates rates) {
    return isExceeded(rates.last(longWindow), rates.last(shortWindow));
  }

  @Override
  public String reason(BurnRates rates) {
    return String.format(
        Locale.ROOT,
        "the burn rate is %.1f× over %s and %.1f× over %s, both above %s×",
        rates.last(longWindow),
        DurationFields.text(longWindow),
        rates.last(shortWindow),
        DurationFields.text(shortWindow),
        GoNumbers.plain(burnRate));
  }

  /** Whether the condition holds. A window without events has a burn rate of NaN. */
  public boolean isExceeded(double longBurnRate, double shortBurnRate) {
    return longBurnRate > burnRate && shortBurnRate > burnRate;
  }

  /** The condition as an API message. */
  public SloAlert message() {
    return SloAlert.newBuilder()
        .setSeverity(severity)
        .setBurnRate(burnRate)
        .setLongWindow(DurationFields.text(longWindow))
        .setShortWindow(DurationFields.text(shortWindow))
        .setPendingPeriod(pendingPeriod.isZero() ? "" : DurationFields.text(pendingPeriod))
        .build();
  }
}
