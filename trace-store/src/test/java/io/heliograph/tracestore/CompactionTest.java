package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.storage.Retention;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.span.SpanField;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One partition of ten pages. Each has five traces, with one span in each of four services. */
final class CompactionTest {

  private static final List<String> SERVICES = List.of("gateway", "orders", "risk", "venue");
  private static final int PAGES = 10;
  private static final int TRACES_PER_PAGE = 5;
  private static final Filter OF_RISK = Filter.equal(SpanField.SERVICE.field(), Value.of("risk"));

  private final ThinnedStore sealed =
      new ThinnedStore(
          25, Retention.UNLIMITED, new MemoryObjects(FaultFileSystem.create().path("/scratch")));
  private final TestStore store = sealed.store;
  private final List<SentSpan> sent = new ArrayList<>();
  private long traceCount;

  @AfterEach
  void close() {
    sealed.close();
  }

  private void send(int pages) {
    for (int page = 0; page < pages; page++, traceCount += TRACES_PER_PAGE) {
      for (int depth = 0; depth < SERVICES.size(); depth++) {
        int parent = depth;
        List<Span> spans =
            LongStream.rangeClosed(traceCount + 1, traceCount + TRACES_PER_PAGE)
                .mapToObj(trace -> TestSpans.span(trace, parent + 1L, parent))
                .map(span -> span.toBuilder().setKind(Span.SpanKind.SPAN_KIND_SERVER).build())
                .toList();
        TracesData request = TestSpans.request(SERVICES.get(depth), spans);
        sent.addAll(SentSpan.of(request));
        store.send(request);
      }
      store.checkpoint();
    }
  }

  private void seal() throws IOException {
    sealed.pass(Duration.ofMinutes(2));
    store.checkpoint();
    sealed.rollUp();
  }

  private boolean writeCopy() {
    return sealed.spans().compact(() -> false);
  }

  private List<SentSpan> stored() {
    return LongStream.rangeClosed(1, traceCount)
        .mapToObj(trace -> store.trace(TestSpans.traceId(trace)))
        .flatMap(List::stream)
        .toList();
  }

  private int pagesRead(Filter filter) {
    SpanScan scan = new SpanScan(TimeRange.ALL, filter, SpanScan.Extent.SPANS);
    return store
        .read(
            budget -> sealed.spans().scan(TenantScope.all(TestStore.TENANT), scan, budget, _ -> {}))
        .statistics()
        .pagesDecoded();
  }

  @Test
  void queryForOneService_readsOnlyItsPages_andEverySpanStays() throws IOException {
    send(PAGES);
    seal();
    var counts = sealed.counts(TimeRange.ALL);
    assertThat(pagesRead(OF_RISK)).isEqualTo(PAGES);

    assertThat(writeCopy()).isTrue();
    store.tick();

    assertThat(pagesRead(OF_RISK)).isOne();
    assertThat(pagesRead(new Filter.Regex(SpanField.SERVICE.field(), "r.*|.*s"))).isEqualTo(2);
    assertThat(pagesRead(Filter.not(Filter.exists(SpanField.PARENT_SPAN_ID.field())))).isOne();
    assertThat(stored()).containsExactlyInAnyOrderElementsOf(sent);
    assertThat(sealed.counts(TimeRange.ALL)).isEqualTo(counts);
  }

  @Test
  void rollups_areFinishedFirst_andStayValid() throws IOException {
    send(PAGES);
    sealed.pass(Duration.ofMinutes(2));
    store.checkpoint();
    assertThat(writeCopy()).isFalse();

    sealed.rollUp();
    assertThat(writeCopy()).isTrue();
    store.tick();

    int decoded =
        store.read(budget -> {
          var _ =
              sealed
                  .spans()
                  .red(TenantScope.all(TestStore.TENANT), budget)
                  .serviceGraph(Optional.empty(), TimeRange.ALL);
          return budget.statistics().pagesDecoded();
        });
    assertThat(decoded).isZero();
  }

  @Test
  void compactedPartition_isNotRewrittenAfterARestart() throws IOException {
    send(PAGES);
    seal();
    assertThat(writeCopy()).isTrue();
    store.tick();
    sealed.restart(sealed.files.processKill());
    sealed.rollUp();
    long usedBytes = sealed.files.usedBytes();

    assertThat(writeCopy()).isTrue();

    assertThat(sealed.files.usedBytes()).isEqualTo(usedBytes);
    assertThat(writeCopy()).isFalse();
  }

  /** Compacted first, the pages would have rows from both sides of the deletion, and keep all. */
  @Test
  void deletionWithinThePartition_comesFirst() throws IOException {
    send(PAGES / 2);
    var deleted = store.delete(OF_RISK, TimeRange.ALL);
    List<SentSpan> kept = withoutRisk();
    int before = sent.size();
    send(PAGES / 2);
    kept.addAll(sent.subList(before, sent.size()));
    store.clock().advance(Duration.ofMinutes(2));
    store.append(TimeFrames.frame(store.clock().instant()));
    store.checkpoint();
    store.tick();
    sealed.rollUp();

    assertThat(deleted).isNotDone();
    assertThat(writeCopy()).isFalse();

    sealed.settle();
    sealed.rollUp();
    assertThat(writeCopy()).isTrue();
    store.tick();
    assertThat(pagesRead(OF_RISK)).isOne();
    assertThat(stored()).containsExactlyInAnyOrderElementsOf(kept);
  }

  private List<SentSpan> withoutRisk() {
    return new ArrayList<>(
        sent.stream().filter(span -> !ReferenceFilter.matches(OF_RISK, span)).toList());
  }

  @Test
  void laterDeletion_overtakesTheCopy_whichIsWrittenAgain() throws IOException {
    send(PAGES);
    seal();
    assertThat(writeCopy()).isTrue();

    var deleted = store.delete(OF_RISK, TimeRange.ALL);
    sealed.settle();

    assertThat(deleted).isCompleted();
    assertThat(stored()).containsExactlyInAnyOrderElementsOf(withoutRisk());
    sealed.rollUp();
    assertThat(writeCopy()).isTrue();
    store.tick();
    assertThat(pagesRead(Filter.ALL)).isEqualTo(SERVICES.size() - 1);
    assertThat(stored()).containsExactlyInAnyOrderElementsOf(withoutRisk());
  }

  @Test
  void powerLoss_atAnyOperation_losesNoSpan() throws IOException {
    send(PAGES);
    seal();
    List<FaultFileSystem> crashes = new ArrayList<>();
    sealed.files.observe(_ -> crashes.add(sealed.files.powerLoss(crashes.size())));
    assertThat(writeCopy()).isTrue();
    store.tick();
    sealed.files.observe(_ -> {});

    assertThat(crashes).hasSizeGreaterThan(20);
    for (FaultFileSystem left : List.copyOf(crashes)) {
      try (TestStore next = store.afterCrash(left)) {
        assertThat(next.trace(TestSpans.traceId(traceCount))).hasSameSizeAs(SERVICES);
        assertThat(next.store().consumer().store().storageTotals(TestStore.TENANT).rows())
            .isEqualTo(sent.size());
      }
    }
  }
}
