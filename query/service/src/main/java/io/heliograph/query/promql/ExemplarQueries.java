package io.heliograph.query.promql;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.LabeledExemplar;
import io.heliograph.api.v1.LabeledExemplars;
import io.heliograph.api.v1.QueryExemplarsRequest;
import io.heliograph.api.v1.QueryExemplarsResponse;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.ExemplarList;
import io.heliograph.metricstore.ExemplarQuery;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.Series;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.SeriesLister.Listed;
import io.heliograph.query.series.Metrics;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the exemplars of the series that an expression selects. As in Prometheus, a histogram's
 * exemplar is attached to the bucket series that contains its value. Thread-safe.
 */
public final class ExemplarQueries {

  private static final int DEFAULT_EXEMPLARS = 1_000;
  private static final int MAX_EXEMPLARS = 10_000;

  /** The suffixes of series that have exemplars. Count and sum series have none. */
  private static final Set<String> SUFFIXES = Set.of("", "_bucket");

  private final Metrics metrics;

  public ExemplarQueries(Metrics metrics) {
    this.metrics = metrics;
  }

  public QueryExemplarsResponse exemplars(Call call, QueryExemplarsRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_EXEMPLARS, MAX_EXEMPLARS);
    List<StoreSelector> selectors =
        Expressions.selectors(Expressions.parse("query", request.getQuery())).stream()
            .map(VectorSelector::matchers)
            .map(StoreSelector::new)
            .toList();
    ExemplarNaming naming =
        new ExemplarNaming(selectors.stream().map(StoreSelector::matchers).toList(), range);
    ExemplarList found =
        metrics.listExemplars(
            call,
            new ExemplarQuery(
                naming.filter(metrics, call),
                Set.of(),
                OtlpBytes.EMPTY,
                range.startUnixNanos(),
                range.endUnixNanos(),
                limit,
                request.getSpread()));
    QueryExemplarsResponse.Builder response =
        ApiWarnings.add(QueryExemplarsResponse.newBuilder(), found.statistics().warnings());
    if (found.exemplarsOmitted() > 0 && !request.getSpread()) {
      ApiWarnings.add(
          response,
          List.of(
              Warning.other(
                  found.exemplarsOmitted() + " older exemplars omitted; use a shorter range")));
    }
    if (found.exemplars().isEmpty()) {
      return response.build();
    }
    ExemplarNaming.Names names = naming.names(metrics, call, found.exemplars());
    List<Selected> selected =
        IntStream.range(0, selectors.size())
            .mapToObj(i -> new Selected(selectors.get(i), names.distinguishing().get(i)))
            .toList();
    bySeries(found.exemplars(), selected, names, call.budget())
        .forEach((labels, exemplars) ->
            response.addSeries(
                LabeledExemplars.newBuilder()
                    .putAllLabels(labels.toMap())
                    .addAllExemplars(exemplars)));
    return response.build();
  }

  /** A selector with the distinguishing labels of its series. */
  private record Selected(StoreSelector selector, DistinguishingLabels distinguishing) {}

  private static Map<Labels, List<LabeledExemplar>> bySeries(
      List<ExemplarList.Entry> newestFirst,
      List<Selected> selected,
      ExemplarNaming.Names names,
      SearchBudget budget) {
    Map<Labels, List<LabeledExemplar>> bySeries = new TreeMap<>();
    for (ExemplarList.Entry entry : newestFirst.reversed()) {
      budget.checkTime();
      budget.reserve(SeriesNames.sizeBytes(List.of(entry.exemplar().array())));
      LabeledExemplar exemplar = labeled(entry.exemplar());
      Series series = entry.series();
      double bound = names.upperBound(series.id(), exemplar.getValue());
      SeriesNaming naming = SeriesNaming.of(series);
      selected.stream()
          .flatMap(one -> series(series.metric(), naming, bound, one))
          .distinct()
          .forEach(labels ->
              bySeries
                  .computeIfAbsent(
                      labels,
                      _ -> {
                        budget.reserve(labels.messageBytes());
                        return new ArrayList<>();
                      })
                  .add(exemplar));
    }
    return bySeries;
  }

  /**
   * The labels of the series that an exemplar belongs to, if the selector matches them.
   *
   * @param bound the upper bound of the exemplar's bucket
   */
  private static Stream<Labels> series(
      Metric sent, SeriesNaming naming, double bound, Selected selected) {
    StoreSelector selector = selected.selector;
    MetricMatch metric = selector.matchExemplars(sent);
    Labels shown = selected.distinguishing.shown(metric, naming);
    return metric.suffixes().stream()
        .filter(SUFFIXES::contains)
        .flatMap(suffix -> metric.labels(suffix, List.of(bound)).stream())
        .map(part -> new Listed(part, shown, naming::value))
        .filter(listed -> selector.onSeries().matches(listed::value))
        .filter(listed -> selector.onParts().matches(listed::value))
        .map(Listed::labels);
  }

  private static LabeledExemplar labeled(OtlpBytes bytes) {
    return StoredOtlp.read(Exemplar.parser(), bytes.array(), ExemplarQueries::labeled);
  }

  private static LabeledExemplar labeled(Exemplar exemplar) {
    LabeledExemplar.Builder labeled =
        LabeledExemplar.newBuilder()
            .putAllLabels(AttributeNaming.of(exemplar.getFilteredAttributesList()).values())
            .setValue(exemplar.hasAsInt() ? exemplar.getAsInt() : exemplar.getAsDouble())
            .setTimeUnixNano(exemplar.getTimeUnixNano());
    putId(labeled, "trace_id", exemplar.getTraceId());
    putId(labeled, "span_id", exemplar.getSpanId());
    return labeled.build();
  }

  /** An all-zero ID is omitted. */
  private static void putId(LabeledExemplar.Builder labeled, String label, ByteString id) {
    String digits = HexFormat.of().formatHex(id.toByteArray());
    if (digits.chars().anyMatch(digit -> digit != '0')) {
      labeled.putLabels(label, digits);
    }
  }
}
