package io.heliograph.analysis.correlate.text;

import io.heliograph.api.v1.TextPlace;
import io.heliograph.metricstore.AttributeKeyList;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.series.Metrics;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Searches metric series. */
final class SearchedSeries extends SearchedItems {

  private static final int MAX_SERIES = 1_000;

  private final Metrics metrics;

  /** The matching keys of each resource and scope, which many series can share. */
  private final IdentityHashMap<byte[], List<String>> sharedKeys = new IdentityHashMap<>();

  SearchedSeries(Metrics metrics, Call call, TimeRange range) {
    super(call, range);
    this.metrics = metrics;
  }

  @Override
  List<TextPlace> places(PastedText text) {
    AttributeKeyList keys = metrics.attributeKeys(call, query(Filter.ALL));
    warnings.addAll(keys.statistics().warnings());
    Filter any = text.inAny(keys.keys().stream().map(AttributeKey::key).distinct().toList());
    Map<String, Integer> counts = new TreeMap<>();
    Metrics.FirstSeries found = metrics.firstSeries(call, query(any));
    found.series().stream()
        .limit(MAX_SERIES)
        .flatMap(one -> keysIn(one, text).stream())
        .forEach(key -> counts.merge(key, 1, Integer::sum));
    boolean hasMore = found.series().size() > MAX_SERIES;
    warnings.addAll(found.statistics().warnings());
    return counts.entrySet().stream()
        .map(entry ->
            TextPlace.newBuilder()
                .setSignal(TextPlace.Signal.SIGNAL_METRICS)
                .setAttribute(entry.getKey())
                .setText(text.text())
                .setCount(entry.getValue())
                .setHasMore(hasMore)
                .build())
        .toList();
  }

  private List<String> keysIn(SeriesParts series, PastedText text) {
    call.budget().checkTimeToFinish();
    List<String> keys = new ArrayList<>();
    keys.addAll(
        sharedKeys.computeIfAbsent(
            series.resource(),
            _ ->
                StoredOtlp.read(
                    Resource.parser(),
                    series.resourceMessage().array(),
                    one -> text.keysIn(one.getAttributesList()))));
    keys.addAll(
        sharedKeys.computeIfAbsent(
            series.scope(),
            _ ->
                StoredOtlp.read(
                    InstrumentationScope.parser(),
                    series.scopeMessage().array(),
                    one -> text.keysIn(one.getAttributesList()))));
    keys.addAll(
        StoredOtlp.read(
            KeyValueList.parser(), series.attributes(), one -> text.keysIn(one.getValuesList())));
    return keys.stream().distinct().toList();
  }

  private SeriesQuery query(Filter filter) {
    return new SeriesQuery(
        filter, Math.max(0, range.startUnixNanos()), range.endUnixNanos(), MAX_SERIES + 1, false);
  }
}
