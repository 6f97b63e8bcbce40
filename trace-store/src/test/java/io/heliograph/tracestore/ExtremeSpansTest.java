package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.span.SpanFields;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Spans whose columns take far more memory than their bytes end their pages early. */
class ExtremeSpansTest {

  private static final long LIVE_BYTES = 32 << 20;

  private final TestStore store = open();

  private static TestStore open() {
    PageStoreConfig usual = TestStore.SMALL.pages();
    return new TestStore(
        new TraceStoreConfig(
            Duration.ofSeconds(1),
            1 << 20,
            new PageStoreConfig(
                usual.publishInterval(),
                LIVE_BYTES,
                usual.checkpointInterval(),
                1L << 30,
                usual.partitionAge(),
                1L << 30,
                usual.retention(),
                10,
                usual.sampleRows())),
        FaultFileSystem.create());
  }

  @AfterEach
  void close() {
    store.close();
  }

  private <T> List<T> pages(Candidates candidates, Function<ScannedPage, T> property) {
    store.tick();
    try (SearchSnapshot snapshot =
        store.store().consumer().store().snapshot(TenantScope.all(TestStore.TENANT))) {
      return store.read(budget ->
          snapshot.scan(candidates, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget).rest().stream()
              .map(property)
              .toList());
    }
  }

  private List<Integer> sizes(Candidates candidates) {
    return pages(candidates, page -> page.summary().rowCount());
  }

  private static List<KeyValue> keys(int owner, int count) {
    return IntStream.range(0, count).mapToObj(i -> TestSpans.text(owner + "." + i, "v")).toList();
  }

  private static Span.Builder span(int number) {
    return TestSpans.span(number, number, 0).toBuilder();
  }

  private static Candidates having(String key) {
    return CandidateDerivation.derive(
        new Filter.Compare(
            new Field.Attribute(Set.of(Level.ITEM), key), Filter.Comparison.EQUAL, Value.of("v")),
        SpanFields.INSTANCE);
  }

  @Test
  void keysWithIds_shareColumns_andStaySearchable() {
    List<Span> spans =
        IntStream.rangeClosed(1, 3)
            .mapToObj(i -> span(i).addAllAttributes(keys(i, 60_000)).build())
            .toList();
    store.send(TestSpans.request("cart", spans));
    store.checkpoint();

    assertThat(pages(Candidates.ALL, page -> page.open().columns().size()))
        .hasSize(2)
        .allMatch(columns -> columns < 2_100);
    assertThat(sizes(having("3.59999"))).containsExactly(1);
    assertThat(store.trace(TestSpans.traceId(2)).getFirst().span().equals(spans.get(1))).isTrue();
  }

  @Test
  void veryLongKey_isFoundWithoutTermsOfItsValues() {
    String key = "k".repeat(1_001);
    store.send(TestSpans.request(span(1).addAttributes(TestSpans.text(key, "v")).build()));
    store.checkpoint();

    assertThat(sizes(having(key))).containsExactly(1);
  }

  @Test
  void manyEmptyEvents_endThePage() {
    List<Span.Event> events = Collections.nCopies(60_000, Span.Event.getDefaultInstance());
    store.send(
        TestSpans.request(
            "cart",
            IntStream.rangeClosed(1, 10)
                .mapToObj(i -> span(i).addAllEvents(events).build())
                .toList()));
    store.checkpoint();

    assertThat(sizes(Candidates.ALL)).containsExactlyInAnyOrder(9, 1);
  }

  @Test
  void keysOfResources_countAsMemory() {
    TracesData.Builder request = TestSpans.request(span(1).build()).toBuilder();
    request.getResourceSpansBuilder(0).getResourceBuilder().addAllAttributes(keys(1, 10_000));
    store.send(request.build());

    assertThat(store.memory().usedBytes()).isGreaterThan(100 * 10_000);
  }

  @Test
  void largeResources_areFlushedBeforeOnePageWouldHaveTooMany() {
    for (int i = 1; i <= 5; i++) {
      store.send(TestSpans.request(i + "s".repeat(1 << 20), List.of(span(i).build())));
    }

    assertThat(pages(Candidates.ALL, page -> page.location().isPresent())).contains(true);
  }

  @Test
  void longServiceNames_countAgainstTheMemoryOfAQuery() {
    for (int i = 1; i <= 10; i++) {
      store.send(TestSpans.request(i + "s".repeat(100_000), List.of(span(i).build())));
    }
    store.tick();
    Steps steps = new Steps(TimeRange.ALL, 0);

    long reservedBytes =
        store.read(budget -> {
          var _ =
              store
                  .store()
                  .red(TenantScope.all(TestStore.TENANT), budget)
                  .serviceOverview(Optional.empty(), steps);
          return budget.reservedBytes();
        });

    assertThat(reservedBytes).isGreaterThan(3 * 10 * 100_000);
  }

  @Test
  void frameWithVeryManySpans_isAddedInSlices_byEachLane() {
    store.changeLanes(2);
    store.send(
        TestSpans.request(
            "cart", IntStream.rangeClosed(1, 50_000).mapToObj(i -> span(i).build()).toList()));

    assertThat(sizes(Candidates.ALL).stream().mapToInt(rows -> rows).sum()).isEqualTo(50_000);
    for (int trace : List.of(1, 2, 3, 25_000, 50_000)) {
      assertThat(store.trace(TestSpans.traceId(trace))).hasSize(1);
    }
  }

  @Test
  void longSpansInMemory_areSearchedInSmallBlocks() {
    String name = "n".repeat(1 << 20);
    store.send(
        TestSpans.request(
            "cart",
            IntStream.rangeClosed(1, 5).mapToObj(i -> span(i).setName(name).build()).toList()));

    assertThat(sizes(Candidates.ALL)).containsExactlyInAnyOrder(2, 2, 1);
  }
}
