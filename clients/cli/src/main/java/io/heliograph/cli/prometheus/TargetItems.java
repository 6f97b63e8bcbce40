package io.heliograph.cli.prometheus;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.stream.Collectors.joining;

import io.grpc.Status;
import io.heliograph.api.v1.LabeledExemplars;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryExemplarsRequest;
import io.heliograph.api.v1.QueryExemplarsResponse;
import io.heliograph.api.v1.ReadSamplesRequest;
import io.heliograph.api.v1.ReadSamplesResponse;
import io.heliograph.cli.transfer.Retries;
import io.heliograph.client.HeliographClient;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.syntax.LabelMatcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads the items that the target has for the series of a step, and possibly for others. */
final class TargetItems {

  /** The most that the API returns. */
  private static final int EXEMPLARS_MAX = 10_000;

  /** An item's time and value. All NaNs are equal, except for the staleness marker. */
  record Point(long unixMillis, double value, boolean isStale) {

    Point(long unixMillis, double value) {
      this(unixMillis, value, Staleness.isMarker(value));
    }
  }

  private final MetricServiceGrpc.MetricServiceBlockingStub api;
  private final Retries retries;
  private final Set<String> limitWarnings = new TreeSet<>();

  TargetItems(HeliographClient client, Retries retries) {
    this.api = client.stub(MetricServiceGrpc::newBlockingStub);
    this.retries = retries;
  }

  /** The warnings about cardinality limits so far. */
  Set<String> limitWarnings() {
    return limitWarnings;
  }

  /** Includes the series and the margins that {@link LiveOverlap} needs. */
  Map<Labels, Set<Point>> of(Steps.Step step, Labels external)
      throws IOException, InterruptedException {
    Map<Labels, Set<Point>> found = new HashMap<>();
    Function<Map<String, String>, Set<Point>> points =
        labels -> found.computeIfAbsent(Labels.of(labels), _ -> new HashSet<>());
    if (step.isOfExemplars()) {
      addExemplars(selector(step.series(), external), step.period(), points);
    } else {
      for (QueriedSeries series : retries.run(() -> samples(step, external)).getSeriesList()) {
        add(series, points.apply(series.getLabelsMap()));
      }
    }
    return found;
  }

  private ReadSamplesResponse samples(Steps.Step step, Labels external) {
    ReadSamplesRequest request =
        ReadSamplesRequest.newBuilder()
            .addSelectors(selector(step.series(), external))
            .setRange(step.period().widened(LiveOverlap.INTERVAL_MILLIS_MAX).toRange())
            .build();
    ReadSamplesResponse response = api.readSamples(request);
    if (response.getWarningsCount() > 0) {
      throw Status.UNAVAILABLE
          .withDescription("incomplete: " + String.join("; ", response.getWarningsList()))
          .asRuntimeException();
    }
    limitWarnings.addAll(response.getLimitWarningsList());
    return response;
  }

  private static void add(QueriedSeries series, Set<Point> points) {
    for (int i = 0; i < series.getValuesCount(); i++) {
      points.add(point(series.getTimesUnixNano(i), series.getValues(i)));
    }
    series
        .getHistogramsList()
        .forEach(one -> points.add(point(one.getTimeUnixNano(), one.getSum())));
  }

  private void addExemplars(
      String selector, Period period, Function<Map<String, String>, Set<Point>> points)
      throws IOException, InterruptedException {
    QueryExemplarsRequest request =
        QueryExemplarsRequest.newBuilder()
            .setQuery(selector)
            .setRange(period.toRange())
            .setLimit(EXEMPLARS_MAX)
            .build();
    QueryExemplarsResponse response = retries.run(() -> api.queryExemplars(request));
    int count = 0;
    for (LabeledExemplars series : response.getSeriesList()) {
      Set<Point> ofSeries = points.apply(series.getLabelsMap());
      series
          .getExemplarsList()
          .forEach(one -> ofSeries.add(point(one.getTimeUnixNano(), one.getValue())));
      count += series.getExemplarsCount();
    }
    if (count >= EXEMPLARS_MAX && period.lengthMillis() > 1) {
      for (Period half : period.split(2)) {
        addExemplars(selector, half, points);
      }
    }
  }

  private static Point point(long unixNanos, double value) {
    return new Point(NANOSECONDS.toMillis(unixNanos), value);
  }

  /** Selects by the series' names and by the labels that they share, such as external labels. */
  private static String selector(List<SourceSeries> all, Labels external) {
    Set<String> names = new TreeSet<>();
    Map<String, String> shared = new HashMap<>(all.getFirst().labels().toMap());
    for (SourceSeries series : all) {
      names.add(series.labels().metricName());
      shared.entrySet().removeIf(one -> !series.labels().get(one.getKey()).equals(one.getValue()));
    }
    List<LabelMatcher> matchers = new ArrayList<>(List.of(Steps.named(names)));
    shared.keySet().removeIf(LiveOverlap::isRespelled);
    shared.forEach((name, value) ->
        matchers.add(
            value.equals(external.get(name))
                ? Steps.oneOf(name, List.of(value, ""))
                : new LabelMatcher(name, LabelMatcher.Kind.EQUAL, value)));
    return matchers.stream().map(LabelMatcher::text).collect(joining(",", "{", "}"));
  }
}
