package io.heliograph.tracestore;

import static io.heliograph.tracestore.TestSpans.text;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.catalogue.AttributeValueCount;
import io.heliograph.tracestore.catalogue.AttributeValueRequest;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.catalogue.ServiceRequests;
import io.heliograph.tracestore.catalogue.SpanChoice;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.rollup.StaleRollups;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Queries give the same results with and without rollups, and read no pages that they cover. */
class RollupsTest {

  private static final long SECOND = 1_000_000_000;
  private static final long HOUR = 3_600 * SECOND;
  private static final long START = TestSpans.BASE / HOUR * HOUR;
  private static final Field NAME = Field.intrinsic("name");

  private static final TraceStoreConfig CONFIG =
      new TraceStoreConfig(Duration.ofSeconds(1), 500, TestStore.SMALL.pages());

  private record Sent(String service, String environment, long start, int weight, Span span) {}

  private final SplittableRandom random = Seeds.random("RollupsTest");
  private final FaultFileSystem files = FaultFileSystem.create();
  private final TestStore store = new TestStore(CONFIG, files);
  private final List<Sent> sent = new ArrayList<>();
  private int traces;

  @AfterEach
  void close() {
    store.close();
  }

  /** Sends server spans that start at random times in a range. */
  private void send(String service, int count, TimeRange times, IntFunction<String> names) {
    String environment = List.of("", "production", "staging").get(random.nextInt(3));
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long start = random.nextLong(times.startUnixNanos(), times.endUnixNanos());
      boolean isSampled = random.nextInt(4) == 0;
      Span span =
          TestSpans.span(++traces, 1, 0).toBuilder()
              .setName(names.apply(i))
              .setStartTimeUnixNano(start)
              .setEndTimeUnixNano(start + random.nextLong(1_000, 3_000))
              .setTraceState(isSampled ? "ot=th:c" : "")
              .setStatus(Status.newBuilder().setCodeValue(random.nextInt(10) == 0 ? 2 : 0))
              .build();
      spans.add(span);
      sent.add(new Sent(service, environment, start, isSampled ? 4 : 1, span));
    }
    TracesData.Builder request = TestSpans.request(service, spans).toBuilder();
    String key = random.nextBoolean() ? "deployment.environment.name" : "deployment.environment";
    request.getResourceSpansBuilder(0).getResourceBuilder().addAttributes(text(key, environment));
    store.send(request.build());
    store.tick();
  }

  private static TimeRange seconds(long from, long to) {
    return new TimeRange(START + from * SECOND, START + to * SECOND);
  }

  private void closePartition() {
    store.pass(Duration.ofMinutes(2));
    store.checkpoint();
    store.tick();
  }

  private void delete(String name) {
    var outcome = store.delete(Filter.equal(NAME, Value.of(name)), TimeRange.ALL);
    while (!outcome.isDone()) {
      store.tick();
    }
    sent.removeIf(span -> span.span().getName().equals(name));
  }

  /** Compares all services' requests with the spans sent, and returns the number of pages read. */
  private int check(Optional<String> environment, Steps steps) {
    Listing<ServiceRequests> found =
        store
            .read(budget ->
                store
                    .store()
                    .red(TenantScope.all(TestStore.TENANT), budget)
                    .serviceOverview(environment, steps))
            .services();
    Map<String, List<Long>> actual = new TreeMap<>();
    for (ServiceRequests service : found.entries()) {
      for (OperationSeries.Step step : service.steps()) {
        actual.put(service.stored().name() + " " + step.startUnixNanos(), numbers(step.red()));
      }
    }
    Map<String, Red> sums = new TreeMap<>();
    for (Sent span : sent) {
      int step = steps.of(span.start());
      if (step != Steps.NONE && environment.map(span.environment()::equals).orElse(true)) {
        sums.computeIfAbsent(
                span.service() + " " + steps.startUnixNanos(step), _ -> new Red(_ -> {}))
            .count(
                span.weight(),
                span.span().getStatus().getCodeValue() == 2,
                span.span().getEndTimeUnixNano() - span.start());
      }
    }
    Map<String, List<Long>> expected = new TreeMap<>();
    sums.forEach((key, red) -> expected.put(key, numbers(red)));
    assertThat(found.outcome().warnings()).isEmpty();
    assertThat(actual).isEqualTo(expected);
    return found.outcome().statistics().pagesDecoded();
  }

  private int checkAll() {
    return check(Optional.empty(), new Steps(TimeRange.ALL, 0));
  }

  private static List<Long> numbers(Red red) {
    return List.of(
        red.storedSpanCount(),
        red.spanCount(),
        red.errorCount(),
        red.durationNanos(),
        red.durations().quantile(0.5));
  }

  private List<Path> rollupFiles() throws IOException {
    try (Stream<Path> all = Files.walk(files.path("/traces-rollups"))) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Test
  @Tag("slow")
  void anyRangeAndStep_afterAnyStage_agreesWithTheSpansSent() throws IOException {
    for (int round = 0; round < 30; round++) {
      // Dense bursts keep their 10 s slices, and sparse or late spans only their hours.
      long from = random.nextLong(7_200);
      long length = random.nextBoolean() ? 15 : 4_000;
      String name = "operation-" + round % 7;
      send("service-" + round % 2, 1_500, seconds(from, from + length), i -> i < 9 ? name : "main");
      switch (random.nextInt(6)) {
        case 0 -> closePartition();
        case 1 -> delete("operation-" + random.nextInt(7));
        case 2 -> store.changeLanes(random);
        case 3 -> {
          store.store().rollups().save();
          store.reopen();
        }
        default -> store.checkpoint();
      }
      store.tick();
      if (random.nextInt(3) > 0) {
        store.rollUp();
      }
      checkAll();
      long start = START + from * SECOND + random.nextLong(-100 * SECOND, 10 * SECOND);
      TimeRange range = new TimeRange(start, start + random.nextLong(SECOND, HOUR));
      check(Optional.of("production"), new Steps(range, random.nextLong(3 * SECOND, 90 * SECOND)));
    }
  }

  @Test
  void alignedSteps_readNoPage_alsoAfterARestart() throws IOException {
    send("shop", 6_000, seconds(0, 20), _ -> "main");
    closePartition();
    send("shop", 2_000, seconds(10, 30), _ -> "main");
    store.checkpoint();
    store.tick();
    Steps aligned = new Steps(seconds(0, 30), 10 * SECOND);
    assertThat(check(Optional.empty(), aligned)).as("summarized when written").isZero();
    store.reopen();
    assertThat(check(Optional.empty(), aligned)).isGreaterThanOrEqualTo(16);

    store.rollUp();
    assertThat(check(Optional.empty(), aligned)).isZero();
    assertThat(check(Optional.empty(), new Steps(seconds(0, 25), 0))).isBetween(1, 3);

    store.store().rollups().save();
    store.reopen();
    assertThat(check(Optional.empty(), aligned)).isZero();
  }

  /** Two minutes, in whose slices of 10 s each span has a key of its own. */
  private void sendManyKeys() {
    for (int from : List.of(40, 50, 60, 70)) {
      send("shop-" + from, 1_000, seconds(from, from + 10), i -> "operation-" + i);
    }
    closePartition();
    store.rollUp();
  }

  private int checkSteps(int seconds) {
    return check(Optional.empty(), new Steps(seconds(0, 120), seconds * SECOND));
  }

  @Test
  void manyKeys_keepTheirNarrowestSlicesForADay_andTheirMinutesAfterwards() {
    sendManyKeys();
    assertThat(checkSteps(10)).isZero();

    store.pass(Duration.ofHours(25));
    store.rollUp();

    assertThat(checkSteps(60)).isZero();
    assertThat(checkSteps(10)).isPositive();
  }

  @Test
  void staleWideRollup_isRebuiltWithItsNarrowSlices() throws IOException {
    sendManyKeys();
    StaleRollups.rewrite(files.path("/traces"), rollupFiles().getFirst());
    store.reopen();
    assertThat(checkAll()).isZero();
    assertThat(checkSteps(60)).isPositive();

    store.rollUp();

    assertThat(checkSteps(10)).isZero();
  }

  @Test
  void valuesOfNames_needAScan_onlyAboveTheCardinalityLimit() {
    AttributeValueRequest request =
        new AttributeValueRequest(NAME, TimeRange.ALL, Filter.ALL, "GET", 10);
    Supplier<Listing<AttributeValueCount>> values =
        () ->
            store.read(budget ->
                store.store().attributeValues(TenantScope.all(TestStore.TENANT), request, budget));
    send("shop", 30, seconds(0, 20), i -> i < 20 ? "GET /" : "POST /");
    closePartition();
    store.rollUp();
    assertThat(values.get().entries())
        .containsExactly(new AttributeValueCount(Value.of("GET /"), 20));
    assertThat(values.get().outcome().statistics().pagesDecoded()).isZero();

    send("storefront", 2_100, seconds(0, 20), i -> "GET /products/" + i);
    closePartition();
    store.rollUp();
    assertThat(values.get().entries()).hasSize(2_101);
  }

  @Test
  void fewLateSpans_ofALargePartition_needNoScan() {
    send("shop", 2, seconds(-600, -590), _ -> "main");
    send("shop", 2, seconds(-60, -50), _ -> "main");
    send("shop", 12_000, seconds(0, 10), _ -> "main");
    closePartition();
    store.rollUp();

    assertThat(check(Optional.empty(), new Steps(seconds(-900, 300), 300 * SECOND))).isZero();
  }

  @Test
  void summariesOfNewPages_excludeDeletedSpans_andAreFreedByAnUpdate() {
    send("shop", 100, seconds(0, 10), i -> i % 2 == 0 ? "deleted" : "main");
    store.checkpoint();
    send("shop", 100, seconds(10, 20), _ -> "main");
    store.checkpoint();
    delete("deleted");
    Steps halfASlice = new Steps(seconds(10, 15), 0);

    assertThat(checkAll()).as("only the rewritten page").isOne();
    assertThat(check(Optional.empty(), halfASlice)).isZero();
    store.rollUp();
    assertThat(checkAll()).isZero();
    assertThat(check(Optional.empty(), halfASlice)).isOne();
  }

  @Test
  void spansOfAnyTime_andKind_areRolledUp() {
    send("shop", 50, new TimeRange(0, Long.MAX_VALUE / 2), _ -> "main");
    Span odd = TestSpans.span(++traces, 1, 0).toBuilder().setKindValue(70_000).build();
    store.send(TestSpans.request("odd", List.of(odd)));
    sent.add(new Sent("odd", "", odd.getStartTimeUnixNano(), 1, odd));
    closePartition();
    store.rollUp();
    assertThat(checkAll()).isZero();
  }

  @Test
  void corruptFile_isNotUsed_andIsRebuilt() throws IOException {
    send("shop", 600, seconds(0, 20), _ -> "main");
    closePartition();
    store.rollUp();
    Path file = rollupFiles().getFirst();
    for (int round = 0; round < 30; round++) {
      files.flipBit(file, random.nextLong(8 * Files.size(file)));
      assertThat(checkAll()).isPositive();
      store.rollUp();
      assertThat(checkAll()).isZero();
    }
  }

  @Test
  void deletedName_leavesTheResultsAtOnce_andTheFilesAtTheNextUpdate() throws IOException {
    send("shop", 100, seconds(0, 20), i -> i == 0 ? "GET /users/kim" : "main");
    closePartition();
    store.rollUp();
    assertThat(Files.readString(rollupFiles().getFirst(), ISO_8859_1)).contains("kim");

    delete("GET /users/kim");
    checkAll();
    store.rollUp();
    assertThat(checkAll()).isZero();
    assertThat(Files.readString(rollupFiles().getFirst(), ISO_8859_1)).doesNotContain("kim");

    delete("main");
    store.rollUp();
    assertThat(rollupFiles()).isEmpty();
  }

  @Test
  void unboundedNames_areCombined_onlyInTheirService_andCanStillBeListed() {
    send("storefront", 2_100, seconds(0, 20), i -> "GET /products/" + i);
    send("payments", 3, seconds(20, 30), i -> "POST /" + i);
    closePartition();
    store.rollUp();

    assertThat(checkAll()).isZero();
    assertThat(names("storefront")).hasSize(2_001).contains("(other)");
    assertThat(names("payments")).containsExactlyInAnyOrder("POST /0", "POST /1", "POST /2");
    assertThat(
            store
                .read(budget ->
                    store
                        .store()
                        .red(TenantScope.all(TestStore.TENANT), budget)
                        .operations(Optional.empty(), TimeRange.ALL))
                .entries())
        .hasSize(2_103);
  }

  private List<String> names(String service) {
    SpanChoice choice = SpanChoice.of(Optional.empty(), Optional.of(service));
    return store
        .read(budget ->
            store
                .store()
                .red(TenantScope.all(TestStore.TENANT), budget)
                .operationTotals(choice, TimeRange.ALL))
        .entries()
        .stream()
        .map(OperationSeries::name)
        .toList();
  }
}
