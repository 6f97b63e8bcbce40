package io.heliograph.query.traceql;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.heliograph.api.v1.FoundSpan;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.Spanset;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.traceql.evaluation.RandomQueries;
import io.heliograph.traceql.evaluation.RandomTraces;
import io.heliograph.traceql.reference.ReferenceSeries;
import io.heliograph.traceql.reference.ReferenceSet;
import io.heliograph.traceql.reference.ReferenceSpan;
import io.heliograph.traceql.reference.ReferenceSpansets;
import io.heliograph.traceql.reference.ReferenceTrace;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * TraceQL results from the API match the reference implementation, whether spans are live or in
 * pages, a trace is in one page or several, or spans arrive late.
 */
class TraceqlRandomizedTest {

  private static final long BASE_UNIX_NANOS = 1_790_000_000_000_000_000L;
  private static final int STEP_NANOS = 20;
  private static final int STEPS = 6;
  private static final int ROUNDS = 12;
  private static final int QUERIES = 25;

  private final SplittableRandom random = Seeds.random("TraceqlRandomizedTest");
  private final RandomTraces traces = new RandomTraces(random);
  private final RandomQueries queries = new RandomQueries(random);
  private final Map<String, List<ReferenceSpan>> sent = new HashMap<>();

  @TempDir private Path directory;

  /** A spanset with the values that identify its spans. */
  private record Found(String traceId, List<String> spans, Map<String, KeyValue> labels) {}

  /** A server with small pages, in the order by service if it has more services than this. */
  private QueryFixture open(int traceOrderServices) {
    TraceStoreConfig usual = TraceStoreConfig.DEFAULT;
    return new QueryFixture(
        directory,
        QueryFixture.Setup.DEFAULT.storing(
            new TraceStoreConfig(usual.quietTime(), 8, traceOrderServices, usual.pages())));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 64})
  @Tag("slow")
  void results_matchTheReference(int traceOrderServices) {
    try (QueryFixture fixture = open(traceOrderServices)) {
      TraceServiceBlockingStub api = fixture.stub(TraceServiceBlockingStub.class);
      for (int round = 0; round < ROUNDS; round++) {
        send(fixture);
        for (int i = 0; i < QUERIES; i++) {
          String query = queries.next();
          // Quantiles are estimates; the language's own tests say how good.
          if (!query.contains("quantile")) {
            check(api, query);
          }
        }
      }
    }
  }

  /**
   * These queries run on a join by trace ID, which has only the fields and spans that they need.
   */
  @Test
  @Tag("slow")
  void metricsOfIntervals_matchTheReference() {
    try (QueryFixture fixture = new QueryFixture(directory)) {
      TraceServiceBlockingStub api = fixture.stub(TraceServiceBlockingStub.class);
      for (int round = 0; round < ROUNDS / 2; round++) {
        send(fixture, new ArrayList<>(mostlyTree()));
        send(fixture);
        for (int i = 0; i < Rounds.of(60, 1_000); i++) {
          check(api, queries.intervalSeries(false));
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void metricsOfRoots_ofTracesInSeveralPages_areThoseOfTheReference() {
    try (QueryFixture fixture = new QueryFixture(directory)) {
      for (int round = 0; round < 6; round++) {
        List<ReferenceSpan> spans =
            IntStream.range(0, 10)
                .mapToObj(i -> mostlyTree())
                .flatMap(List::stream)
                .collect(toCollection(ArrayList::new));
        send(fixture, spans);
      }
      TraceServiceBlockingStub api = fixture.stub(TraceServiceBlockingStub.class);
      for (String condition : List.of("true", "kind != server", ".x != nil", "childCount > 0")) {
        for (String function :
            List.of(
                "rate() by (name)",
                "sum_over_time(duration) by (.y)",
                "max_over_time(traceDuration)")) {
          check(api, "{ nestedSetParent < 0 && %s } | %s".formatted(condition, function));
        }
      }
      // The reference has no compare(). A condition on children makes the store copy whole traces.
      String compare = "{ nestedSetParent < 0 && %s } | compare({ status = error }, 3)";
      assertThat(series(api, compare.formatted("true")).getSeriesList())
          .isNotEmpty()
          .isEqualTo(series(api, compare.formatted("childCount >= 0")).getSeriesList());
    }
  }

  /** These queries join only one side's spans and their relatives. */
  @ParameterizedTest
  @ValueSource(ints = {1, 64})
  @Tag("slow")
  void metricsOfParentsAndChildren_matchTheReference(int traceOrderServices) {
    List<String> sides =
        List.of("true", "kind = server", "kind = client", "name = `a`", ".x != nil", "name != `a`");
    try (QueryFixture fixture = open(traceOrderServices)) {
      TraceServiceBlockingStub api = fixture.stub(TraceServiceBlockingStub.class);
      for (int round = 0; round < 8; round++) {
        send(fixture, new ArrayList<>(mostlyTree()));
        send(fixture, new ArrayList<>(mostlyTree()));
        send(fixture);
      }
      for (List<String> pair : Lists.cartesianProduct(sides, List.of(">", "<", "&>"), sides)) {
        check(
            api, "{ %s } %s { %s } | sum_over_time(duration) by (name)".formatted(pair.toArray()));
      }
    }
  }

  /** These queries join only the bounding spans. A search does once it has rejected some traces. */
  @Test
  @Tag("slow")
  void fieldsOfTraces_matchTheReference() {
    try (QueryFixture fixture = new QueryFixture(directory)) {
      for (int round = 0; round < 6; round++) {
        send(fixture, new ArrayList<>(mostlyTree()));
        send(fixture);
      }
      TraceServiceBlockingStub api = fixture.stub(TraceServiceBlockingStub.class);
      for (String spans : List.of("true", "span:parentID = nil", "kind = server")) {
        for (String by :
            List.of("bucket(traceDuration), trace:failed", "rootName, rootServiceName")) {
          check(api, "{ %s } | count_over_time() by (%s)".formatted(spans, by));
        }
        for (String traces : List.of("!trace:failed", "traceDuration < 60ns", "rootName = `a`")) {
          String query = "{ %s && %s }".formatted(spans, traces);
          check(api, query);
          check(api, query + " | rate()");
          for (var order :
              List.of(
                  SearchTracesRequest.Order.ORDER_NEWEST,
                  SearchTracesRequest.Order.ORDER_DURATION)) {
            var request = SearchTracesRequest.newBuilder().setQuery(query).setOrder(order);
            assertThat(oneByOne(api, request.clone()))
                .as("%s %s", query, order)
                .isEqualTo(api.searchTraces(request.setLimit(1_000).build()).getTracesList());
          }
        }
      }
    }
  }

  private static List<TraceSummary> oneByOne(
      TraceServiceBlockingStub api, SearchTracesRequest.Builder request) {
    List<TraceSummary> traces = new ArrayList<>();
    do {
      SearchTracesResponse page = api.searchTraces(request.setLimit(1).build());
      traces.addAll(page.getTracesList());
      request.setCursor(page.getNextCursor());
    } while (!request.getCursor().isEmpty());
    return traces;
  }

  /**
   * A trace that is one tree, except for a few further roots, missing parents, cycles and shared
   * IDs.
   */
  private List<ReferenceSpan> mostlyTree() {
    List<ReferenceSpan> spans = new ArrayList<>();
    Set<Long> starts = new HashSet<>();
    for (ReferenceSpan span : traces.spans()) {
      int before = spans.size();
      long id = random.nextInt(20) == 0 ? 1 : before + 1;
      long parent =
          random.nextInt(12) == 0
              ? random.nextInt(before + 3)
              : Math.min(before, 1 + random.nextInt(before + 1));
      if (starts.add(span.startUnixNanos())) {
        spans.add(later(span, id, parent));
      }
    }
    return spans;
  }

  /** Sends some new traces, and now and then the rest of old ones. */
  private void send(QueryFixture fixture) {
    List<ReferenceSpan> spans = new ArrayList<>();
    for (int i = random.nextInt(1, 6); i > 0; i--) {
      // Spans of the same ID and start have no order that reference and store agree on.
      Map<String, ReferenceSpan> ofTrace = new HashMap<>();
      traces
          .spans()
          .forEach(span ->
              ofTrace.putIfAbsent(
                  span.spanId() + "@" + span.startUnixNanos(),
                  later(span, span.spanId(), span.parentId())));
      spans.addAll(ofTrace.values());
    }
    send(fixture, spans);
  }

  /** Sends spans in two parts, which may land in different pages. */
  private void send(QueryFixture fixture, List<ReferenceSpan> spans) {
    spans.forEach(span -> sent.computeIfAbsent(span.traceId(), id -> new ArrayList<>()).add(span));
    Collections.shuffle(spans, new Random(random.nextLong()));
    int cut = random.nextInt(spans.size() + 1);
    for (List<ReferenceSpan> part :
        List.of(spans.subList(0, cut), spans.subList(cut, spans.size()))) {
      if (!part.isEmpty()) {
        fixture.send(Signal.TRACES, QueryFixture.TENANT, OtlpSpans.request(part));
      }
      fixture.clock.advance(Duration.ofSeconds(random.nextInt(40)));
      fixture.tick();
    }
  }

  /** The same span at a realistic time, with the given IDs. */
  private static ReferenceSpan later(ReferenceSpan span, long spanId, long parentId) {
    return new ReferenceSpan(
        0,
        span.traceId(),
        spanId,
        parentId,
        span.name(),
        span.kind(),
        span.status(),
        span.statusMessage(),
        BASE_UNIX_NANOS + span.startUnixNanos(),
        span.durationNanos(),
        span.attributes(),
        span.resource(),
        span.scope(),
        span.events(),
        span.links());
  }

  private void check(TraceServiceBlockingStub api, String text) {
    switch (Parser.parse(text)) {
      case Query.Spans query -> checkSpans(api, text, query);
      case Query.Metrics query -> checkSeries(api, text, query);
    }
  }

  private void checkSpans(TraceServiceBlockingStub api, String text, Query.Spans query) {
    SearchTracesResponse response =
        api.searchTraces(
            SearchTracesRequest.newBuilder()
                .setQuery(text)
                .setLimit(1_000)
                .setSpansPerSpanset(1_000)
                .build());
    List<Found> found = new ArrayList<>();
    for (TraceSummary trace : response.getTracesList()) {
      trace.getSpansetsList().forEach(set -> found.add(found(trace.getTraceId(), set)));
    }
    List<Found> expected =
        sent.values().stream()
            .map(ReferenceTrace::new)
            .flatMap(trace ->
                new ReferenceSpansets(trace)
                    .find(query.expression()).stream().map(TraceqlRandomizedTest::found))
            .toList();
    assertThat(response.getStatistics().getWarningsList()).isEmpty();
    assertThat(found).as(text).containsExactlyInAnyOrderElementsOf(expected);
  }

  private static Found found(String traceId, Spanset set) {
    return new Found(
        traceId,
        set.getSpansList().stream().map(TraceqlRandomizedTest::name).sorted().toList(),
        labels(set.getAttributesList()));
  }

  private static String name(FoundSpan span) {
    return span.getSpanId() + "@" + span.getStartUnixNano();
  }

  private static Map<String, KeyValue> labels(Collection<KeyValue> attributes) {
    Map<String, KeyValue> labels = new HashMap<>();
    attributes.forEach(attribute -> labels.put(attribute.getKey(), attribute));
    return labels;
  }

  private static Map<String, KeyValue> labels(Map<String, FieldValue> values) {
    return labels(
        values.entrySet().stream()
            .map(label -> FieldMessages.keyValue(label.getKey(), label.getValue()))
            .toList());
  }

  private static Found found(ReferenceSet set) {
    return new Found(
        set.spans().getFirst().traceId(),
        set.spans().stream()
            .map(span -> HexFormat.of().toHexDigits(span.spanId()) + "@" + span.startUnixNanos())
            .sorted()
            .toList(),
        labels(set.labels()));
  }

  private static QueryTraceMetricsResponse series(TraceServiceBlockingStub api, String text) {
    return api.queryTraceMetrics(
        QueryTraceMetricsRequest.newBuilder()
            .setQuery(text)
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano(BASE_UNIX_NANOS)
                    .setEndUnixNano(BASE_UNIX_NANOS + STEPS * STEP_NANOS))
            .setStepNanos(STEP_NANOS)
            .build());
  }

  private void checkSeries(TraceServiceBlockingStub api, String text, Query.Metrics query) {
    QueryTraceMetricsResponse response = series(api, text);
    Map<Map<String, KeyValue>, double[]> expected = new HashMap<>();
    new ReferenceSeries(
            sent.values().stream().map(ReferenceTrace::new).toList(),
            BASE_UNIX_NANOS,
            STEP_NANOS,
            STEPS,
            span -> true)
        .of(query.expression())
        .forEach((labels, values) -> expected.put(labels(labels), values));
    Map<Map<String, KeyValue>, double[]> found = new HashMap<>();
    response
        .getSeriesList()
        .forEach(series -> found.put(labels(series.getLabelsList()), values(series)));
    assertThat(response.getStatistics().getWarningsList()).isEmpty();
    assertThat(found.keySet()).as(text).isEqualTo(expected.keySet());
    found.forEach((labels, values) ->
        assertThat(values).as("%s %s", text, labels).containsExactly(expected.get(labels)));
  }

  private static double[] values(TraceMetricSeries series) {
    double[] values = new double[STEPS];
    Arrays.fill(values, Double.NaN);
    for (int i = 0; i < series.getValuesCount(); i++) {
      long end = series.getTimesUnixNano(i) - BASE_UNIX_NANOS;
      values[(int) (end / STEP_NANOS) - 1] = series.getValues(i);
    }
    return values;
  }
}
