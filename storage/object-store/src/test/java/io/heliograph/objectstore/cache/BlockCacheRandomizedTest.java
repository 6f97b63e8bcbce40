package io.heliograph.objectstore.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.testkit.Seeds;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cache on a real disk. */
final class BlockCacheRandomizedTest {

  private static final int READS = Integer.getInteger("heliograph.test.cacheReads", 100);

  private final PatternObjects store = new PatternObjects();

  @TempDir Path directory;

  @Test
  void reads_ofSeveralThreadsThatAlsoForget_giveTheObjectsBytes() throws Exception {
    SplittableRandom random = Seeds.random("reads_ofSeveralThreads");
    long sizeBytes = random.nextLong(4 << 20);
    try (BlockCache cache = BlockCache.open(store, directory, sizeBytes)) {
      List<FutureTask<Boolean>> readers = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        SplittableRandom own = random.split();
        readers.add(new FutureTask<>(() -> readAround(cache, own), true));
        Thread.ofPlatform().start(readers.getLast());
      }
      for (FutureTask<Boolean> reader : readers) {
        reader.get();
      }
      assertThat(cache.statistics().heldBytes()).isLessThanOrEqualTo(sizeBytes);
      assertThat(cache.statistics().diskFailures()).isZero();
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void search_backwards_fetchesEachByteOnceInFewRequests() throws IOException {
    Search search = new Search(24_000_000, 200_000, true);
    try (BlockCache cache = BlockCache.open(store, directory, 128 << 20)) {
      ReadableFile file = cache.open(new RemoteObject("a", search.sizeBytes()), directory);
      search.pages().stream().flatMap(List::stream).forEach(range -> check(file, "a", range));
      check(file, "a", new Range(0, search.sizeBytes()));

      assertThat(store.requests().readBytes()).isEqualTo(search.sizeBytes());
      assertThat(store.requests().reads()).isLessThan(40);
      File[] files = Objects.requireNonNull(directory.toFile().listFiles());
      assertThat(Arrays.stream(files).mapToLong(File::length).sum()).isEqualTo(search.sizeBytes());
    }
  }

  @Test
  void read_ofAnInterruptedThread_leavesTheFileToOthers() throws IOException {
    try (BlockCache cache = BlockCache.open(store, directory, 1 << 20)) {
      ReadableFile file = cache.open(new RemoteObject("a", 1000), directory);
      check(file, "a", new Range(0, 1000));

      Thread.currentThread().interrupt();
      assertThatThrownBy(() -> file.read(0, new byte[1], 0, 1))
          .hasCauseInstanceOf(RemoteReadException.class);
      assertThat(Thread.interrupted()).isTrue();

      check(file, "a", new Range(0, 1000));
      assertThat(store.requests().reads()).isEqualTo(1);
    }
  }

  private void readAround(BlockCache cache, SplittableRandom random) {
    for (int read = 0; read < READS; read++) {
      int number = random.nextInt(3);
      RemoteObject object = new RemoteObject("o" + number, 70_001 + number * 1_500_000L);
      long start = random.nextLong(object.sizeBytes() + 1);
      long end = Math.min(object.sizeBytes(), start + random.nextInt(1 << random.nextInt(23)));
      check(cache.open(object, directory), object.key(), new Range(start, end));
      if (random.nextInt(20) == 0) {
        cache.retainOnly(Set.of("o" + random.nextInt(4)));
      }
    }
  }

  private static void check(ReadableFile file, String key, Range range) {
    int size = range.sizeBytes();
    byte[] bytes = new byte[3 + size];
    file.read(range.start(), bytes, 3, size);
    byte[] expected = PatternObjects.bytesOf(key, range.start(), size);
    assertThat(Arrays.mismatch(bytes, 3, 3 + size, expected, 0, size))
        .as("%s", range)
        .isEqualTo(-1);
  }
}
