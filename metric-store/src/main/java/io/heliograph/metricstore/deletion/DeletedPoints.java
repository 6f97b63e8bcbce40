package io.heliograph.metricstore.deletion;

import io.heliograph.metricstore.index.ExemplarFilter;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The deleted points of a block. Immutable, and as thread-safe as the index, which may gain series
 * later.
 */
public final class DeletedPoints {

  private record Part(
      SeriesFilter filter,
      Optional<RemovedSeries> removed,
      Optional<ExemplarFilter> exemplars,
      PointDeletion deletion) {

    static Part of(PointDeletion deletion, SeriesIndex index) {
      // The many exemplars of span metrics have no attributes, and need not be read.
      Filter ofExemplars = Filter.and(Filter.not(SpanSeriesFilter.GENERATED), deletion.filter());
      return new Part(
          SeriesFilter.of(deletion.filter(), index),
          deletion.rules().map(rules -> new RemovedSeries(index, rules)),
          deletion.selectsExemplars()
              ? Optional.of(new ExemplarFilter(ofExemplars, index))
              : Optional.empty(),
          deletion);
    }

    boolean matches(int series) {
      return filter.matches(series) && (removed.isEmpty() || removed.get().contains(series));
    }
  }

  private final List<Part> parts;

  /**
   * @param deletions the deletions that apply to the index's points, regardless of time range
   */
  public DeletedPoints(List<PointDeletion> deletions, SeriesIndex index) {
    parts = deletions.stream().map(deletion -> Part.of(deletion, index)).toList();
  }

  /** Whether there are no deletions. */
  public boolean isEmpty() {
    return parts.isEmpty();
  }

  /** Whether a series may have deleted points between two times, both inclusive. */
  public boolean hits(int series, long minUnixNanos, long maxUnixNanos) {
    for (Part part : parts) {
      if (part.deletion.meets(minUnixNanos, maxUnixNanos) && part.matches(series)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a single deletion covers all points of a series between two times, both inclusive. */
  public boolean hasAll(int series, long minUnixNanos, long maxUnixNanos) {
    for (Part part : parts) {
      if (part.deletion.contains(minUnixNanos)
          && part.deletion.contains(maxUnixNanos)
          && part.matches(series)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a point is deleted. */
  public boolean has(int series, long unixNanos) {
    return hasAll(series, unixNanos, unixNanos);
  }

  /** The deletions that match a series. */
  public List<PointDeletion> of(int series) {
    return parts.stream().filter(part -> part.matches(series)).map(Part::deletion).toList();
  }

  public DeletedExemplars exemplarsOf(int series) {
    List<DeletedExemplars.Selection> selections = new ArrayList<>();
    for (Part part : parts) {
      if (part.exemplars.isPresent() && !part.matches(series)) {
        part.exemplars
            .get()
            .of(series)
            .ifPresent(test -> selections.add(new DeletedExemplars.Selection(part.deletion, test)));
      }
    }
    return new DeletedExemplars(selections);
  }

  /** Passes the remaining points of a series to the sink, in non-empty runs. */
  public void forEachRemaining(int series, SeriesPoints points, Consumer<SeriesPoints> sink) {
    forEachRemaining(
        of(series), points.hasExemplars() ? exemplarsOf(series).removeFrom(points) : points, sink);
  }

  /** Passes the points that remain after the given deletions to the sink, in non-empty runs. */
  public static void forEachRemaining(
      List<PointDeletion> matching, SeriesPoints points, Consumer<SeriesPoints> sink) {
    int from = 0;
    for (int i = 0; i <= points.size(); i++) {
      if (i == points.size() || isIn(matching, points.timeUnixNanos(i))) {
        if (from < i) {
          sink.accept(points.slice(from, i));
        }
        from = i + 1;
      }
    }
  }

  private static boolean isIn(List<PointDeletion> deletions, long unixNanos) {
    for (PointDeletion deletion : deletions) {
      if (deletion.contains(unixNanos)) {
        return true;
      }
    }
    return false;
  }
}
