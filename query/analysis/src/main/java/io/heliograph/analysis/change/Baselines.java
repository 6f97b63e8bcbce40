package io.heliograph.analysis.change;

import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The levels of series in the baseline range. Because pods are replaced, a new series is compared
 * with the matching series of other instances of its service. Confined to one thread.
 */
final class Baselines {

  /** Memory per series. */
  private static final long SERIES_BYTES = 256;

  /** Sums over the series of one kind. */
  record Siblings(int count, double means, double squares, double variances, double chances) {

    static Siblings of(MetricLevel level) {
      return new Siblings(
          1,
          level.mean(),
          level.mean() * level.mean(),
          level.deviation() * level.deviation(),
          level.chance());
    }

    Siblings plus(Siblings other) {
      return new Siblings(
          count + other.count,
          means + other.means,
          squares + other.squares,
          variances + other.variances,
          chances + other.chances);
    }

    /** The combined level. Its deviation includes variation between series and over time. */
    MetricLevel level() {
      double mean = means / count;
      double between = Math.max(0, squares / count - mean * mean);
      return new MetricLevel(mean, Math.sqrt(between + variances / count), chances / count, true);
    }
  }

  private final SearchBudget budget;
  private final Map<SeriesId, MetricLevel> levelsBySeries = new HashMap<>();
  private final Map<SeriesKind, Siblings> siblingsByKind = new HashMap<>();

  Baselines(SearchBudget budget) {
    this.budget = budget;
  }

  void add(SeriesId series, SeriesKind kind, MetricLevel level) {
    budget.reserve(SERIES_BYTES);
    levelsBySeries.put(series, level);
    if (isUsable(level)) {
      siblingsByKind.merge(kind, Siblings.of(level), Siblings::plus);
    }
  }

  private static boolean isUsable(MetricLevel level) {
    return level.isSettled() && !Double.isNaN(level.deviation());
  }

  /** The level of the series itself; empty if it has none that can be compared. */
  Optional<MetricLevel> of(SeriesId series) {
    return Optional.ofNullable(levelsBySeries.get(series)).filter(Baselines::isUsable);
  }

  /** The sums that stand in for a series without a level of its own. */
  Map<SeriesKind, Siblings> siblings() {
    return siblingsByKind;
  }
}
