package io.heliograph.metricstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.read.DistinctSeries;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Filter;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists metrics, attribute keys and attribute values. Confined to the query thread. */
final class MetricLister {

  private final ReadSession session;
  private final TermExtractor parts = new TermExtractor();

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
    DistinctSeries distinct = new DistinctSeries(budget);
    session.untilBudgetEnds(() ->
        session.forEachSource(source ->
            source.forEachSeries(
                filter,
                (index, series) -> {
                  byte[] part = index.part(PartKind.METRIC, index.ordinal(PartKind.METRIC, series));
                  Tally tally = tallies.computeIfAbsent(part, _ -> new Tally());
                  tally.series += distinct.add(index, series) ? 1 : 0;
                  tally.lastTime = Math.max(tally.lastTime, source.lastTime(series));
                })));
    List<MetricList.Entry> entries = new ArrayList<>();
    tallies.forEach((part, tally) -> {
      Metric metric = SeriesParts.metric(part);
      entries.add(new MetricList.Entry(metric, tally.series, tally.lastTime));
    });
    entries.sort(Comparator.comparing(MetricList.Entry::metric, Metric.ORDER));
    return new MetricList(entries, session.statistics());
  }

  AttributeKeyList keys(Filter filter) {
    Map<Level, Map<String, Set<ValueType>>> found = new TreeMap<>();
    session.untilBudgetEnds(() -> {
      Collection<SelectedSeries> candidates = session.select(filter);
      for (Level level : List.of(Level.RESOURCE, Level.SCOPE, Level.ITEM)) {
        Map<String, Set<ValueType>> keys = found.computeIfAbsent(level, at -> new TreeMap<>());
        for (byte[] part : distinctParts(candidates, level)) {
          addKeys(attributes(level, part), keys);
        }
      }
    });
    List<AttributeKey> entries = new ArrayList<>();
    found.forEach((level, keys) ->
        keys.forEach((key, types) -> entries.add(new AttributeKey(key, level, types))));
    return new AttributeKeyList(entries, session.statistics());
  }

  private static Set<byte[]> distinctParts(Collection<SelectedSeries> candidates, Level level) {
    Set<byte[]> parts = new TreeSet<>(Arrays::compareUnsigned);
    for (SelectedSeries candidate : candidates) {
      parts.add(part(candidate, level));
    }
    return parts;
  }

  private static byte[] part(SelectedSeries candidate, Level level) {
    return switch (level) {
      case RESOURCE -> candidate.parts().resource();
      case SCOPE -> candidate.parts().scope();
      case ITEM -> candidate.parts().attributes();
      case EVENT, LINK -> new byte[0];
    };
  }

  private static void addKeys(AttributesView attributes, Map<String, Set<ValueType>> keys) {
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView keyValue = attributes.at(i);
      keys.computeIfAbsent(keyValue.key().utf8(), absent -> EnumSet.noneOf(ValueType.class))
          .add(type(keyValue));
    }
  }

  private static ValueType type(KeyValueView keyValue) {
    ValueType type = ValueType.of(keyValue.value().type());
    return type == ValueType.VERBATIM ? ValueType.EMPTY : type;
  }

  AttributeValueList values(Level level, String key, SeriesQuery query) {
    byte[] wanted = key.getBytes(UTF_8);
    Map<OtlpBytes, Long> counts = new LinkedHashMap<>();
    session.untilBudgetEnds(() -> {
      for (SelectedSeries candidate : session.select(query.filter())) {
        AttributesView attributes = attributes(level, part(candidate, level));
        for (OtlpBytes value : values(attributes, wanted)) {
          counts.merge(value, 1L, Long::sum);
        }
      }
    });
    List<AttributeValueList.Entry> entries = new ArrayList<>();
    counts.forEach((value, count) -> entries.add(new AttributeValueList.Entry(value, count)));
    entries.sort(
        Comparator.comparingLong(AttributeValueList.Entry::seriesCount)
            .reversed()
            .thenComparing(entry -> entry.value().array(), Arrays::compareUnsigned));
    int kept = Math.min(query.limit(), entries.size());
    return new AttributeValueList(entries.subList(0, kept), session.statistics());
  }

  private static Set<OtlpBytes> values(AttributesView attributes, byte[] key) {
    Set<OtlpBytes> values = new HashSet<>();
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView keyValue = attributes.at(i);
      if (keyValue.key().contentEquals(key)) {
        values.add(new OtlpBytes(keyValue.valueMessage().toByteArray()));
      }
    }
    return values;
  }

  /** The attributes in a part; valid until the next call. */
  private AttributesView attributes(Level level, byte[] part) {
    PartKind kind =
        switch (level) {
          case RESOURCE -> PartKind.RESOURCE;
          case SCOPE -> PartKind.SCOPE;
          case ITEM, EVENT, LINK -> PartKind.ATTRIBUTES;
        };
    return parts.attributes(kind, part);
  }
}
