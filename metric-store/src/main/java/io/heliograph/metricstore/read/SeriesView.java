package io.heliograph.metricstore.read;

import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.filter.Filter;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/**
 * A selection of series, and a value derived from their identities alone, such as their labels. The
 * store caches both until a matching series is added or the blocks change: see {@link
 * SeriesScan#view}. Confined to one thread.
 *
 * @param <T> the value; thread-safe
 */
public interface SeriesView<T> {

  /** The cache key. Equal only for views of the same class that build the same result. */
  Object key();

  /**
   * Builds the view.
   *
   * @param index returns the series that match a filter, as {@link SeriesScan#select} does, but
   *     also some that have no points in the scan's range
   */
  Built<T> build(Function<Filter, List<SelectedSeries>> index);

  /** Whether a series that was added after {@code value} was built would have changed it. */
  boolean isOutdated(T value, SeriesParts added);

  /**
   * A built view.
   *
   * @param sizeBytes memory of the value, without the series and their parts
   */
  record Built<T>(List<SelectedSeries> series, T value, long sizeBytes) {}

  /**
   * A view for one scan.
   *
   * @param inRange the positions in {@link Built#series} of the series that may have points in the
   *     scan's range
   */
  record InRange<T>(T value, BitSet inRange) {}
}
