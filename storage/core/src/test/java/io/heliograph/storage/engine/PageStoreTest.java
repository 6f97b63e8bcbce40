package io.heliograph.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.Retention;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.directory.QuarantinedPartition;
import io.heliograph.storage.engine.directory.StoreVerifier;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StorageTotals;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PageStoreTest {

  private final FaultFileSystem files = FaultFileSystem.create();
  private final Path directory = files.path("/store");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-01-01T00:00:00Z"));

  private TextStore open() {
    return new TextStore(directory, clock);
  }

  private long now() {
    return UnixNanos.of(clock.instant());
  }

  private void apply(TextStore store, String tenant, long from, long to) {
    for (long offset = from; offset < to; offset++) {
      store.apply(tenant, offset, now());
    }
    store.publish();
  }

  private void advance(TextStore store, Duration time) {
    clock.advance(time);
    store.pass(now());
  }

  /** Seals all partitions. */
  private void seal(TextStore store) {
    advance(store, Duration.ofHours(2));
    store.runMaintenance();
    store.store.work();
  }

  private static int rows(long from, long to) {
    int rows = 0;
    for (long offset = from; offset < to; offset++) {
      rows += TextStore.rowsOf(offset).size();
    }
    return rows;
  }

  private List<Path> partitions(String tenant) throws IOException {
    try (Stream<Path> children = Files.list(directory.resolve(tenant))) {
      return children.filter(Files::isDirectory).sorted().toList();
    }
  }

  @Test
  void snapshot_doesnt_change() {
    try (TextStore store = open()) {
      apply(store, "a", 0, 10);
      try (SearchSnapshot before = store.store.snapshot(TenantScope.all("a"))) {
        apply(store, "a", 10, 40);
        store.store.checkpoint();
        apply(store, "a", 40, 50);
        seal(store);
        assertThat(before.storageTotals().rows()).isEqualTo(rows(0, 10));
        assertThat(before.applied().positions()).containsExactly(new LogPosition(0, 10));
        assertThat(store.read(before, Candidates.ALL, TimeRange.ALL)).hasSize(rows(0, 10));
      }
      assertThat(store.all("a")).hasSize(rows(0, 50));
      assertThat(store.all("unknown")).isEmpty();
    }
  }

  @Test
  void rows_become_visible_by_publishing() {
    try (TextStore store = open()) {
      store.apply("a", 0, now());
      assertThat(store.all("a")).isEmpty();
      assertThat(store.store.visible().positions()).isEmpty();
      store.publish();
      assertThat(store.all("a")).hasSize(rows(0, 1));
      assertThat(store.store.visible().positions()).containsExactly(new LogPosition(0, 1));
    }
  }

  @Test
  void reopened_store_shows_and_reports_only_committed_rows() {
    try (TextStore store = open()) {
      apply(store, "late", 0, 5);
      store.store.checkpoint();
      apply(store, "late", 5, 8);
      apply(store, "early", 8, 10);
      seal(store);
      apply(store, "late", 10, 12);
    }
    try (TextStore store = open()) {
      assertThat(store.store.visible().positions()).isEmpty();
      assertThat(store.all("late")).hasSize(rows(0, 8));
      try (SearchSnapshot late = store.store.snapshot(TenantScope.all("late"))) {
        assertThat(late.applied().positions()).containsExactly(new LogPosition(0, 10));
      }
      apply(store, "late", 10, 11);
      assertThat(store.store.visible().positions()).containsExactly(new LogPosition(0, 11));
    }
  }

  @Test
  void holdings_count_rows_partitions_and_bytes_of_a_tenant() throws IOException {
    try (TextStore store = open()) {
      assertThat(store.store.storageTotals("a").partitions()).isZero();
      apply(store, "a", 0, 40);
      seal(store);
      apply(store, "a", 40, 50);
      apply(store, "b", 50, 51);
      store.store.checkpoint();
      apply(store, "a", 51, 52);

      StorageTotals held = store.store.storageTotals("a");
      assertThat(held.rows()).isEqualTo(rows(0, 50) + rows(51, 52));
      assertThat(held.partitions()).isEqualTo(2);
      assertThat(held.newestUnixNanos()).isEqualTo(51_000);
      assertThat(held.oldestUnixNanos()).isEqualTo(-12_600);
      assertThat(held.sizeBytes()).isBetween(bytesOnDisk("a") - 4_096, bytesOnDisk("a"));
    }
  }

  private long bytesOnDisk(String tenant) throws IOException {
    long bytes = 0;
    try (Stream<Path> all = Files.walk(directory.resolve(tenant))) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        bytes += Files.size(file);
      }
    }
    return bytes;
  }

  @Test
  void idle_tenant_doesnt_hold_the_log_back() {
    try (TextStore store = open()) {
      apply(store, "idle", 0, 1);
      store.store.checkpoint();
      apply(store, "busy", 1, 5);
      assertThat(store.store.checkpointed().positions()).containsExactly(new LogPosition(0, 1));
      store.store.checkpoint();
      assertThat(store.store.checkpointed().positions()).containsExactly(new LogPosition(0, 5));
      apply(store, "idle", 5, 6);
      assertThat(store.store.checkpointed().positions()).containsExactly(new LogPosition(0, 5));
    }
  }

  @Test
  void checkpoint_is_due_after_its_interval() {
    try (TextStore store = open()) {
      apply(store, "a", 0, 3);
      store.store.work();
      assertThat(store.store.checkpointed().positions()).containsExactly(new LogPosition(0, 0));
      clock.advance(Duration.ofSeconds(10));
      store.store.work();
      assertThat(store.store.checkpointed().positions()).containsExactly(new LogPosition(0, 3));
    }
  }

  @Test
  void tenants_are_bounded() {
    try (TextStore store = open()) {
      for (String tenant : List.of("a", "b", "c")) {
        apply(store, tenant, 0, 1);
      }
      assertThatThrownBy(() -> store.store.stripe("d", 0, 0))
          .isInstanceOf(CapacityExceededException.class);
      assertThat(store.store.stripe("a", 1, 0)).isNotNull();
      assertThatThrownBy(() -> store.store.stripe("../up", 0, 0))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void old_partitions_are_dropped_and_dont_come_back() throws IOException {
    PageStoreConfig config = withRetention(new Retention(Duration.ofDays(1), 0));
    try (TextStore store = new TextStore(directory, config, clock)) {
      apply(store, "a", 0, 20);
      seal(store);
      try (SearchSnapshot reading = store.store.snapshot(TenantScope.all("a"))) {
        advance(store, Duration.ofDays(2));
        store.store.work();
        store.runMaintenance();
        assertThat(store.all("a")).isEmpty();
        assertThat(store.read(reading, Candidates.ALL, TimeRange.ALL)).hasSize(rows(0, 20));
        assertThat(partitions("a")).hasSize(1);
      }
      store.runMaintenance();
      assertThat(partitions("a")).isEmpty();
    }
    try (TextStore store = new TextStore(directory, config, clock)) {
      apply(store, "a", 0, 25);
      assertThat(store.all("a")).hasSize(rows(20, 25));
    }
  }

  @Test
  void oldest_data_is_dropped_first_when_the_disk_is_full() throws IOException {
    try (TextStore store =
        new TextStore(directory, withRetention(new Retention(Duration.ZERO, 1)), clock)) {
      apply(store, "a", 0, 20);
      seal(store);
      store.runMaintenance();
      assertThat(partitions("a")).isEmpty();
    }
  }

  @Test
  void tenants_own_limits_drop_its_partitions_alone() throws IOException {
    Retention retention =
        new Retention(
            Duration.ofDays(7),
            0,
            Map.of("a", Duration.ofDays(1), "b", Duration.ofDays(30)),
            Map.of("c", 1L));
    try (TextStore store = new TextStore(directory, withRetention(retention), clock)) {
      for (String tenant : List.of("a", "b", "c")) {
        apply(store, tenant, 0, 20);
      }
      seal(store);
      store.runMaintenance();
      store.store.work();
      assertThat(store.all("c")).isEmpty();
      assertThat(store.all("a")).hasSize(rows(0, 20));
      advance(store, Duration.ofDays(2));
      store.store.work();
      assertThat(store.all("a")).isEmpty();
      advance(store, Duration.ofDays(10));
      store.store.work();
      assertThat(store.all("b")).hasSize(rows(0, 20));
      advance(store, Duration.ofDays(20));
      store.store.work();
      assertThat(store.all("b")).isEmpty();
    }
  }

  @Test
  void cutoff_drops_the_sealed_partitions_of_its_tenant_up_to_its_time() throws IOException {
    try (TextStore store = new TextStore(directory, TextStore.CONFIG, clock)) {
      apply(store, "a", 0, 20);
      apply(store, "b", 0, 20);
      seal(store);
      store.runMaintenance();
      store.store.work();
      long newest =
          store.store.partitionSizes("a").stream()
              .mapToLong(UnitSize::newestUnixNanos)
              .max()
              .orElseThrow();

      store.store.cutOff("a", newest - 1);
      store.store.work();
      assertThat(store.all("a")).isNotEmpty();

      store.store.cutOff("a", newest);
      store.store.work();
      assertThat(store.all("a")).isEmpty();
      assertThat(store.all("b")).hasSize(rows(0, 20));
    }
  }

  private static PageStoreConfig withRetention(Retention retention) {
    return TextStore.CONFIG.keeping(retention, TextStore.CONFIG.maxTenants());
  }

  @Test
  void corrupt_partition_is_quarantined_and_the_rest_is_served() throws IOException {
    try (TextStore store = open()) {
      apply(store, "a", 0, 20);
      seal(store);
      apply(store, "a", 20, 30);
      seal(store);
    }
    Path corrupt = partitions("a").getFirst();
    Files.delete(corrupt.resolve("pages"));
    try (TextStore store = open()) {
      assertThat(store.all("a")).hasSize(rows(20, 30));
      assertThat(store.store.corrupt())
          .extracting(QuarantinedPartition::tenant)
          .containsExactly("a");
      try (SearchSnapshot snapshot = store.store.snapshot(TenantScope.all("a"))) {
        assertThat(Warning.texts(snapshot.missing()))
            .containsExactly("corrupt partition quarantined: " + corrupt + ".damaged");
      }
    }
    List<String> corruption = new ArrayList<>();
    assertThat(StoreVerifier.verify(directory, corruption::add)).isEqualTo(1);
    assertThat(corruption)
        .containsExactly("corrupt partition quarantined: " + corrupt + ".damaged");
  }

  @Test
  void corrupt_index_is_skipped_and_reported_in_the_result() throws IOException {
    try (TextStore store = open()) {
      apply(store, "a", 0, 20);
      seal(store);
      apply(store, "a", 20, 30);
      seal(store);
    }
    Path index = partitions("a").getFirst().resolve("index");
    Path terms;
    try (Stream<Path> children = Files.list(index)) {
      terms = children.filter(file -> file.toString().endsWith(".pst")).findFirst().orElseThrow();
    }
    files.flipBit(terms, Files.size(terms) * 4);
    try (TextStore store = open();
        SearchSnapshot snapshot = store.store.snapshot(TenantScope.all("a"));
        SearchBudget budget = SearchBudget.unlimited(store.memory, System::nanoTime)) {
      PageScan scan = snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.NEWEST_FIRST, budget);
      int found = 0;
      for (Optional<ScannedPage> page = scan.next(); page.isPresent(); page = scan.next()) {
        found += page.get().summary().rowCount();
      }
      assertThat(found).isEqualTo(rows(20, 30));
      assertThat(snapshot.missing())
          .hasSize(1)
          .first()
          .satisfies(reason -> assertThat(reason.text()).contains(index.toString()));
    }
    List<String> corruption = new ArrayList<>();
    StoreVerifier.verify(directory, corruption::add);
    assertThat(corruption).singleElement().asString().contains(terms.toString());
  }

  @Test
  void pages_come_newest_first_and_the_scan_stops_at_the_bound() {
    try (TextStore store = open()) {
      apply(store, "a", 0, 50);
      seal(store);
      apply(store, "a", 50, 100);
      store.store.checkpoint();
      apply(store, "a", 100, 150);
      try (SearchSnapshot snapshot = store.store.snapshot(TenantScope.all("a"));
          SearchBudget budget = SearchBudget.unlimited(store.memory, System::nanoTime)) {
        PageScan scan =
            snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.NEWEST_FIRST, budget);
        List<Long> newest = new ArrayList<>();
        for (Optional<ScannedPage> page = scan.next(120_000);
            page.isPresent();
            page = scan.next(120_000)) {
          newest.add(page.get().summary().maxTimeUnixNanos());
        }
        assertThat(newest).isNotEmpty().isSortedAccordingTo((a, b) -> Long.compare(b, a));
        assertThat(newest).allMatch(time -> time >= 120_000);
        assertThat(budget.statistics().partitions()).isZero();
        PageScan oldest =
            snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget);
        assertThat(oldest.next(Long.MAX_VALUE).orElseThrow().summary().minTimeUnixNanos())
            .isLessThanOrEqualTo(0);
        assertThat(budget.statistics().partitions()).isEqualTo(1);
      }
    }
  }

  @Test
  void position_in_the_log_is_known_after_a_restart() {
    try (TextStore store = open()) {
      apply(store, "a", 0, 3);
      store.store.checkpoint();
      apply(store, "a", 3, 5);
    }
    try (TextStore store = open()) {
      assertThat(store.store.checkpointed().end(0)).isEqualTo(3);
      store.store.beginAt(0, 2);
      assertThat(store.store.checkpointed().end(0)).isEqualTo(3);
    }
  }

  @Test
  void disk_is_idle_while_only_time_passes() {
    try (TextStore store = open()) {
      apply(store, "a", 0, 3);
      store.store.checkpoint();
      store.store.work();
      long operations = files.operations();
      for (int frame = 3; frame < 30; frame++) {
        clock.advance(Duration.ofSeconds(10));
        store.store.applied(0, frame);
        store.publish();
        store.store.work();
      }
      assertThat(files.operations()).isEqualTo(operations);
      store.store.applied(0, 100);
      store.publish();
      store.store.work();
      assertThat(store.store.checkpointed().end(0)).isEqualTo(100);
    }
  }

  @Test
  void corrupt_manifest_is_quarantined_and_reported() throws IOException {
    try (TextStore store = open()) {
      apply(store, "a", 0, 3);
      store.store.checkpoint();
    }
    Files.write(directory.resolve("manifest"), new byte[30]);
    for (int start = 0; start < 2; start++) {
      try (TextStore store = open()) {
        assertThat(store.all("a")).hasSize(rows(0, 3));
        assertThat(store.store.checkpointed().positions()).isEmpty();
        try (SearchSnapshot snapshot = store.store.snapshot(TenantScope.all("a"))) {
          assertThat(snapshot.missing()).singleElement().asString().contains(".manifest.damaged");
        }
      }
    }
  }

  @Test
  void roll_back_discards_uncommitted_rows() {
    try (TextStore store = open()) {
      apply(store, "a", 0, 30);
      seal(store);
      apply(store, "a", 30, 40);
      store.store.checkpoint();
      apply(store, "a", 40, 70);
      apply(store, "b", 70, 75);
      try (SearchSnapshot before = store.store.snapshot(TenantScope.all("a"))) {
        store.store.rollBack();
        assertThat(before.storageTotals().rows()).isEqualTo(rows(0, 70));
      }
      assertThat(store.all("a")).hasSize(rows(0, 40));
      assertThat(store.all("b")).isEmpty();
      assertThat(store.store.checkpointed().end(0)).isEqualTo(40);
      apply(store, "a", 40, 70);
      assertThat(store.all("a")).hasSize(rows(0, 70));
    }
  }

  @Test
  void memory_of_live_rows_is_reserved_and_released() {
    TextStore store = open();
    apply(store, "a", 0, 3);
    assertThat(store.memory.usedBytes("texts.live")).isPositive();
    store.store.checkpoint();
    assertThat(store.memory.usedBytes("texts.live")).isZero();
    apply(store, "a", 3, 5);
    store.close();
    assertThat(store.memory.usedBytes()).isZero();
  }

  @Test
  void lack_of_memory_cuts_pages() {
    try (TextStore store = open()) {
      store.memory.reserve("other", store.memory.limitBytes());
      apply(store, "a", 0, 3);
      assertThat(store.memory.usedBytes("texts.live")).isZero();
      assertThat(store.all("a")).hasSize(rows(0, 3));
    }
  }
}
