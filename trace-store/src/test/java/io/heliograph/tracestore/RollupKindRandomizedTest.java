package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.remote.EvictedResults;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.rollup.RollupResult;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.storage.rollup.TimeSteps;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The summaries of a kind equal those of the spans sent, whatever its rollups cover. */
class RollupKindRandomizedTest {

  private static final int ROUNDS = Integer.getInteger("heliograph.test.rounds", 20);
  private static final long SECOND = 1_000_000_000;
  private static final long HOUR = 3_600 * SECOND;
  private static final long START = TestSpans.BASE / HOUR * HOUR;
  private static final List<RollupKind<?>> KINDS = List.of(SpansByDuration.INSTANCE);
  private static final TimeSteps ALL = TimeSteps.whole(TimeRange.ALL);

  private final SplittableRandom random = Seeds.random("RollupKindRandomizedTest");
  private final FaultFileSystem files = FaultFileSystem.create();
  private final TestStore store =
      new TestStore(
          new TraceStoreConfig(Duration.ofSeconds(1), 500, TestStore.SMALL.pages()), files);
  private final List<Span> sent = new ArrayList<>();
  private int traces;

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  @Tag("slow")
  void anyRangeAndStep_afterAnyStage_agreesWithTheSpansSent() throws IOException {
    for (int round = 0; round < ROUNDS; round++) {
      // Dense bursts keep their 10 s slices, and sparse or late spans only their hours.
      long from = random.nextInt(3) == 0 ? random.nextLong(7_200) : 20L * round;
      send(1_500, seconds(from, from + (random.nextInt(3) == 0 ? 4_000 : 15)));
      switch (random.nextInt(8)) {
        case 0 -> closePartition();
        case 1 -> delete("operation-" + random.nextInt(7));
        case 2 -> store.changeLanes(random);
        case 3 -> {
          rollups().save();
          store.reopen();
        }
        case 4 -> store.reopen();
        case 5 -> store.checkpoint();
        default -> store.pass(Duration.ofSeconds(2));
      }
      store.tick();
      if (random.nextInt(3) > 0) {
        rollups().updateAll(KINDS);
      }
      check(ALL);
      long start = START + from * SECOND + random.nextLong(-100 * SECOND, 10 * SECOND);
      TimeRange range = new TimeRange(start, start + random.nextLong(SECOND, HOUR));
      check(TimeSteps.every(range, random.nextLong(3 * SECOND, 90 * SECOND)));
      check(between(START, START + 60 * SECOND, START + 310 * SECOND, START + HOUR));
    }
  }

  @Test
  void writtenPages_areNotRead_beforeTheirCommit_norAfterARestart() throws IOException {
    send(6_000, seconds(0, 20));
    closePartition();
    for (int i = 0; i < 20 && uncommittedPages() == 0; i++) {
      send(100, seconds(10, 20));
      store.pass(Duration.ofMillis(1_100));
    }
    assertThat(uncommittedPages()).isPositive();
    int live = livePages();
    TimeSteps aligned = TimeSteps.every(seconds(0, 30), 10 * SECOND);
    assertThat(check(aligned)).isGreaterThan(10);

    rollups().updateAll(KINDS);
    assertThat(check(aligned)).isEqualTo(live);
    assertThat(check(TimeSteps.whole(seconds(0, 15)))).isGreaterThan(live);

    rollups().save();
    store.reopen();
    assertThat(check(aligned)).isLessThanOrEqualTo(live);
  }

  @Test
  void pageThatNoRollupCanHold_isScannedInstead() throws IOException {
    send(100, seconds(0, 20));
    closePartition();
    rollups().updateAll(List.of(SpansByDuration.INSTANCE, SpansByDuration.OVERSIZED));

    assertThat(check(ALL)).isZero();
    assertThat(check(SpansByDuration.OVERSIZED, ALL)).isPositive();
  }

  @Test
  void newPages_areNotRead_evenBeforeAnUpdate() throws IOException {
    rollups().declare(KINDS);
    TimeSteps aligned = TimeSteps.every(seconds(0, 30), 10 * SECOND);
    for (int round = 0; round < 3; round++) {
      send(1_200, seconds(0, 20));
      store.checkpoint();
      assertThat(check(aligned)).isZero();
      assertThat(check(TimeSteps.whole(seconds(0, 15)))).isPositive();
      if (round == 0) {
        rollups().updateAll(KINDS);
      } else {
        assertThat(rollups().update(KINDS)).isFalse();
      }
    }

    delete("operation-1");

    assertThat(check(aligned)).isPositive();
    rollups().updateAll(KINDS);
    assertThat(check(aligned)).isZero();
  }

  @Test
  void corruptFile_isIgnored_andRebuilt() throws IOException {
    send(2_000, seconds(0, 10));
    closePartition();
    rollups().updateAll(KINDS);
    Path file = Iterables.getOnlyElement(rollupFiles());
    byte[] intact = Files.readAllBytes(file);

    for (int position : new int[] {0, 20, intact.length - 1}) {
      byte[] corrupt = intact.clone();
      corrupt[position] ^= 1;
      Files.write(file, corrupt);
      assertThat(check(ALL)).isPositive();
      rollups().updateAll(KINDS);
      assertThat(check(ALL)).isZero();
    }
  }

  @Test
  void files_ofUnwantedKinds_areDeleted() throws IOException {
    send(100, seconds(0, 10));
    closePartition();
    rollups().updateAll(KINDS);
    assertThat(rollupFiles()).hasSize(1);
    rollups().updateAll(List.of());
    assertThat(rollupFiles()).isEmpty();
  }

  @Test
  void evictedPartitions_getRollups_whenTheObjectStoreIsAvailable() throws IOException {
    MemoryObjects objects = new MemoryObjects(FaultFileSystem.create().path("/scratch"));
    send(2_000, seconds(0, 10));
    closePartition();
    send(2_000, seconds(5, 30));
    closePartition();
    new EvictedResults(objects, random)
        .evict(store.sealedStore(objects), store.sealedStore(objects), store::tick);
    assertThat(check(ALL)).isPositive();

    rollups().updateAll(KINDS);

    assertThat(check(ALL)).isZero();
  }

  private Rollups rollups() {
    return store.store().rollups();
  }

  private static TimeRange seconds(long from, long to) {
    return new TimeRange(START + from * SECOND, START + to * SECOND);
  }

  private void send(int count, TimeRange times) {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long start = random.nextLong(times.startUnixNanos(), times.endUnixNanos());
      spans.add(
          TestSpans.span(++traces, 1, 0).toBuilder()
              .setName("operation-" + random.nextInt(7))
              .setStartTimeUnixNano(start)
              .setEndTimeUnixNano(start + random.nextLong(5))
              .build());
    }
    sent.addAll(spans);
    store.send(TestSpans.request("shop", spans));
    store.tick();
  }

  private void closePartition() {
    store.pass(Duration.ofMinutes(2));
    store.checkpoint();
    store.tick();
  }

  private void delete(String name) {
    var outcome =
        store.delete(Filter.equal(Field.intrinsic("name"), Value.of(name)), TimeRange.ALL);
    while (!outcome.isDone()) {
      store.tick();
    }
    sent.removeIf(span -> span.getName().equals(name));
  }

  private int uncommittedPages() {
    try (SearchSnapshot snapshot =
        store.store().consumer().store().snapshot(TenantScope.all(TestStore.TENANT))) {
      return snapshot.uncommitted().stream().mapToInt(open -> open.pages().size()).sum();
    }
  }

  private int livePages() {
    try (SearchBudget budget = store.budget();
        RollupReader reader = rollups().reader(TenantScope.all(TestStore.TENANT), budget)) {
      List<ScannedPage> pages =
          reader
              .snapshot()
              .scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget)
              .rest();
      return (int) pages.stream().filter(page -> page.key() instanceof PageKey.Live).count();
    }
  }

  private List<Path> rollupFiles() throws IOException {
    try (Stream<Path> all = Files.walk(files.path("/traces-summaries"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  /** Compares the summaries with the spans sent, and returns the number of pages read. */
  private int check(TimeSteps steps) {
    return check(SpansByDuration.INSTANCE, steps);
  }

  private int check(SpansByDuration kind, TimeSteps steps) {
    Map<Integer, Multiset<Long>> expected = new TreeMap<>();
    for (Span span : sent) {
      int step = steps.of(span.getStartTimeUnixNano());
      if (step != TimeSteps.NONE) {
        expected
            .computeIfAbsent(step, _ -> HashMultiset.create())
            .add(span.getEndTimeUnixNano() - span.getStartTimeUnixNano());
      }
    }
    try (SearchBudget budget = store.budget()) {
      RollupResult<Multiset<Long>> result =
          rollups().read(TenantScope.all(TestStore.TENANT), kind, steps, budget);
      assertThat(result.warnings()).isEmpty();
      assertThat(result.steps()).isEqualTo(expected);
      return budget.statistics().pagesDecoded();
    }
  }

  /** Steps of different lengths, between ascending bounds. */
  private static TimeSteps between(long... bounds) {
    return new TimeSteps() {
      @Override
      public TimeRange range() {
        return new TimeRange(bounds[0], bounds[bounds.length - 1]);
      }

      @Override
      public int of(long unixNanos) {
        int found = Arrays.binarySearch(bounds, unixNanos);
        return !range().contains(unixNanos) ? NONE : found >= 0 ? found : -found - 2;
      }
    };
  }
}
