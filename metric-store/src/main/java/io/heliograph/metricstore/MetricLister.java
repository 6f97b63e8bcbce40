package io.heliograph.metricstore;

import io.heliograph.metricstore.index.ListedSeries;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Lists metrics and attribute keys. Confined to the query thread. */
final class MetricLister {

  private static final int ENTRY_BYTES = 160;

  private static final Map<Level, PartKind> KINDS =
      Map.of(
          Level.RESOURCE,
          PartKind.RESOURCE,
          Level.SCOPE,
          PartKind.SCOPE,
          Level.ITEM,
          PartKind.ATTRIBUTES);

  private final ReadSession session;

  MetricLister(ReadSession session) {
    this.session = session;
  }

  /** A metric's series count and newest timestamp. */
  private static final class Tally {
    private long series;
    private long lastTime = Long.MIN_VALUE;
  }

  MetricList metrics(Filter filter, SearchBudget budget) {
    Map<byte[], Tally> tallies = new TreeMap<>(Arrays::compareUnsigned);
    PartCounts counts = new PartCounts(session, filter, List.of(PartKind.METRIC));
    forEachSource(source -> addMetrics(source, counts, tallies));
    budget.reserve((long) ENTRY_BYTES * tallies.size());
    List<MetricList.Entry> entries = new ArrayList<>();
    tallies.forEach((part, tally) -> {
      Metric metric = SeriesParts.metric(part);
      entries.add(new MetricList.Entry(metric, tally.series, tally.lastTime));
    });
    entries.sort(Comparator.comparing(MetricList.Entry::metric, Metric.ORDER));
    return new MetricList(entries, session.statistics());
  }

  private static void addMetrics(ReadSource source, PartCounts counts, Map<byte[], Tally> tallies) {
    Map<Integer, Tally> byOrdinal = new HashMap<>();
    counts.count(
        source,
        (index, series) -> {
          Tally tally =
              byOrdinal.computeIfAbsent(
                  index.ordinal(PartKind.METRIC, series),
                  metric ->
                      tallies.computeIfAbsent(
                          index.part(PartKind.METRIC, metric), _ -> new Tally()));
          tally.lastTime = Math.max(tally.lastTime, source.lastTime(series));
        },
        (_, seriesOfPart) ->
            byOrdinal.forEach((metric, tally) ->
                tally.series += seriesOfPart.get(PartKind.METRIC.index()).of(metric)));
  }

  private void forEachSource(Consumer<ReadSource> visitor) {
    session.untilBudgetEnds(() -> session.forEachSource(visitor));
  }

  AttributeKeyList keys(Filter filter) {
    Map<Level, Map<String, Set<ValueType>>> found = new TreeMap<>();
    forEachSource(source ->
        source.withIndex(index -> {
          try (ListedSeries listed =
              filter.equals(Filter.ALL)
                  ? ListedSeries.all(index, source::isInRange, session.budget())
                  : ListedSeries.of(
                      index,
                      SeriesFilter.of(filter, index)::forEach,
                      source::isInRange,
                      session.budget())) {
            KINDS.forEach((level, kind) ->
                addKeys(
                    listed.terms(kind),
                    listed.has(kind),
                    found.computeIfAbsent(level, _ -> new TreeMap<>())));
          }
        }));
    List<AttributeKey> entries = new ArrayList<>();
    found.forEach((level, keys) ->
        keys.forEach((key, types) -> entries.add(new AttributeKey(key, level, types))));
    return new AttributeKeyList(entries, session.statistics());
  }

  private void addKeys(TermLookup terms, IntPredicate isListed, Map<String, Set<ValueType>> keys) {
    for (String key : terms.keys()) {
      session.budget().checkTime();
      for (ValueType type : ValueType.values()) {
        byte[] prefix = SeriesTerm.of(SeriesTerm.attributePrefix(key), type, new byte[0]);
        if (!keys.getOrDefault(key, Set.of()).contains(type)
            && terms.anyTerm(prefix, (_, _, _, parts) -> parts.anyMatch(isListed))) {
          session.budget().reserve(ENTRY_BYTES + (long) prefix.length);
          keys.computeIfAbsent(key, _ -> EnumSet.noneOf(ValueType.class)).add(type);
        }
      }
    }
  }
}
