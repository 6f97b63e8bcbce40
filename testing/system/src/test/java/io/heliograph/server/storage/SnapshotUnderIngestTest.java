package io.heliograph.server.storage;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.log.LogPosition;
import io.heliograph.cluster.snapshot.PeerCredentials;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.cluster.snapshot.Snapshots;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.server.NumberedRequests;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A server that restores a running server's snapshot and replays the rest of the log has every item
 * exactly once, regardless of when the snapshot was taken.
 */
class SnapshotUnderIngestTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final String KEPT = SmallStorage.TENANTS.getFirst();

  private final SplittableRandom random = Seeds.random("SnapshotUnderIngestTest");
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-03-01T12:00:00Z"));
  private final NumberedRequests requests = new NumberedRequests(clock);
  private final NumberedDocuments documents = new NumberedDocuments(clock, KEPT);
  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Closeables open = new Closeables();
  private final Set<Long> deleted = new HashSet<>();
  private final Set<Long> put = new HashSet<>();
  private long sent;

  /** The server that is copied. */
  private record Origin(Storage storage, IngestLog log, ConsumerAgents agents, SnapshotPort port) {}

  @AfterEach
  void close() {
    disk.clearFaults();
    open.close();
  }

  /** On a real disk, where Lucene maps files and links are the system's. */
  @Test
  @Tag("slow")
  void copies_taken_during_ingest_end_with_the_same_items(@TempDir Path root) throws Exception {
    Origin origin = origin(root, thread(), thread());
    List<Path> copies = new ArrayList<>();
    fetch(origin, copies);
    fetchDuringIngest(origin, 5, copies);
    fetchDuringIngest(origin, 1, copies);
    // A snapshot takes a store that lags as it is, so only this says what the next one has.
    assertThat(origin.agents().flush(TIMEOUT)).isTrue();
    SnapshotList last = fetchDuringIngest(origin, 2, copies);
    send(origin, 24);

    assertThat(last.offsets())
        .containsOnlyKeys("traces", "logs", "metrics", "documents")
        .allSatisfy((store, offset) -> assertThat(offset).isGreaterThan(120));
    assertThat(names(last))
        .anyMatch(name -> name.endsWith("manifest.json"))
        .anyMatch(name -> name.startsWith("traces/kept/lane-"))
        .anyMatch(name -> name.startsWith("metrics/kept/"))
        .anyMatch(name -> name.endsWith(".documents"));
    assertThat(root.resolve(Snapshots.DIRECTORY)).isEmptyDirectory();
    for (Path copy : copies) {
      assertFollows(copy, origin);
    }
  }

  private SnapshotList fetchDuringIngest(Origin origin, int lanes, List<Path> copies)
      throws Exception {
    origin.log().append(Lanes.frame(lanes, clock.unixNanos())).join();
    Future<?> sending = thread().submit(() -> send(origin, 60));
    SnapshotList list = fetch(origin, copies);
    sending.get();
    clock.advance(Duration.ofMinutes(40));
    return list;
  }

  @Test
  void only_listed_files_are_copied() throws Exception {
    Path root = disk.path("/origin");
    Origin origin = origin(root, Runnable::run, thread());
    List<String> wanted = List.of("cluster/state", "detection/kept.detector", "size-drops");
    for (String name : wanted) {
      write(root.resolve(name));
      write(root.resolve(name + ".tmp"));
    }
    write(root.resolve("secrets.key"));
    send(origin, 6);
    List<Path> copies = new ArrayList<>();

    assertThat(names(fetch(origin, copies)))
        .containsAll(wanted)
        .noneMatch(name -> name.matches("LOCK|secrets.key|ingest-log/.*|.*\\.tmp"));
    assertThat(copies.getFirst().resolve("cluster/state")).hasContent("x");
    assertThat(DataSnapshots.isEmpty(copies.getFirst())).isFalse();
  }

  /** The background work stands still before one of its writes, a later one each time. */
  @Test
  @Tag("slow")
  void stalled_sealing_and_rewriting_block_no_snapshot() throws Exception {
    Origin origin = origin(disk.path("/origin"), thread("stopped"), thread());
    List<Path> copies = new ArrayList<>();
    AtomicInteger left = new AtomicInteger(-1);
    Queue<CountDownLatch> stopped = new ConcurrentLinkedQueue<>();
    disk.observe(operation -> {
      if (Thread.currentThread().getName().equals("stopped")
          && operation.kind() == FileOperation.Kind.CREATE
          && left.getAndDecrement() == 0) {
        CountDownLatch going = new CountDownLatch(1);
        stopped.add(going);
        var _ = Uninterruptibles.awaitUninterruptibly(going, TIMEOUT);
      }
    });
    for (int round = 0; round < 3; round++) {
      left.set(random.nextInt(12));
      while (stopped.isEmpty()) {
        clock.advance(Duration.ofMinutes(1));
        send(origin, 12);
        assertThat(origin.agents().awaitApplied(TIMEOUT)).isTrue();
      }
      try {
        fetch(origin, copies);
      } finally {
        stopped.remove().countDown();
      }
    }
    for (Path copy : copies) {
      assertFollows(copy, origin);
    }
  }

  /** Sealing does all its work between two links, and deletes what was to be next. */
  @Test
  @Tag("slow")
  void files_that_are_replaced_while_they_are_linked_are_linked_again() throws Exception {
    Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();
    AtomicBoolean isHeld = new AtomicBoolean();
    ExecutorService background = thread();
    Executor held = task -> (isHeld.get() ? (Executor) waiting::add : background).execute(task);
    Origin origin = origin(disk.path("/origin"), held, thread());
    List<Path> copies = new ArrayList<>();
    for (String store : List.of("/traces/", "/logs/")) {
      isHeld.set(true);
      for (int commit = 0; commit < 3; commit++) {
        send(origin, 12);
        assertThat(origin.agents().flush(TIMEOUT)).isTrue();
      }
      clock.advance(Duration.ofMinutes(3));
      send(origin, 12);
      assertThat(origin.agents().flush(TIMEOUT)).isTrue();
      assertThat(waiting).isNotEmpty();
      disk.observe(operation -> {
        if (isCaptureOfIndex(operation, store) && isHeld.getAndSet(false)) {
          Stream.generate(waiting::poll).takeWhile(task -> task != null).forEach(Runnable::run);
        }
      });

      fetch(origin, copies);

      assertThat(isHeld).isFalse();
    }
    for (Path copy : copies) {
      assertFollows(copy, origin);
    }
  }

  private static boolean isCaptureOfIndex(FileOperation operation, String store) {
    return operation.kind() == FileOperation.Kind.LINK
        && Thread.currentThread().getName().startsWith("consumer-")
        && operation.path().contains(store)
        && operation.path().contains("/index/");
  }

  @Test
  void blocks_that_are_merged_away_while_they_are_linked_give_way_to_the_merged_one()
      throws Exception {
    Origin origin = origin(disk.path("/origin"), thread(), thread());
    send(origin, 24);
    assertThat(origin.agents().flush(TIMEOUT)).isTrue();
    AtomicBoolean isFirst = new AtomicBoolean(true);
    disk.observe(operation -> {
      if (operation.kind() == FileOperation.Kind.LINK
          && operation.path().contains("/metrics/kept/")
          && isFirst.getAndSet(false)) {
        Path block = disk.path(operation.path().replaceFirst("/snapshots/[^/]+", ""));
        await()
            .atMost(TIMEOUT)
            .until(() -> {
              clock.advance(Duration.ofMinutes(30));
              send(origin, 12);
              return !Files.exists(block);
            });
      }
    });
    List<Path> copies = new ArrayList<>();

    fetch(origin, copies);

    assertThat(isFirst).isFalse();
    assertFollows(copies.getFirst(), origin);
  }

  /** The snapshot's offset is behind the deletion: no replay would take the rows out. */
  @Test
  void partition_that_is_rewritten_after_it_was_linked_is_linked_again() throws Exception {
    Origin origin = origin(disk.path("/origin"), Runnable::run, thread());
    for (int partition = 0; partition < 2; partition++) {
      append(origin, requests.frame(sent++, KEPT));
      clock.advance(Duration.ofMinutes(3));
    }
    append(origin, TimeFrames.frame(clock.instant()));
    assertThat(origin.agents().flush(TIMEOUT)).isTrue();
    UUID id = new UUID(2, 0);
    AtomicBoolean isFirst = new AtomicBoolean(true);
    disk.observe(operation -> {
      if (operation.kind() == FileOperation.Kind.LINK
          && operation.path().endsWith("/traces/kept/0-00000000000000000001/manifest.json")
          && isFirst.getAndSet(false)) {
        var outcome = origin.storage().traces().consumer().deletions().await(id);
        append(origin, requests.deletion(0, KEPT, id));
        deleted.add(0L);
        assertThat(outcome).succeedsWithin(TIMEOUT);
        await().atMost(TIMEOUT).until(() -> origin.agents().flush(TIMEOUT));
      }
    });
    List<Path> copies = new ArrayList<>();

    fetch(origin, copies);

    assertThat(isFirst).isFalse();
    assertFollows(copies.getFirst(), origin);
  }

  @Test
  void server_with_a_quarantined_partition_rejects_the_request() throws Exception {
    Files.createDirectories(disk.path("/origin/logs/kept/0-00000000000000000000.damaged"));
    Origin origin = origin(disk.path("/origin"), Runnable::run, thread());

    assertThatThrownBy(() -> fetch(origin, new ArrayList<>()))
        .hasMessageContainingAll("HTTP 503", "corrupt partition quarantined");
  }

  @Test
  void peer_with_a_corrupt_page_is_skipped_and_reported() throws Exception {
    Origin origin = origin(disk.path("/origin"), Runnable::run, thread());
    send(origin, 12);
    assertThat(origin.agents().flush(TIMEOUT)).isTrue();
    Path pages = FileLinks.children(disk.path("/origin/traces/kept")).getFirst().resolve("pages");
    disk.flipBit(pages, 8 * (Files.size(pages) / 2));

    assertThatThrownBy(() -> fetch(origin, new ArrayList<>()))
        .hasMessageContaining(origin.port().address() + ": the peer's data is corrupt")
        .hasMessageContaining("traces/kept/");
    assertThat(FileLinks.children(disk.path("/copy-0"))).isEmpty();
  }

  @Test
  void dead_lettered_frame_is_copied_and_is_not_corruption() throws Exception {
    Path root = disk.path("/origin");
    Origin origin = origin(root, Runnable::run, thread());
    setAside(root, origin.log(), "older")
        .add("logs", new LogPosition(0, 7), requests.frame(2, KEPT), new IllegalStateException());

    assertThat(names(fetch(origin, new ArrayList<>()))).contains("set-aside/logs-0-7.frame");
  }

  @Test
  void dead_lettered_frames_are_not_appended_again_on_a_shared_log() throws Exception {
    Path root = disk.path("/origin");
    Origin origin = origin(root, Runnable::run, thread());
    send(origin, 12);
    assertThat(origin.agents().flush(TIMEOUT)).isTrue();
    origin.agents().close();
    setAside(root, origin.log(), "older")
        .add("logs", new LogPosition(0, 2), requests.frame(2, KEPT), new IllegalStateException());
    long end = origin.log().endOffset(0);

    agents(origin.storage(), origin.log()).close();
    assertThat(origin.log().endOffset(0)).isEqualTo(end);

    List<LogConsumer> consumers = origin.storage().consumers();
    DeadLetterDirectory setAside = setAside(root, origin.log(), "test");
    ConsumerAgents.start(origin.log(), consumers, setAside, System::nanoTime).close();
    assertThat(origin.log().endOffset(0)).isGreaterThan(end);
  }

  @Test
  void server_whose_store_cannot_write_rejects_the_request() throws Exception {
    Origin origin = origin(disk.path("/origin"), Runnable::run, thread());
    disk.failWhen(operation -> operation.path().startsWith("/origin/logs"), DiskFault.IO_ERROR);
    send(origin, 24);
    await().atMost(TIMEOUT).until(() -> origin.agents().errors().containsKey("logs"));

    assertThatThrownBy(() -> fetch(origin, new ArrayList<>()))
        .hasMessageContaining("HTTP 503: not all stores are running: {logs=");
    assertThat(FileLinks.children(disk.path("/origin/snapshots"))).isEmpty();
  }

  private Origin origin(Path root, Executor maintenance, Executor compaction) throws IOException {
    Storage storage = open.add(storage(root, maintenance, compaction));
    IngestLog log = forgettingNothing(storage.ingestLog());
    ConsumerAgents agents = open.add(agents(storage, log));
    Snapshots snapshots = DataSnapshots.open(root, agents, System::nanoTime);
    return new Origin(storage, log, agents, open.add(SnapshotPort.open(snapshots)));
  }

  /** As a log that servers share. */
  private static IngestLog forgettingNothing(IngestLog log) {
    return (IngestLog)
        Proxy.newProxyInstance(
            IngestLog.class.getClassLoader(),
            new Class<?>[] {IngestLog.class},
            (proxy, method, arguments) ->
                method.getName().startsWith("truncate") ? null : method.invoke(log, arguments));
  }

  private Storage storage(Path root, Executor maintenance, Executor compaction) {
    return Storage.open(
        SmallStorage.CONFIG,
        root,
        new Storage.Environment(
            clock,
            System::nanoTime,
            Seeds.random("SnapshotUnderIngestTest.fetch"),
            LaneThreads.ofConsumer(maintenance),
            compaction,
            1,
            RemoteObjects.NONE,
            RetentionGuard.none(),
            LongUnaryOperator.identity()));
  }

  private static ConsumerAgents agents(Storage storage, IngestLog log) {
    return ConsumerAgents.startWithoutRetries(
        log, storage.consumers(), setAside(storage.root(), log, "test"), System::nanoTime);
  }

  private static DeadLetterDirectory setAside(Path root, IngestLog log, String build) {
    return DeadLetterDirectory.open(
        root.resolve(DataDirectory.SET_ASIDE), log.incarnation(), build);
  }

  private ExecutorService thread() {
    return thread("background");
  }

  private ExecutorService thread(String name) {
    return open.add(Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).factory()));
  }

  /** Requests, and now and then a document, or the deletion of an earlier request. */
  private void send(Origin origin, int count) {
    for (int left = count; left > 0; left--, sent++) {
      clock.advance(Duration.ofMillis(random.nextInt(4_000)));
      append(origin, requests.frame(sent, SmallStorage.tenant(sent)));
      long earlier = random.nextLong(Math.max(0, sent - 60), sent + 1);
      if (sent % 9 == 0 && NumberedRequests.signal(earlier) != Signal.METRICS) {
        append(origin, requests.deletion(earlier, SmallStorage.tenant(earlier), null));
        deleted.add(earlier);
      }
      if (sent % 5 == 0) {
        append(origin, documents.frame(sent));
        put.add(sent);
      }
    }
    append(origin, TimeFrames.frame(clock.instant()));
  }

  private static void append(Origin origin, IngestFrame frame) {
    assertThat(origin.log().append(frame).join()).isInstanceOf(AppendResult.Appended.class);
  }

  private SnapshotList fetch(Origin origin, List<Path> copies) throws Exception {
    Path copy = Files.createDirectory(disk.path("/copy-" + copies.size()));
    copies.add(copy);
    assertThat(DataSnapshots.isEmpty(copy)).isTrue();
    return DataSnapshots.fetch(
        copy, List.of(origin.port().address()), PeerCredentials.NONE, System::nanoTime);
  }

  private void assertFollows(Path copy, Origin origin) throws Exception {
    try (ExecutorService maintenance = Executors.newSingleThreadExecutor();
        ExecutorService compaction = Executors.newSingleThreadExecutor();
        Storage storage = storage(copy, maintenance, compaction);
        ConsumerAgents agents = agents(storage, origin.log())) {
      assertThat(agents.awaitApplied(TIMEOUT)).isTrue();
      StoredItems items = new StoredItems(storage, SmallStorage.TENANTS);
      StoredItems originals = new StoredItems(origin.storage(), SmallStorage.TENANTS);
      // Deletions and retention take their time.
      await()
          .atMost(TIMEOUT)
          .pollDelay(Duration.ZERO)
          .untilAsserted(() -> {
            // Points expire after a checkpoint, and none becomes due while the clock stands still.
            assertThat(origin.agents().flush(TIMEOUT)).isTrue();
            assertThat(agents.flush(TIMEOUT)).isTrue();
            assertSame(Signal.TRACES, items.spans(), originals.spans());
            assertSame(Signal.LOGS, items.records(), originals.records());
            assertSame(Signal.METRICS, items.points(), originals.points());
          });
      assertThat(documents.found(storage.documents())).isEqualTo(put);
      assertThat(agents.errors()).isEmpty();
    }
  }

  private void assertSame(Signal signal, Map<Long, Integer> found, Map<Long, Integer> original) {
    Map<Long, Integer> expected = new HashMap<>();
    for (long request = 0; request < sent; request++) {
      if (NumberedRequests.signal(request) == signal && !deleted.contains(request)) {
        for (long item : NumberedRequests.items(request)) {
          if (!SmallStorage.isDropped(request) || original.containsKey(item)) {
            expected.put(item, 1);
          }
        }
      }
    }
    assertThat(found).as("%s", signal).isEqualTo(expected);
  }

  private static List<String> names(SnapshotList list) {
    return list.files().stream().map(SnapshotList.Entry::name).toList();
  }

  private static void write(Path file) throws IOException {
    Files.createDirectories(requireNonNull(file.getParent()));
    Files.writeString(file, "x");
  }
}
