package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.search.JoinScan;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.SpanScan.Extent;
import io.heliograph.tracestore.search.TraceConditions;
import io.heliograph.tracestore.search.TraceMatcher;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traces that span pages are evaluated whole, but one at a time to bound memory. */
class SplitTracesTest {

  private static final int SMALL_TRACES = 400;
  private static final int LARGE_TRACE_SPANS = 2_000;
  private static final TraceId LARGE_TRACE = new TraceId(7, SMALL_TRACES + 1);
  private static final int VALUE_BYTES = 2_000;

  /** Enough for the traces of a page on each of the threads, and for one of the two totals. */
  private static final long MEMORY_BYTES = 2 << 20;

  /** Enough for summaries of the small traces. */
  private static final long SUMMARY_BYTES = 90_000;

  /** Less than half of the small traces' values, and enough for a page on each thread. */
  private static final long JOIN_BYTES = 700_000;

  private final TestStore store = new TestStore(TestStore.SMALL, FaultFileSystem.create());
  private long lastSpan;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void traces_that_need_too_much_memory_together_are_shown_one_after_the_other() {
    sendSmallTraces();
    Queue<TraceId> shown = new ConcurrentLinkedQueue<>();

    ReadOutcome outcome = scan(shown);

    assertThat(outcome.warnings()).isEmpty();
    assertThat(shown).doesNotHaveDuplicates().hasSize(SMALL_TRACES);
  }

  @Test
  @Tag("slow")
  void trace_that_needs_too_much_memory_is_skipped_and_reported_by_id() {
    sendSmallTraces();
    sendLargeTrace();
    Queue<TraceId> shown = new ConcurrentLinkedQueue<>();

    ReadOutcome outcome = scan(shown);

    assertThat(outcome.warnings()).singleElement().asString().contains(LARGE_TRACE.toString());
    assertThat(shown).doesNotHaveDuplicates().hasSize(SMALL_TRACES);
  }

  @Test
  @Tag("slow")
  void search_finds_the_others_if_a_trace_is_too_large_to_be_summed_up() {
    sendSmallTraces();
    sendLargeTrace();
    TraceSearch search =
        new TraceSearch(
            TimeRange.ALL,
            Filter.ALL,
            TraceConditions.NONE,
            TraceMatcher.ALL,
            TraceOrder.NEWEST,
            TraceSearch.LIMIT_MAX,
            "");

    try (SearchBudget budget = budget(SUMMARY_BYTES)) {
      TraceSearchResult result =
          store.store().search(TenantScope.all(TestStore.TENANT), search, budget);

      assertThat(result.outcome().warnings())
          .singleElement()
          .asString()
          .contains(LARGE_TRACE.toString());
      assertThat(result.traces()).hasSize(SMALL_TRACES);
    }
  }

  @Test
  @Tag("slow")
  void join_stays_within_the_memory_limit_and_reports_a_trace_that_cannot() {
    sendSmallTraces();
    sendLargeTrace();
    Projection payload = Projection.of(List.of(Field.attribute(Level.ITEM, "payload")));
    JoinScan scan = new JoinScan(TimeRange.ALL, Filter.ALL, NeededSpans.ALL, payload);
    Queue<TraceId> joined = new ConcurrentLinkedQueue<>();
    Consumer<JoinedSpans> sink =
        spans -> {
          assertThat(spans.rowCount()).isEqualTo(2 * spans.traceCount());
          IntStream.range(0, spans.traceCount()).mapToObj(spans::traceId).forEach(joined::add);
        };

    try (SearchBudget budget = budget(JOIN_BYTES)) {
      ReadOutcome outcome =
          store
              .store()
              .join(TenantScope.all(TestStore.TENANT), scan, budget, JoinedTables.to(sink));

      assertThat(outcome.warnings()).singleElement().asString().contains(LARGE_TRACE.toString());
      assertThat(joined).doesNotHaveDuplicates().hasSize(SMALL_TRACES);
      assertThat(budget.reservedBytes()).isZero();
    }
  }

  private void sendLargeTrace() {
    for (int part = 0; part < 2; part++) {
      for (int i = 0; i < LARGE_TRACE_SPANS / 2; i++) {
        store.send(TestSpans.request(span(LARGE_TRACE.low())));
      }
      store.checkpoint();
    }
    store.tick();
  }

  /** Ten of them in each page, and their other halves in the next one. */
  private void sendSmallTraces() {
    for (long first = 1; first <= SMALL_TRACES; first += 10) {
      for (int half = 0; half < 2; half++) {
        for (long trace = first; trace < first + 10; trace++) {
          store.send(TestSpans.request(span(trace)));
        }
        store.checkpoint();
      }
    }
    store.tick();
  }

  private Span span(long trace) {
    lastSpan++;
    String value = Long.toString(lastSpan).repeat(VALUE_BYTES).substring(0, VALUE_BYTES);
    return TestSpans.span(trace, lastSpan, 0).toBuilder()
        .addAttributes(TestSpans.text("payload", value))
        .build();
  }

  private ReadOutcome scan(Queue<TraceId> shown) {
    try (SearchBudget budget = budget(MEMORY_BYTES)) {
      return store
          .store()
          .scan(
              TenantScope.all(TestStore.TENANT),
              new SpanScan(TimeRange.ALL, Filter.ALL, Extent.TRACES),
              budget,
              rows -> shown.addAll(traces(rows)));
    }
  }

  private SearchBudget budget(long memoryBytes) {
    return new SearchBudget(
        new SearchBudget.Limits(Duration.ofHours(1), Long.MAX_VALUE, memoryBytes),
        store.memory(),
        () -> 0);
  }

  private static List<TraceId> traces(SpanRows rows) {
    List<TraceId> traces = new ArrayList<>();
    IntStream.range(0, rows.page().traces().count())
        .filter(trace -> rows.visible().contains(rows.page().traces().rows(trace).from()))
        .forEach(trace -> traces.add(rows.page().traces().id(trace)));
    return traces;
  }
}
