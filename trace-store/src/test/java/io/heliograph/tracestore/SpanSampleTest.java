package io.heliograph.tracestore;

import static io.heliograph.tracestore.SampledStore.LEAF_ROWS;
import static io.heliograph.tracestore.SampledStore.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.tracestore.SampledStore.Found;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.TraceSearchResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SpanSampleTest {

  private static final long DENSEST = Long.MAX_VALUE;
  private static final long SPARSEST = 1;

  private final SampledStore spans = new SampledStore(new SplittableRandom(1));
  private final TestStore store = spans.store;

  @AfterEach
  void close() {
    spans.close();
  }

  /** Each partition has about 1,000 spans, in a minute of its own. */
  private void fill(int partitions) throws IOException {
    for (int i = 0; i < partitions; i++) {
      spans.send(400, seconds(60L * i, 60L * i + 59), 0.02, 0);
      spans.closePartition();
      spans.thinned.rollUp();
    }
  }

  private Found check(long rows) {
    return spans.check(TimeRange.ALL, rows, Sample.Unit.ROWS);
  }

  @Test
  void smallTenant_hasNoSample_andIsReadWhole() throws IOException {
    spans.send(LEAF_ROWS / 5, seconds(0, 60), 0, 0);
    spans.closePartition();
    spans.thinned.rollUp();
    assertThat(spans.files()).isEmpty();
    assertThat(check(SPARSEST).isExact()).isTrue();
  }

  @Test
  @Tag("slow")
  void pagesRead_doNotGrow_withTheData() throws IOException {
    fill(20);
    Found sparsest = check(SPARSEST);
    assertThat(sparsest.pages()).isLessThan(16);
    assertThat(sparsest.weightMax()).isGreaterThanOrEqualTo(32);
    assertThat(check(DENSEST).weightMax()).isEqualTo(2);
    assertThat(spans.check(seconds(600, 660), 40_000, Sample.Unit.ROWS).weightMax()).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void manySmallPartitions_areMerged_withoutLosingDensity() throws IOException {
    for (int i = 0; i < 64; i++) {
      spans.send(5, seconds(i, i + 1), 0, 0);
      spans.closePartition();
    }
    spans.thinned.rollUp();
    Found found = check(DENSEST);
    assertThat(found.weightMax()).isEqualTo(2);
    assertThat(found.pages()).isEqualTo(4);
  }

  @Test
  @Tag("slow")
  void restart_keepsTheFiles() throws IOException {
    fill(1);
    List<Path> before = spans.files();
    Found found = check(SPARSEST);
    store.reopen();
    spans.thinned.evictAll();
    spans.thinned.objects.unavailableWhen(() -> true);
    spans.thinned.rollUp();
    assertThat(spans.files()).isEqualTo(before);
    assertThat(check(SPARSEST)).isEqualTo(found);
  }

  @Test
  @Tag("slow")
  void evictedPartitions_areNotDownloaded_onceARestoredStoreHasSampledThem() throws IOException {
    fill(2);
    spans.thinned.evictAll();
    spans.thinned.restore();
    assertThat(check(SPARSEST).isExact()).isTrue();

    spans.thinned.rollUp();
    int reads = spans.thinned.objects.reads();
    assertThat(check(DENSEST).isExact()).isFalse();
    assertThat(spans.check(seconds(30, 90), DENSEST, Sample.Unit.TRACES).isExact()).isFalse();
    assertThat(spans.thinned.objects.reads()).isEqualTo(reads);
  }

  @Test
  @Tag("slow")
  void slowestTraces_ofEvictedPartitions_comeFromTheSample() throws IOException {
    fill(2);
    spans.thinned.evictAll();
    int reads = spans.thinned.objects.reads();

    TraceSearchResult found =
        store.read(budget ->
            store
                .store()
                .slowest(TenantScope.all(TestStore.TENANT), TimeRange.ALL, Filter.ALL, 5, budget));

    assertThat(found.isSampled()).isTrue();
    assertThat(found.outcome().warnings()).isEmpty();
    assertThat(found.traces())
        .hasSize(5)
        .allMatch(trace -> trace.endUnixNanos() - trace.startUnixNanos() > 800_000_000);
    assertThat(spans.thinned.objects.reads()).isEqualTo(reads);
  }

  @Test
  @Tag("slow")
  void deletedSpans_areHiddenAtOnce_andTheirFilesAreReplaced() throws IOException {
    fill(2);
    List<Path> before = spans.files();
    spans.delete("operation-1", seconds(60, 120));
    check(SPARSEST);
    spans.thinned.rollUp();
    assertThat(spans.files()).containsAnyElementsOf(before);
    List<Path> kept = spans.files().stream().filter(before::contains).toList();

    // Only the files of the first partition may have stayed.
    spans.delete("operation-1", seconds(0, 60));
    spans.thinned.rollUp();
    assertThat(spans.files()).doesNotContainAnyElementsOf(kept);
    assertThat(check(SPARSEST).weightMax()).isGreaterThan(2);
  }

  @Test
  @Tag("slow")
  void thinnedPartition_isSampledAgain_fromItsRemainingSpans() throws IOException {
    fill(2);
    spans.thinned.extend(Duration.ofDays(30), ThinnedStore.WEEK);
    spans.thinned.decide(spans.thinned.plan(ThinnedStore.WEEK, TimeRange.ALL, 0.5, TraceSet.EMPTY));
    spans.thinned.pass(Duration.ofDays(8));
    spans.thinned.settle();
    Set<Long> left = ConcurrentHashMap.newKeySet();
    SpanScan scan = new SpanScan(TimeRange.ALL, Filter.ALL, SpanScan.Extent.SPANS);
    var _ =
        store.read(budget ->
            store
                .store()
                .scan(
                    TenantScope.all(TestStore.TENANT),
                    scan,
                    budget,
                    rows -> {
                      for (int row : rows.inRange().toArray()) {
                        left.add(rows.page().spanId(row));
                      }
                    }));
    assertThat(spans.sent.keySet().retainAll(left)).isTrue();

    assertThat(check(DENSEST).isExact()).isTrue();
    spans.thinned.rollUp();
    assertThat(check(DENSEST).isExact()).isFalse();
  }

  @Test
  void expiredSpans_leaveNoFile() throws IOException {
    fill(1);
    spans.thinned.pass(Duration.ofDays(31));
    spans.sent.clear();
    check(DENSEST);
    spans.thinned.rollUp();
    assertThat(spans.files()).isEmpty();
  }

  @Test
  @Tag("slow")
  void corruptOrMissingFile_givesNoSilentlyWrongSample_andIsRebuilt() throws IOException {
    fill(1);
    Found intact = check(DENSEST);
    Found sparse = check(SPARSEST);
    for (Path file : spans.files()) {
      byte[] bytes = Files.readAllBytes(file);
      for (int position = -100; position < bytes.length; position += 400) {
        byte[] corrupt = bytes.clone();
        corrupt[Math.max(0, position)] ^= 1;
        Files.write(file, corrupt);
        if (position < 0) {
          Files.delete(file);
        }
        for (long rows : List.of(DENSEST, SPARSEST)) {
          // A corrupt column is found too late to replace its page, so it has a warning.
          spans.checkUnlessWarned(rows);
        }
        spans.thinned.rollUp();
        assertThat(check(DENSEST)).isEqualTo(intact);
        assertThat(check(SPARSEST)).isEqualTo(sparse);
        Files.write(file, bytes);
      }
    }
  }

  @Test
  void leftoverFiles_areDeleted_atTheStart() throws IOException {
    fill(1);
    List<Path> before = spans.files();
    Files.copy(before.getFirst(), before.getFirst().resolveSibling("0123456789abcdef.tmp"));
    Files.write(before.getLast(), new byte[5]);
    store.reopen();
    spans.thinned.rollUp();
    assertThat(spans.files()).isEqualTo(before);
    check(DENSEST);
  }

  @Test
  @Tag("slow")
  void rareFailures_areFavoured_andAnOutageDoesNotEnlargeTheSample() throws IOException {
    spans.send(6_000, seconds(0, 59), 0.01, 0);
    spans.send(6_000, seconds(60, 119), 1, 0);
    spans.closePartition();
    spans.thinned.rollUp();
    Found found = spans.check(TimeRange.ALL, 8_000, Sample.Unit.TRACES);
    assertThat(found.weightMax()).isEqualTo(32);
    double rare = share(found, span -> span.isError() && seconds(0, 60).contains(span.start()));
    assertThat(rare * 32).isGreaterThan(5);
    assertThat(share(found, span -> seconds(60, 120).contains(span.start())) * 32).isLessThan(3);
  }

  private double share(Found found, Predicate<SampledStore.Sent> condition) {
    return (double) found.weights().keySet().stream().filter(condition).count()
        / (double) spans.sent.values().stream().filter(condition).count();
  }
}
