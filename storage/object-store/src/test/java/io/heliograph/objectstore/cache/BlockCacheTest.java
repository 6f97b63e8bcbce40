package io.heliograph.objectstore.cache;

import static io.heliograph.objectstore.cache.Range.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Plan;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class BlockCacheTest {

  private static final long OBJECT_BYTES = 1L << 30;

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final FaultyObjectStore store = FaultyObjectStore.of(new PatternObjects());
  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Path directory = disk.path("/cache");
  private final CountDownLatch answer = new CountDownLatch(1);
  private BlockCache cache;

  @BeforeEach
  void open() throws IOException {
    cache = BlockCache.open(store, directory, 3 * BLOCK_BYTES, Tickers.of(clock));
  }

  @AfterEach
  void close() {
    answer.countDown();
    cache.close();
  }

  @Test
  void read_beyondTheSize_evictsTheLeastRecentlyUsed() {
    List.of("a", "b", "c", "a", "d", "a", "c").forEach(this::read);

    assertThat(store.calls()).isEqualTo(4);
    assertThat(disk.usedBytes()).isEqualTo(3 * BLOCK_BYTES);
    assertThat(cache.statistics()).isEqualTo(new CacheStatistics(3 * BLOCK_BYTES, 3, 4, 0));
  }

  @Test
  void open_afterACrash_deletesOnlyItsOwnFiles() throws IOException {
    read("a");
    Path other = Files.createFile(directory.resolve("notes"));

    BlockCache.open(store, directory, 0).close();

    assertThat(files()).containsExactly(other);
  }

  @Test
  void read_ofABlockInFlight_sharesTheRequestAndOutlastsAnInterruptedReader() throws Exception {
    holdResponses();
    FutureTask<Boolean> first =
        new FutureTask<>(() -> {
          assertUnread("a", "interrupted");
          return Thread.currentThread().isInterrupted();
        });
    FutureTask<Boolean> second = new FutureTask<>(() -> read("a"), true);
    Thread interrupted = startAndAwaitWaiting(first);
    startAndAwaitWaiting(second);

    interrupted.interrupt();
    assertThat(first.get()).isTrue();
    answer.countDown();

    assertThat(second.get()).isTrue();
    assertThat(store.calls()).isEqualTo(1);
  }

  @Test
  void retainOnly_deletesTheFilesOfOtherObjects() {
    List.of("a", "b", "c").forEach(this::read);

    cache.retainOnly(Set.of("b", "c"));
    assertThat(disk.usedBytes()).isEqualTo(2 * BLOCK_BYTES);
    cache.retainOnly(Set.of("c", "d"));
    assertThat(disk.usedBytes()).isEqualTo(BLOCK_BYTES).isEqualTo(cache.statistics().heldBytes());
    read("c");
    assertThat(store.calls()).isEqualTo(3);
    cache.close();
    assertThat(disk.usedBytes()).isZero();
    assertUnread("c", "closed");
  }

  @Test
  void retainOnly_ofABlockInFlight_keepsItFromTheDisk() throws Exception {
    holdResponses();
    FutureTask<Boolean> reader = new FutureTask<>(() -> read("a"), true);
    startAndAwaitWaiting(reader);

    cache.retainOnly(Set.of());
    answer.countDown();

    assertThat(reader.get()).isTrue();
    assertThat(files()).isEmpty();
  }

  @Test
  void retainOnly_whileABlockIsWritten_deletesItsFile() throws IOException {
    disk.observe(_ -> cache.retainOnly(Set.of()));

    read("a");

    assertThat(files()).isEmpty();
  }

  @Test
  void read_whenTheDiskFails_isServedFromTheHeap() {
    disk.failWhen(_ -> true, DiskFault.IO_ERROR);

    read("a");
    read("a");

    assertThat(store.calls()).isEqualTo(1);
    assertThat(cache.statistics().diskFailures()).isPositive();
  }

  @Test
  void read_whenTheDiskIsFull_stillReplacesOldBlocks() {
    disk.limitCapacity(BLOCK_BYTES);

    List.of("a", "b", "c").forEach(this::read);
    cache.retainOnly(Set.of());

    assertThat(disk.usedBytes()).isZero();
  }

  @Test
  void read_ofACorruptOrDeletedFile_fetchesAgain() throws IOException {
    read("a");
    disk.flipBit(files().getFirst(), 8 * 1010);
    read("a");
    Files.delete(files().getFirst());
    read("a");

    assertThat(store.calls()).isEqualTo(3);
    assertThat(cache.statistics().diskFailures()).isEqualTo(2);
  }

  @Test
  void read_afterTwoFailures_succeeds() {
    store.follow((call, _, _) -> call < 2 ? Fate.FAIL : Fate.PASS);

    read("a");

    assertThat(store.calls()).isEqualTo(3);
  }

  @Test
  void read_whileTheStoreIsUnavailable_soonMakesNoRequestsAndServesCachedBlocks() {
    read("held");
    store.setUnavailable(true);
    for (int page = 0; page < 100; page++) {
      assertUnread("o" + page, "injected");
    }
    read("held");
    assertThat(store.calls()).isEqualTo(1 + 3 * 3);

    store.setUnavailable(false);
    clock.advance(FailureCache.PAUSE_MIN);
    read("o0");
  }

  @Test
  void read_afterATimeOut_failsAtOnceForAllObjects() {
    store.follow((_, _, _) -> {
      clock.advance(Duration.ofSeconds(20));
      return Fate.FAIL;
    });
    assertUnread("a", "injected");
    clock.advance(FailureCache.PAUSE_MAX.minusMillis(1));
    assertUnread("b", "injected");
    assertThat(store.calls()).isEqualTo(1);

    store.follow(Plan.NO_FAULTS);
    clock.advance(Duration.ofMillis(1));
    read("b");
  }

  @Test
  void read_ofGoneObjects_isRememberedAndSparesOthers() throws IOException {
    for (String key : List.of("a", "b", "c")) {
      store.delete(key);
      assertUnread(key, "object " + key + " can't be read: it is not in the object store");
      assertUnread(key, "not in the object store");
    }
    read("d");

    assertThat(store.requests().reads()).isEqualTo(4);
  }

  @Test
  void read_beyondTheEnd_isCorruptionAndMakesNoRequest() {
    var file = cache.open(new RemoteObject("a", 100), directory);

    assertThatThrownBy(() -> file.read(91, new byte[10], 0, 10))
        .isInstanceOf(CorruptFileException.class)
        .hasNoCause();
    assertThat(store.calls()).isZero();
  }

  private void read(String key) {
    byte[] bytes = new byte[100];
    cache.open(new RemoteObject(key, OBJECT_BYTES), directory).read(1000, bytes, 0, 100);
    assertThat(bytes).isEqualTo(PatternObjects.bytesOf(key, 1000, 100));
  }

  private void assertUnread(String key, String why) {
    assertThatThrownBy(() -> read(key))
        .isInstanceOf(CorruptFileException.class)
        .hasCauseInstanceOf(RemoteReadException.class)
        .hasMessageContaining(why);
  }

  private void holdResponses() {
    store.follow((_, _, _) -> {
      Uninterruptibles.awaitUninterruptibly(answer);
      return Fate.PASS;
    });
  }

  /** Returns once the reader is waiting for a response. */
  private static Thread startAndAwaitWaiting(Runnable reader) {
    Thread thread = Thread.ofPlatform().start(reader);
    await()
        .pollInterval(Duration.ofMillis(2))
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            Stream.of(thread.getStackTrace()).anyMatch(f -> f.getMethodName().equals("await")));
    return thread;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
