package io.heliograph.tracestore;

import static io.heliograph.tracestore.TestSpans.request;
import static io.heliograph.tracestore.TestSpans.span;
import static io.heliograph.tracestore.TestSpans.traceId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.RollBackException;
import io.heliograph.storage.Retention;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.search.TraceConditions;
import io.heliograph.tracestore.search.TraceMatcher;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSummary;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.tracestore.tree.SkeletonBytes;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TraceStoreTest {

  private static final TraceSearch EVERYTHING =
      new TraceSearch(TimeRange.ALL, Filter.ALL, TraceOrder.NEWEST, 20, "");

  private final FaultFileSystem fileSystem = FaultFileSystem.create();
  private final TestStore store = new TestStore(TestStore.SMALL, fileSystem);

  @AfterEach
  void close() {
    store.close();
  }

  private static TraceId id(long low) {
    return TraceId.at(traceId(low).toByteArray(), 0);
  }

  private List<Span> spansOf(long trace) {
    return store.trace(traceId(trace)).stream().map(SentSpan::span).toList();
  }

  private static TraceSearch where(Filter filter) {
    return new TraceSearch(TimeRange.ALL, filter, TraceOrder.NEWEST, 20, "");
  }

  @Test
  void spans_notCutYet_areFoundByIdAndBySearch() {
    store.send(request(span(1, 1, 0), span(1, 2, 1)));
    store.tick();
    assertThat(spansOf(1)).containsExactlyInAnyOrder(span(1, 1, 0), span(1, 2, 1));
    TraceSearch search = where(Filter.equal(Field.anyAttribute("key"), Value.of("value-2")));
    assertThat(store.search(search).traces())
        .singleElement()
        .extracting(TraceSummary::matchedSpanIds)
        .isEqualTo(List.of(new SpanId(2)));
  }

  @Test
  void trace_thatIsUnknown_hasNoSpans() {
    store.send(request(span(1, 1, 0)));
    store.tick();
    assertThat(spansOf(2)).isEmpty();
    assertThat(store.trace("nobody", traceId(1))).isEmpty();
    SkeletonBytes.Collector skeleton = new SkeletonBytes.Collector();
    TraceRead read =
        store.read(budget ->
            store.store().skeleton(TenantScope.all("nobody"), id(1), true, budget, skeleton));
    assertThat(read.spanCount()).isZero();
    assertThat(skeleton.bytes()).isEmpty();
  }

  @Test
  void lateSpans_joinTheirTrace_fromOtherPages() {
    store.send(request(span(1, 2, 1)));
    store.checkpoint();
    store.send(request(span(1, 3, 2)));
    store.pass(Duration.ofMinutes(2));
    store.tick();
    assertThat(store.search(EVERYTHING).traces().getFirst())
        .returns(false, TraceSummary::hasRoot)
        .returns(1, TraceSummary::orphanCount);
    store.send(request(span(1, 1, 0)));
    store.tick();
    assertThat(spansOf(1)).hasSize(3);
    assertThat(store.search(EVERYTHING).traces())
        .singleElement()
        .returns(true, TraceSummary::hasRoot)
        .returns(3, TraceSummary::spanCount)
        .returns(0, TraceSummary::orphanCount)
        .returns(TestSpans.BASE + 1_000, TraceSummary::startUnixNanos);
  }

  @Test
  void root_ofSpansThatShareTheirIdAndStart_isTheSameWhereverTheyAreStored() {
    for (List<String> names : List.of(List.of("cancel", "order"), List.of("order", "cancel"))) {
      long trace = names.getFirst().length();
      store.send(request(span(trace, 1, 0).toBuilder().setName(names.getFirst()).build()));
      store.checkpoint();
      store.send(request(span(trace, 1, 0).toBuilder().setName(names.getLast()).build()));
      store.tick();
    }
    assertThat(store.search(EVERYTHING).traces())
        .extracting(TraceSummary::rootOperation)
        .containsExactly("cancel", "cancel");
  }

  @Test
  void identicalSpans_collapseByIdAndInStructure_butAreCounted() {
    TracesData request = request(span(1, 1, 0), span(1, 2, 1));
    Span changed = span(1, 2, 1).toBuilder().setTraceState("a=b").build();
    store.send(request);
    store.checkpoint();
    store.send(request);
    store.send(request(changed));
    store.send(request("payment", List.of(span(1, 1, 0))));
    store.tick();
    assertThat(store.trace(traceId(1))).hasSize(4).doesNotHaveDuplicates();
    SkeletonBytes skeleton = skeleton(1);
    assertThat(skeleton.number("spanCount")).isEqualTo(4);
    assertThat(store.search(EVERYTHING).traces().getFirst().spanCount()).isEqualTo(6);
  }

  private SkeletonBytes skeleton(long trace) {
    SkeletonBytes.Collector skeleton = new SkeletonBytes.Collector();
    TraceRead read =
        store.read(budget ->
            store
                .store()
                .skeleton(TenantScope.all(TestStore.TENANT), id(trace), true, budget, skeleton));
    assertThat(read.outcome().isComplete()).isTrue();
    return new SkeletonBytes(skeleton.bytes());
  }

  @Test
  void skeleton_describesTheSpans() {
    Span failed =
        span(1, 2, 1).toBuilder()
            .setFlags(0x301)
            .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR))
            .addEvents(Span.Event.newBuilder().setName("e"))
            .build();
    store.send(request("gateway", List.of(span(1, 1, 0))));
    store.send(request("ledger", List.of(failed)));
    store.tick();
    SkeletonBytes skeleton = skeleton(1);
    assertThat(skeleton.texts("services")).containsExactly("gateway", "ledger");
    assertThat(skeleton.texts("names")).containsExactly("operation-1", "operation-2");
    assertThat(skeleton.at("flags", 0)).isEqualTo(2 << 1);
    assertThat(skeleton.at("flags", 1)).isEqualTo(1 | (2 << 1) | (1 << 4) | (1 << 9) | (1 << 10));
  }

  @Test
  void chosenSpans_areReadAlone() {
    store.send(request(span(1, 1, 0), span(1, 2, 1), span(1, 3, 1), span(2, 3, 0)));
    store.tick();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TraceRead read =
        store.read(budget ->
            store
                .store()
                .spans(
                    TenantScope.all(TestStore.TENANT),
                    id(1),
                    Set.of(new SpanId(3), new SpanId(99)),
                    budget,
                    bytes::write));
    assertThat(read.spanCount()).isEqualTo(1);
    assertThat(SentSpan.parse(bytes.toByteArray()))
        .extracting(SentSpan::span)
        .containsExactly(span(1, 3, 1));
  }

  @Test
  void invalidSpans_areOmitted() {
    Span noTrace = span(1, 5, 0).toBuilder().setTraceId(ByteString.copyFrom(new byte[16])).build();
    Span badSpan = span(1, 6, 0).toBuilder().setSpanId(ByteString.copyFrom(new byte[7])).build();
    store.send(request(span(1, 1, 0), noTrace, badSpan));
    store.tick();
    assertThat(spansOf(1)).containsExactly(span(1, 1, 0));
  }

  @Test
  void tenants_doNotSeeEachOther() {
    store.send("alpha", request(span(1, 1, 0)));
    store.send("beta", request(span(1, 2, 0)));
    store.checkpoint();
    store.send("beta", request(span(1, 3, 0)));
    store.tick();
    assertThat(store.trace("alpha", traceId(1)))
        .extracting(SentSpan::span)
        .containsExactly(span(1, 1, 0));
    assertThat(store.trace("beta", traceId(1)))
        .extracting(SentSpan::span)
        .containsExactlyInAnyOrder(span(1, 2, 0), span(1, 3, 0));
  }

  @Test
  void tenants_beyondTheLimit_areOmittedAndCounted_whileOthersContinue() {
    for (int i = 0; i < 12; i++) {
      store.send("tenant-" + i, request(span(1, 1, 0)));
    }
    store.send("tenant-0", request(span(1, 2, 0)));
    store.tick();
    assertThat(store.trace("tenant-0", traceId(1))).hasSize(2);
    assertThat(store.trace("tenant-11", traceId(1))).isEmpty();
    assertThat(store.store().consumer().omitted()).isEqualTo(Map.of("tenant_limit", 2L));
  }

  @Test
  void frames_applied_areAppliedOnce_whateverIsReplayed() {
    store.send(request(span(1, 1, 0)));
    store.checkpoint();
    store.send(request(span(1, 2, 0)));
    store.restart(fileSystem);
    store.reopen();
    store.reopen();
    assertThat(store.search(EVERYTHING).traces().getFirst().spanCount()).isEqualTo(2);
  }

  @Test
  void passedOffset_afterReopening_isAfterTheLastFrameKept() {
    store.send("alpha", request(span(1, 1, 0)));
    store.send("beta", request(span(1, 2, 0)));
    store.store().close();
    TestStore fresh = new TestStore(TestStore.SMALL, fileSystem);
    assertThat(fresh.store().consumer().passedOffset(0)).isEqualTo(2);
    assertThat(fresh.store().consumer().checkpointedOffset(0)).isZero();
    fresh.close();
  }

  @Test
  void spans_ofSealedPartition_areThereBeforeTheLogIsReplayed() {
    store.send(request(span(1, 1, 0)));
    store.pass(Duration.ofMinutes(2));
    store.pass(Duration.ofMinutes(2));
    store.store().close();
    TestStore fresh = new TestStore(TestStore.SMALL, fileSystem);
    assertThat(fresh.trace(traceId(1))).hasSize(1);
    assertThat(fresh.search(EVERYTHING).traces()).hasSize(1);
    fresh.close();
  }

  @Test
  void partitions_olderThanTheRetention_areDropped() {
    TraceStoreConfig config =
        new TraceStoreConfig(
            TestStore.SMALL.quietTime(),
            TestStore.SMALL.pageSpans(),
            TestStore.SMALL.pages().keeping(new Retention(Duration.ofMinutes(10), 0), 10));
    try (TestStore dropping = new TestStore(config, FaultFileSystem.create())) {
      dropping.send(request(span(1, 1, 0)));
      dropping.pass(Duration.ofMinutes(2));
      dropping.send(request(span(2, 1, 0)));
      dropping.pass(Duration.ofMinutes(9));
      dropping.tick();
      assertThat(dropping.trace(traceId(1))).isEmpty();
      assertThat(dropping.trace(traceId(2))).hasSize(1);
    }
  }

  @Test
  void quietTraces_areCutFirst_whenTheBufferIsFull() {
    for (int i = 1; i <= 60; i++) {
      store.send(request(span(i, i, 0)));
    }
    store.pass(Duration.ofSeconds(2));
    assertThat(pages()).isEqualTo(2);
    store.send(request(span(1, 100, 0)));
    store.tick();
    assertThat(spansOf(1)).hasSize(2);
  }

  @Test
  void idleTraces_thatDoNotFillAPage_waitForMore() {
    for (int first = 1; first < 150; first += 75) {
      store.send(
          request(
              "checkout",
              IntStream.range(first, first + 75).mapToObj(i -> span(i, i, 0)).toList()));
      store.pass(Duration.ofSeconds(2));
    }

    assertThat(pages()).isEqualTo(150 / TestStore.SMALL.pageSpans());
    assertThat(IntStream.rangeClosed(1, 150))
        .allSatisfy(trace -> assertThat(spansOf(trace)).hasSize(1));
  }

  @Test
  void serviceNameAttribute_matchesAsSent_ifItIsRepeatedOrMissing() {
    TracesData.Builder repeated = request(span(1, 1, 0)).toBuilder();
    repeated
        .getResourceSpansBuilder(0)
        .getResourceBuilder()
        .addAttributes(TestSpans.text("service.name", "second"));
    TracesData.Builder missing = request(span(2, 1, 0)).toBuilder();
    missing.getResourceSpansBuilder(0).clearResource();
    Filter second =
        Filter.equal(Field.attribute(Level.RESOURCE, "service.name"), Value.of("second"));
    TraceSearch search =
        new TraceSearch(
            TimeRange.ALL,
            second,
            TraceConditions.NONE,
            TraceMatcher.ALL,
            TraceOrder.NEWEST,
            10,
            "");

    for (TracesData.Builder request : List.of(repeated, missing)) {
      store.send(request.build());
      store.tick();
      assertThat(store.search(search).traces()).hasSize(1);
    }
  }

  /** The number of pages with spans, whether live or flushed. */
  private int pages() {
    return store
        .read(budget ->
            store
                .store()
                .countPages(TenantScope.all(TestStore.TENANT), TimeRange.ALL, Filter.ALL, budget))
        .inRange();
  }

  @Test
  void largeTrace_spansPagesAndParts() {
    int count = 6_000;
    for (int from = 1; from <= count; from += 100) {
      List<Span> spans = new ArrayList<>();
      for (int i = from; i < from + 100; i++) {
        Span.Builder span = span(1, i, i == 1 ? 0 : i / 2).toBuilder();
        span.addAttributes(TestSpans.text("filler", "x".repeat(400)));
        spans.add(span.build());
      }
      store.send(request("checkout", spans));
    }
    store.tick();
    assertThat(pages()).isGreaterThan(50);
    List<Integer> parts = new ArrayList<>();
    TraceRead read =
        store.read(budget ->
            store
                .store()
                .trace(
                    TenantScope.all(TestStore.TENANT),
                    id(1),
                    budget,
                    (source, offset, length) -> parts.add(length)));
    assertThat(read.spanCount()).isEqualTo(count);
    assertThat(parts).hasSizeGreaterThan(2);
    SkeletonBytes skeleton = skeleton(1);
    assertThat(skeleton.number("spanCount")).isEqualTo(count);
    assertThat(skeleton.number("orphanCount")).isZero();
    assertThat(skeleton.number("maxDepth")).isEqualTo(12);
  }

  /** So that a million spans fit in the default of query.max-memory. */
  @Test
  void skeleton_takesLessThan128BytesASpan() {
    int spans = 5_000;
    for (int from = 1; from <= spans; from += 500) {
      store.send(
          request(
              LongStream.range(from, from + 500)
                  .mapToObj(id -> span(1, id, id / 8))
                  .toArray(Span[]::new)));
    }
    store.tick();
    try (SearchBudget budget = store.budget()) {
      long before = store.memory().usedBytes();
      TraceRead read =
          store
              .store()
              .skeleton(TenantScope.all(TestStore.TENANT), id(1), true, budget, part -> {});
      assertThat(read.spanCount()).isEqualTo(spans);
      assertThat(store.memory().usedBytes() - before).isBetween(1L, 128L * spans);
    }
  }

  @Test
  void read_withoutEnoughBytes_returnsAPartialResult_andReportsIt() {
    store.send(request(span(1, 1, 0)));
    store.checkpoint();
    store.tick();
    SearchBudget.Limits limits = new SearchBudget.Limits(Duration.ofDays(1), 1, 1 << 20);
    try (SearchBudget budget = new SearchBudget(limits, store.memory(), store.clock()::nanoTime)) {
      TraceSearchResult result =
          store.store().search(TenantScope.all(TestStore.TENANT), EVERYTHING, budget);
      assertThat(result.traces()).isEmpty();
      assertThat(result.outcome().isComplete()).isFalse();
      assertThat(result.outcome().warnings()).isNotEmpty();
    }
  }

  @Test
  void read_withoutEnoughMemory_fails() {
    store.send(request(span(1, 1, 0), span(1, 2, 1)));
    store.tick();
    SearchBudget.Limits limits = new SearchBudget.Limits(Duration.ofDays(1), 1 << 20, 10);
    try (SearchBudget budget = new SearchBudget(limits, store.memory(), store.clock()::nanoTime)) {
      assertThatThrownBy(() ->
              store
                  .store()
                  .skeleton(TenantScope.all(TestStore.TENANT), id(1), true, budget, part -> {}))
          .isInstanceOf(CapacityExceededException.class);
    }
  }

  @Test
  void search_forUnknownField_listsTheValidFields() {
    TraceSearch unknown = where(Filter.exists(Field.intrinsic("colour")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.search(unknown))
        .withMessageContaining("colour")
        .withMessageContaining("status_message");
    TraceSearch badKind = where(Filter.equal(Field.intrinsic("kind"), Value.of("sever")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.search(badKind))
        .withMessageContaining("server");
    TraceSearch badId = where(Filter.equal(Field.intrinsic("trace_id"), Value.of("12")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> store.search(badId))
        .withMessageContaining("32 hexadecimal digits");
  }

  @Test
  void search_byTextOfIdsKindsAndStatuses_findsThem() {
    store.send(request(span(1, 1, 0), span(2, 2, 0)));
    store.tick();
    Filter byTrace = Filter.equal(Field.intrinsic("trace_id"), Value.of(id(2).toString()));
    Filter bySpan = Filter.equal(Field.intrinsic("span_id"), Value.of("0000000000000002"));
    Filter byKind = new Filter.Regex(Field.intrinsic("kind"), "s.*|client");
    for (Filter filter : List.of(byTrace, bySpan)) {
      assertThat(store.search(where(filter)).traces())
          .singleElement()
          .extracting(TraceSummary::traceId)
          .isEqualTo(id(2));
    }
    assertThat(store.search(where(byKind)).traces()).hasSize(2);
  }

  @Test
  void cursor_ofAnotherSearch_isRejected() {
    store.send(request(span(1, 1, 0), span(2, 2, 0)));
    store.tick();
    String cursor =
        store
            .search(new TraceSearch(TimeRange.ALL, Filter.ALL, TraceOrder.NEWEST, 1, ""))
            .nextCursor();
    TraceSearch other = new TraceSearch(TimeRange.ALL, Filter.ALL, TraceOrder.DURATION, 1, cursor);
    assertThatIllegalArgumentException().isThrownBy(() -> store.search(other));
  }

  @Test
  void appliedSpans_published_areFound() {
    store.send(request(span(1, 1, 0)));
    assertThat(spansOf(1)).isEmpty();
    store.store().consumer().publish(0, 5);
    assertThat(spansOf(1)).containsExactly(span(1, 1, 0));
  }

  @Test
  void failedStorage_stopsTheStore_andNothingIsLostAfterARestart() {
    store.send(request(span(1, 1, 0)));
    fileSystem.failWhen(operation -> true, DiskFault.IO_ERROR);
    assertThatThrownBy(() -> store.checkpoint()).isInstanceOf(StorageException.class);
    fileSystem.clearFaults();
    assertThatThrownBy(() -> store.send(request(span(1, 2, 0))))
        .isInstanceOf(RollBackException.class);
    store.store().close();
    store.restart(fileSystem);
    assertThat(spansOf(1)).containsExactlyInAnyOrder(span(1, 1, 0), span(1, 2, 0));
  }
}
