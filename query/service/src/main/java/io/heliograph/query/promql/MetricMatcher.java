package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.metricstore.index.IndexCost;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.PartSet;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the metrics that match by name. An index has only OTLP names, and translating thousands for
 * each selector is slow. So it first compares the bytes of their terms, and translates a remaining
 * metric once for all indexes. Confined to one thread.
 */
final class MetricMatcher {

  private static final int MATCH_BYTES = 400;
  private static final byte[] NAME_TERMS =
      SeriesTerm.of(SeriesTerm.fieldPrefix("name"), ValueType.STRING, new byte[0]);

  private final Predicate<String> isWantedName;
  private final Predicate<Metric> isEligible;

  /** Every matching name begins with one of these {@link MetricNames#letters}. */
  private final List<String> beginnings;

  private final Map<OtlpBytes, MetricMatch> matches = new HashMap<>();
  private final IdentityHashMap<SeriesIndex, Wanted> wanted = new IdentityHashMap<>();
  private long matchBytes;

  /** The matching ordinals of an index, which are valid until it gets another metric. */
  private record Wanted(int metricCount, BitSet ordinals) {}

  /**
   * @param otlpPrefix the beginning of the OTLP name of every eligible metric
   */
  MetricMatcher(List<ValueMatcher> matchers, Predicate<Metric> isEligible, String otlpPrefix) {
    this.isWantedName =
        matchers.isEmpty()
            ? _ -> true
            : name -> matchers.stream().allMatch(one -> one.test().test("", name));
    this.isEligible = isEligible;
    this.beginnings =
        matchers.stream()
            .map(matcher -> matcher.literals().orElse(Set.of(matcher.prefix())))
            .map(names -> names.stream().map(MetricNames::letters).toList())
            .filter(letters -> !letters.contains(""))
            .findFirst()
            .orElse(List.of(MetricNames.letters(otlpPrefix)));
  }

  InIndex in(IndexLabels labels) {
    labels.reserve(matchBytes);
    return new InIndex(labels);
  }

  /** The OTLP names of the matching metrics, even if the caller sees none of their series. */
  List<String> names(SeriesIndex index, SearchBudget budget) {
    try (IndexLabels labels = new IndexLabels(index, budget)) {
      InIndex metrics = in(labels);
      List<String> names = new ArrayList<>();
      metrics.forEach(ordinal -> names.add(metrics.get(ordinal).metric().name()));
      return names;
    }
  }

  private MetricMatch match(Metric metric) {
    byte[] name = metric.name().getBytes(UTF_8);
    return mayMatch(name, 0, name.length) && isEligible.test(metric)
        ? MetricMatch.of(metric, isWantedName)
        : new MetricMatch(metric, Map.of());
  }

  private boolean mayMatch(byte[] name, int from, int to) {
    for (String letters : beginnings) {
      if (MetricNames.mayBeginWith(name, from, to, letters)) {
        return true;
      }
    }
    return false;
  }

  /** The metrics of one index. */
  final class InIndex implements RequiredParts {

    private final IndexLabels labels;
    private final SeriesIndex index;
    private final @Nullable MetricMatch[] byOrdinal;

    private InIndex(IndexLabels labels) {
      this.labels = labels;
      this.index = labels.index();
      this.byOrdinal = new @Nullable MetricMatch[index.partCount(PartKind.METRIC)];
    }

    MetricMatch ofSeries(int series) {
      return get(index.ordinal(PartKind.METRIC, series));
    }

    MetricMatch get(int ordinal) {
      MetricMatch known = byOrdinal[ordinal];
      if (known == null) {
        known =
            matches.computeIfAbsent(
                new OtlpBytes(index.part(PartKind.METRIC, ordinal)), this::decode);
        byOrdinal[ordinal] = known;
      }
      return known;
    }

    private MetricMatch decode(OtlpBytes part) {
      long bytes = MATCH_BYTES + 2L * part.array().length;
      labels.reserve(bytes);
      matchBytes += bytes;
      return match(SeriesParts.metric(part.array()));
    }

    /**
     * Visits the ordinals of the matching metrics, even if the caller sees none of their series.
     */
    void forEach(IntConsumer visitor) {
      Wanted known = wanted.get(index);
      if (known == null || known.metricCount != byOrdinal.length) {
        known = new Wanted(byOrdinal.length, new BitSet());
        scanNames(known.ordinals::set);
        wanted.put(index, known);
      }
      known.ordinals.stream().forEach(visitor);
    }

    private void scanNames(IntConsumer visitor) {
      IntConsumer visitIfWanted =
          ordinal -> {
            if (get(ordinal).isWanted()) {
              visitor.accept(ordinal);
            }
          };
      index
          .terms(PartKind.METRIC)
          .scan(
              NAME_TERMS,
              (array, offset, length, parts) -> {
                labels.step();
                if (mayMatch(array, offset + NAME_TERMS.length, offset + length)) {
                  parts.forEach(visitIfWanted);
                }
              });
    }

    /** A name comes first, because a block knows the metric of a series without reading a page. */
    @Override
    public long cost() {
      return beginnings.contains("") ? IndexCost.WHOLE_PART * byOrdinal.length : 0;
    }

    @Override
    public PartSet find() {
      PartSet found = new PartSet(index);
      forEach(ordinal -> found.add(PartKind.METRIC, ordinal));
      return found;
    }
  }
}
