package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.span.SpanShares;
import java.util.IdentityHashMap;

/** Applies a {@link SeriesOwnership} once per resource and scope. Confined to one thread. */
final class IncludedSeries {

  private final SeriesOwnership ownership;
  private final TermExtractor parts = new TermExtractor();
  private final IdentityHashMap<byte[], Boolean> isShareByScope = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], Boolean> includedShares = new IdentityHashMap<>();
  private final IdentityHashMap<byte[], Boolean> includedOthers = new IdentityHashMap<>();

  IncludedSeries(SeriesOwnership ownership) {
    this.ownership = ownership;
  }

  boolean includes(SeriesIndex index, int series) {
    boolean isShare =
        isShareByScope.computeIfAbsent(
            SelectedSeries.part(index, PartKind.SCOPE, series), SpanShares::isScope);
    return (isShare ? includedShares : includedOthers)
        .computeIfAbsent(
            SelectedSeries.part(index, PartKind.RESOURCE, series),
            resource -> ownership.includes(parts.attributes(PartKind.RESOURCE, resource), isShare));
  }
}
