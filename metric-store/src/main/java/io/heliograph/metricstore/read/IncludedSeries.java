package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.span.SpanShares;

/** Applies a {@link SeriesOwnership} once per resource and scope. Confined to one thread. */
final class IncludedSeries {

  private final ByPart<Boolean> isShare = new ByPart<>(PartKind.SCOPE, SpanShares::isScope);
  private final ByPart<Boolean> includedShares;
  private final ByPart<Boolean> includedOthers;

  IncludedSeries(SeriesOwnership ownership) {
    includedShares = byResource(ownership, true);
    includedOthers = byResource(ownership, false);
  }

  private static ByPart<Boolean> byResource(SeriesOwnership ownership, boolean isShare) {
    TermExtractor parts = new TermExtractor();
    return new ByPart<>(
        PartKind.RESOURCE,
        resource -> ownership.includes(parts.attributes(PartKind.RESOURCE, resource), isShare));
  }

  boolean includes(SeriesIndex index, int series) {
    return (isShare.of(index, series) ? includedShares : includedOthers).of(index, series);
  }
}
