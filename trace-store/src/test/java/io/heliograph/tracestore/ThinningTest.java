package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.ThinnedRange;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.storage.rollup.TimeSteps;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.ThinningStatus;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.trace.SpanLabel;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThinningTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long HOUR = 60 * MINUTE;
  private static final long START = TestSpans.BASE / HOUR * HOUR;
  private static final int TRACES = 120;
  private static final Duration WEEK = ThinnedStore.WEEK;
  private static final TimeRange FIRST_HOUR = new TimeRange(START, START + HOUR);

  private final MemoryObjects objects =
      new MemoryObjects(FaultFileSystem.create().path("/scratch"));
  private final ThinnedStore thinned = new ThinnedStore(20, new Retention(WEEK, 0), objects);
  private final TestStore store = thinned.store;

  /** One sealed partition, with a span every 30 s of an hour. */
  @BeforeEach
  void fill() {
    store.send(
        TestSpans.request(
            "shop",
            LongStream.range(0, TRACES)
                .mapToObj(i -> span(i + 1, START + i * MINUTE / 2))
                .toList()));
    thinned.pass(Duration.ofMinutes(2));
  }

  @AfterEach
  void close() {
    thinned.close();
  }

  private static Span span(long trace, long start) {
    return TestSpans.span(trace, 1, 0).toBuilder()
        .setName(trace % 2 == 0 ? "even" : "odd")
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + 1)
        .build();
  }

  /** A decision that keeps the traces 1 to {@code count}. */
  private Thinning keeping(int count, int weeks) {
    long[] kept = LongStream.rangeClosed(1, count).map(ThinnedStore::hash).toArray();
    return thinned.plan(WEEK.multipliedBy(weeks), TimeRange.ALL, 0, TraceSet.of(kept));
  }

  private void thin(int count, int weeks) {
    thinned.decide(keeping(count, weeks));
    thinned.settle();
  }

  private ThinningStatus.Partition partition() {
    return thinned.status().partitions().getFirst();
  }

  @Test
  void storeWithoutRules_hasNoNewFiles() throws IOException {
    thinned.settle();
    thinned.rollUp();
    thinned.extend(Duration.ZERO);
    try (Stream<Path> all = Files.walk(thinned.files.path("/"))) {
      assertThat(all.map(Path::toString)).noneMatch(name -> name.matches(".*(thinning|frozen).*"));
    }
  }

  @Test
  void partition_isRewrittenAtMostTwice_unlessItKeepsNothing() {
    var before = thinned.counts(TimeRange.ALL);
    thin(TRACES, 1);
    assertThat(partition().rewrites()).isZero();
    assertThat(partition().ageNanos()).isEqualTo(WEEK.toNanos());
    thin(50, 1);
    assertThat(partition().rows()).as("a repeated age").isEqualTo(TRACES);

    thin(50, 2);
    thin(10, 3);
    thin(5, 4);
    assertThat(partition().rows()).isEqualTo(10);
    assertThat(thinned.scan(FIRST_HOUR).result()).isEqualTo(10);

    thin(0, 5);
    assertThat(partition().removedRows()).isEqualTo(TRACES);
    assertThat(thinned.counts(FIRST_HOUR)).isEqualTo(before);
    assertThat(thinned.scan(FIRST_HOUR).thinned()).hasSize(1);
  }

  @Test
  void keptSpans_arePackedIntoFullPages() {
    thinned.decide(thinned.plan(WEEK, TimeRange.ALL, 0.1, TraceSet.EMPTY));
    thinned.settle();
    assertThat(partition().rows()).isBetween(5L, 20L);
    PageCounts pages =
        store.read(budget ->
            thinned
                .spans()
                .countPages(TenantScope.all(TestStore.TENANT), TimeRange.ALL, Filter.ALL, budget));
    assertThat(pages).isEqualTo(new PageCounts(1, 1));
  }

  @Test
  void onlyScansOfTheThinnedRange_areReported() {
    thin(10, 1);
    store.send(TestSpans.request(span(1_000, START + 2 * HOUR)));
    store.tick();

    assertThat(thinned.scan(new TimeRange(START + MINUTE, START + 3 * HOUR)).thinned())
        .containsExactly(
            new ThinnedRange("traces", START + MINUTE, START + HOUR - MINUTE / 2, false));
    TimeRange later = new TimeRange(START + HOUR, START + 3 * HOUR);
    assertThat(thinned.scan(later).thinned()).isEmpty();
    TraceSearch search = new TraceSearch(later, Filter.ALL, TraceOrder.DURATION, 5, "");
    assertThat(
            thinned
                .query(budget ->
                    thinned.spans().search(TenantScope.all(TestStore.TENANT), search, budget))
                .thinned())
        .isEmpty();
    TraceId kept = new TraceId(7, 1);
    assertThat(
            thinned
                .query(budget ->
                    thinned
                        .spans()
                        .trees(TenantScope.all(TestStore.TENANT), List.of(kept), budget, _ -> {}))
                .thinned())
        .isEmpty();
  }

  @Test
  void rangeOrStepThatCutsASlice_isEstimatedInProportion() {
    thin(2, 1);
    Steps steps = new Steps(new TimeRange(START + 10 * MINUTE, START + 50 * MINUTE), 20 * MINUTE);

    var overview =
        thinned.query(budget ->
            thinned
                .spans()
                .red(TenantScope.all(TestStore.TENANT), budget)
                .serviceOverview(Optional.empty(), steps));
    assertThat(overview.result().services().entries().getFirst().steps())
        .extracting(step -> step.red().spanCount())
        .containsExactly(40L, 40L);
    assertThat(overview.thinned()).singleElement().matches(ThinnedRange::isEstimated);

    var kind =
        thinned.query(budget ->
            thinned
                .spans()
                .rollups()
                .read(TenantScope.all(TestStore.TENANT), SpansByDuration.INSTANCE, steps, budget));
    assertThat(kind.result().steps().values())
        .singleElement()
        .matches(counts -> counts.size() == TRACES);
    assertThat(kind.thinned()).singleElement().matches(ThinnedRange::isEstimated);
  }

  @Test
  void kindThatWasNotFrozen_isNeverBuiltFromTheRemainingSpans() throws IOException {
    thinned.decide(keeping(10, 1));
    store.tick();
    assertThat(thinned.spans().thin(List.of(), () -> false)).isTrue();
    store.tick();
    thinned.rollUp();

    var counts =
        thinned.query(budget ->
            thinned
                .spans()
                .rollups()
                .read(
                    TenantScope.all(TestStore.TENANT),
                    SpansByDuration.INSTANCE,
                    TimeSteps.whole(TimeRange.ALL),
                    budget));
    assertThat(counts.result().steps().values())
        .singleElement()
        .matches(found -> found.size() == 10);
    assertThat(counts.thinned()).singleElement().matches(range -> !range.isEstimated());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 10})
  void deletion_editsEvictedRollups_andKeepsTheirOtherCounts(int keptTraces) throws IOException {
    thin(keptTraces, 1);
    thinned.evictAll();
    thinned.rollUp();
    SealedUnit before = thinned.units().getFirst();
    delete("other");
    assertThat(thinned.units()).containsExactly(before);

    delete("even");
    thinned.restart(thinned.files.powerLoss(1));
    thinned.settle();
    assertThat(thinned.units().getFirst().name()).startsWith(before.name() + "-edit-");
    thinned.evictAll();

    var after = thinned.counts(TimeRange.ALL);
    assertThat(after.result().toString()).contains("odd", "spanCount=60").doesNotContain("even");
    assertThat(after.thinned()).isEmpty();
    thinned.rollUp();
    assertThat(files("/traces-frozen"))
        .hasSize(2)
        .allMatch(file -> file.toString().contains("-edit-"));
    thinned.restore();
    assertThat(thinned.counts(TimeRange.ALL)).isEqualTo(after);
  }

  @Test
  void spanMetricsOfRemovedSpans_areDeletedWithTheirName() {
    Filter even = Filter.equal(Field.intrinsic("name"), Value.of("even"));
    thin(1, 1);

    Listing<SpanLabel> labels =
        store.read(budget ->
            thinned
                .spans()
                .exclusiveLabels(
                    TenantScope.all(TestStore.TENANT),
                    even,
                    TimeRange.ALL,
                    Optional.empty(),
                    budget));

    assertThat(labels.entries())
        .containsExactly(new SpanLabel(SpanLabel.Kind.OPERATION, "shop", "even"));
  }

  @Test
  void deletionOfAnotherServer_delaysItsTenantUntilItIsExecuted() throws InterruptedException {
    thin(10, 1);
    store.delete(
        Filter.equal(Field.intrinsic("name"), Value.of("even")), TimeRange.ALL, new UUID(1, 1));
    var executed = thinned.spans().consumer().replayedDeletions(TestStore.TENANT);
    assertThat(executed).isNotDone();
    assertThat(thinned.spans().consumer().replayedDeletions("other")).isDone();

    thinned.spans().consumer().finishDeletions();

    assertThat(executed).isCompleted();
  }

  @Test
  void pendingDeletion_canBeFinishedWithoutTicks_asInARestore() throws InterruptedException {
    thin(10, 1);
    var outcome =
        store.delete(Filter.equal(Field.intrinsic("name"), Value.of("even")), TimeRange.ALL);
    assertThat(outcome).isNotDone();
    assertThat(thinned.spans().consumer().replayedDeletions(TestStore.TENANT))
        .as("has a caller")
        .isDone();

    thinned.spans().consumer().finishDeletions();

    assertThat(outcome).isCompleted();
    assertThat(partition().rows()).isEqualTo(5);
  }

  @Test
  void deletion_overtakesARewrite() {
    thinned.decide(keeping(10, 1));
    store.tick();
    assertThat(thinned.spans().thin(ThinnedStore.KINDS, () -> false)).isTrue();
    delete("even");
    assertThat(partition().rows()).isEqualTo(5);
    assertThat(thinned.counts(TimeRange.ALL).result().toString())
        .contains("spanCount=60")
        .doesNotContain("even");
  }

  @Test
  void spanMetricsOfRemovedSpans_areNotDeletedWithTheRemainingOnes() {
    Filter first = Filter.equal(Field.intrinsic("trace_id"), Value.of(new TraceId(7, 1).toBytes()));
    thin(1, 1);
    Listing<SpanLabel> labels =
        store.read(budget ->
            thinned
                .spans()
                .exclusiveLabels(
                    TenantScope.all(TestStore.TENANT),
                    first,
                    TimeRange.ALL,
                    Optional.empty(),
                    budget));
    assertThat(labels.entries()).isEmpty();
    assertThat(labels.outcome().warnings()).singleElement().asString().contains("retention rules");
  }

  private void delete(String name) {
    var outcome =
        store.delete(Filter.equal(Field.intrinsic("name"), Value.of(name)), TimeRange.ALL);
    thinned.settle();
    assertThat(outcome).isCompleted();
  }

  private List<Path> files(String directory) throws IOException {
    try (Stream<Path> all = Files.walk(thinned.files.path(directory))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  @Test
  void evictedPartition_isRetriedUntilItCanBeRead_andItsRollupsAreThenLocal() throws IOException {
    var before = thinned.counts(TimeRange.ALL);
    Thinning decision = keeping(10, 1);
    thinned.evictAll();
    objects.unavailableWhen(() -> true);
    thinned.decide(decision);
    thinned.settle();
    assertThat(partition().isPending()).isTrue();

    objects.unavailableWhen(() -> false);
    thinned.pass(Duration.ofMinutes(2));
    thinned.settle();
    assertThat(partition().rows()).isEqualTo(10);
    thinned.evictAll();
    thinned.restore();
    thinned.rollUp();
    store.reopen();
    thinned.rollUp();
    objects.unavailableWhen(() -> true);
    assertThat(thinned.counts(TimeRange.ALL)).isEqualTo(before);
  }

  @Test
  void partition_staysLocalShortlyBeforeItsThinning() {
    thinned.extend(Duration.ofDays(90), WEEK);
    assertThat(thinned.units()).allMatch(SealedUnit::isFinal);
    thinned.pass(WEEK.minusHours(20));
    assertThat(thinned.units()).noneMatch(SealedUnit::isFinal);
    thinned.decide(keeping(10, 1));
    assertThat(thinned.units()).noneMatch(SealedUnit::isFinal);
    thinned.settle();
    assertThat(thinned.units()).singleElement().matches(SealedUnit::isFinal);
  }

  @Test
  void extension_survivesRestartAndRestore_untilItIsReplaced() throws IOException {
    thinned.extend(Duration.ofDays(90));
    thinned.pass(Duration.ofDays(30));
    store.checkpoint();
    thinned.restart(thinned.files.powerLoss(1));
    thinned.pass(Duration.ofDays(1));
    thinned.restore();
    thinned.pass(Duration.ofDays(1));
    assertThat(thinned.units()).hasSize(1);

    thinned.extend(Duration.ZERO);
    thinned.pass(Duration.ofSeconds(10));
    assertThat(thinned.units()).isEmpty();
  }

  @Test
  void corruptLedger_stopsExpiryUntilTheExtensionArrivesAgain() {
    thinned.extend(Duration.ofDays(90));
    thinned.pass(Duration.ofDays(30));
    store.checkpoint();
    thinned.files.flipBit(thinned.files.path("/traces/.thinning"), 120);
    store.reopen();
    thinned.pass(Duration.ofDays(100));
    assertThat(thinned.units()).hasSize(1);

    thinned.extend(Duration.ofDays(90));
    thinned.pass(Duration.ofSeconds(10));
    assertThat(thinned.units()).isEmpty();
  }

  @Test
  void largeDecision_takesEffectOnlyWithAllItsParts_alsoAcrossACrash() throws IOException {
    long[] kept = LongStream.range(111, 300_000).map(ThinnedStore::hash).toArray();
    List<IngestFrame> parts =
        thinned.frames(thinned.plan(WEEK, TimeRange.ALL, 0, TraceSet.of(kept)));
    assertThat(parts).hasSize(3).allMatch(part -> part.payloadLength() < 1_050_000);
    List.of(0, 2, 1).forEach(index -> store.append(parts.get(index)));
    thinned.settle();
    assertThat(partition().ageNanos()).isZero();

    store.append(parts.get(0));
    store.append(parts.get(1));
    store.checkpoint();
    thinned.restart(thinned.files.powerLoss(2));
    store.append(parts.get(2));
    store.checkpoint();
    thinned.settle();
    assertThat(partition().rows()).isEqualTo(10);
    assertThat(files("/traces")).noneMatch(file -> file.toString().contains(".thinning-"));
  }
}
