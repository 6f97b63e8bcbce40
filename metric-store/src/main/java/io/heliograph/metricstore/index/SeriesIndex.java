package io.heliograph.metricstore.index;

import io.heliograph.metricstore.series.SeriesParts;
import java.util.function.IntPredicate;

/** The dictionaries, their terms and the series of a block or of a generation of the head. */
public interface SeriesIndex {

  int partCount(PartKind kind);

  /** Whether a part is known. Corruption can leave parts missing. */
  boolean hasPart(PartKind kind, int ordinal);

  /** A part's bytes, see {@link io.heliograph.metricstore.series.CanonicalOtlp}. */
  byte[] part(PartKind kind, int ordinal);

  /** The hash of a part, see {@link io.heliograph.metricstore.series.SeriesParts#hash}. */
  long[] partHash(PartKind kind, int ordinal);

  TermLookup terms(PartKind kind);

  int seriesCount();

  /** The number of series that have a part. It may include undefined series. */
  int seriesCount(PartKind kind, int ordinal);

  /**
   * Tests the defined series that have a part, in any order, until one passes. The test may use the
   * index.
   */
  boolean anySeries(PartKind kind, int ordinal, IntPredicate test);

  /** Whether series are sorted by the ordinals of their parts, metric first. */
  boolean isSorted();

  /** Whether the parts of a series are known. Corruption can leave series undefined. */
  boolean isDefined(int series);

  /** The ordinal of a part of a series. */
  int ordinal(PartKind kind, int series);

  /**
   * Copies the ordinals of the series {@code [from, to)} to the start of an array. Those of
   * undefined series are arbitrary.
   */
  default void ordinals(PartKind kind, int from, int to, int[] into) {
    for (int series = from; series < to; series++) {
      into[series - from] = ordinal(kind, series);
    }
  }

  /** The parts of a series, which must be defined. */
  default SeriesParts parts(int series) {
    return new SeriesParts(
        part(PartKind.METRIC, ordinal(PartKind.METRIC, series)),
        part(PartKind.RESOURCE, ordinal(PartKind.RESOURCE, series)),
        part(PartKind.SCOPE, ordinal(PartKind.SCOPE, series)),
        part(PartKind.ATTRIBUTES, ordinal(PartKind.ATTRIBUTES, series)));
  }
}
