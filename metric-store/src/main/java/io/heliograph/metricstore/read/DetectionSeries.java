package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.span.SpanShares;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the series that only anomaly detection may read. Every read asks about each of its
 * series, so this looks at a series only if its index has their scope. Confined to one thread.
 */
final class DetectionSeries {

  private static final int NONE = -1;

  private @Nullable SeriesIndex current;

  /** The number of scopes that were searched. The index of the head can grow during a read. */
  private int searched;

  private int scope = NONE;

  boolean contains(SeriesIndex index, int series) {
    if (!index.equals(current)) {
      current = index;
      searched = 0;
      scope = NONE;
    }
    for (; scope == NONE && searched < index.partCount(PartKind.SCOPE); searched++) {
      if (index.hasPart(PartKind.SCOPE, searched)
          && SpanShares.isDetectionScope(index.part(PartKind.SCOPE, searched))) {
        scope = searched;
      }
    }
    return scope != NONE && index.ordinal(PartKind.SCOPE, series) == scope;
  }
}
