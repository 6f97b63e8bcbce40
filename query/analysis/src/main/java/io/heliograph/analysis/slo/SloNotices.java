package io.heliograph.analysis.slo;

import static io.heliograph.analysis.slo.EventQueries.NANOS_PER_MILLI;
import static io.heliograph.analysis.slo.objective.DurationFields.text;

import io.heliograph.analysis.slo.objective.BurnAlert;
import io.heliograph.analysis.slo.objective.LatencyThreshold;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.analysis.slo.objective.RequestSelection;
import io.heliograph.query.call.CallShards;
import io.heliograph.syntax.GoNumbers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Builds the notices that explain why an SLO's figures may be incomplete or inexact. */
final class SloNotices {

  /** The current window ends up to this long ago, at the last complete step. */
  private static final Duration WINDOW_LAG = Duration.ofMinutes(5);

  private SloNotices() {}

  /**
   * @param metricRetention zero if unknown
   * @param age the time from the start of the window to now
   */
  static List<String> of(Objective objective, Duration metricRetention, Duration age) {
    List<String> notices = new ArrayList<>();
    Duration longest = objective.window().longest();
    if (metricRetention.isPositive() && metricRetention.compareTo(longest) < 0) {
      notices.add(
          "Metrics are kept for %s, but the window lasts up to %2$s, so its oldest events may be missing from the budget. Set metrics.retention to at least %2$s."
              .formatted(text(metricRetention), text(longest)));
    } else if (metricRetention.isPositive()
        && metricRetention.plus(WINDOW_LAG).compareTo(age) < 0) {
      notices.add(
          "Metrics are kept for %s, and this window starts earlier, so its oldest events may be missing from the budget."
              .formatted(text(metricRetention)));
    }
    objective
        .requests()
        .flatMap(RequestSelection::threshold)
        .flatMap(LatencyThreshold::notice)
        .ifPresent(notices::add);
    for (BurnAlert alert : objective.alerts()) {
      if (alert.burnRate() * objective.budget() >= 1) {
        notices.add(
            "The alert on a burn rate above %s can never fire: with this target, the burn rate is %s when all events are bad."
                .formatted(
                    GoNumbers.plain(alert.burnRate()), GoNumbers.plain(1 / objective.budget(), 1)));
      }
    }
    return notices;
  }

  /** Names the shards that have dropped a part of the window because of their size limit. */
  static List<String> ofSizeLimits(List<CallShards.Horizon> horizons, long windowStartUnixMillis) {
    return horizons.stream()
        .filter(horizon -> horizon.signal().equals("metrics"))
        .filter(horizon -> horizon.unixNanos() / NANOS_PER_MILLI > windowStartUnixMillis)
        .map(horizon ->
            "Shard %d has dropped its metrics up to %s because of a size limit, so those events are missing from the budget."
                .formatted(
                    horizon.shard(),
                    Instant.EPOCH.plusNanos(horizon.unixNanos()).truncatedTo(ChronoUnit.SECONDS)))
        .sorted()
        .toList();
  }
}
