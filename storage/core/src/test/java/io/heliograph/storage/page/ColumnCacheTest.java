package io.heliograph.storage.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ColumnCacheTest {

  private static final ColumnKey NAME = ColumnKey.intrinsic("name");
  private static final ColumnKey DURATION = ColumnKey.intrinsic("duration");
  private static final byte[] PAGE = EncodedPageTest.smallPage();
  private static final int COPIES = 40;

  @TempDir private Path directory;
  private final ColumnCache cache = new ColumnCache(1 << 20);
  private final AtomicLong charged = new AtomicLong();

  private ReadableFile file(String name, byte[] content) throws IOException {
    return ReadableFile.openGrowing(Files.write(directory.resolve(name), content));
  }

  private String readName(ReadableFile file) {
    return EncodedPage.open(file, 0, PAGE.length, charged::addAndGet, cache)
        .bytes(NAME)
        .at(4)
        .utf8();
  }

  @Test
  void second_read_admits_and_third_needs_no_file_but_is_charged() throws IOException {
    try (ReadableFile file = file("a", PAGE)) {
      readName(file);
      long once = charged.get();
      assertThat(cache.sizeBytes()).isZero();
      readName(file);
      Files.write(file.path(), new byte[0]);
      assertThat(readName(file)).isEqualTo("GET /orders/1");
      assertThat(charged).hasValue(3 * once);
      assertThat(cache.hits()).isEqualTo(2);
      assertThat(cache.misses()).isEqualTo(4);
    }
  }

  @Test
  void large_columns_are_admitted_in_proportion_to_the_decoded_bytes() throws IOException {
    Random random = new Random(1);
    byte[] page = page(4_000, builder -> builder.longs(DURATION).add(random.nextInt(1 << 24)));

    assertThat(admittedAtSecondRead(page, reader -> reader.longs(DURATION)))
        .isEqualTo(COPIES / ColumnCache.DECODED_BYTES_PER_ADMITTED_BYTE);
  }

  @Test
  void reading_one_part_of_each_column_admits_fewer_than_reading_all() throws IOException {
    Random random = new Random(1);
    byte[] page =
        page(
            6_000,
            builder -> builder.bytes(NAME).add(Bytes.utf8(("" + random.nextLong()).repeat(5))));

    assertThat(admittedAtSecondRead(page, reader -> reader.bytes(NAME).data())).isBetween(8L, 10L);
    assertThat(admittedAtSecondRead(page, reader -> reader.bytes(NAME).at(0))).isBetween(2L, 4L);
  }

  @Test
  void reader_is_charged_for_the_parts_that_it_reads_with_and_without_the_cache()
      throws IOException {
    Random random = new Random(1);
    byte[] page =
        page(
            6_000,
            builder -> builder.bytes(NAME).add(Bytes.utf8(("" + random.nextLong()).repeat(5))));
    ColumnCache large = new ColumnCache(1L << 30);
    try (ReadableFile file = file("parts", page)) {
      Set<List<Long>> charges = new HashSet<>();
      for (int read = 0; read < 3; read++) {
        SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 30), () -> 0);
        BytesColumn names = EncodedPage.open(file, 0, page.length, budget, large).bytes(NAME);
        var _ = names.at(0);
        long ofOne = budget.statistics().bytesDecoded();
        assertThat(ofOne).isLessThan(names.data().length / 3);
        assertThat(budget.statistics().bytesDecoded()).isEqualTo(names.data().length);
        charges.add(List.of(ofOne, budget.statistics().bytesDecoded()));
      }
      assertThat(large.hits()).isEqualTo(2);
      assertThat(charges).hasSize(1);
    }
  }

  /** Reads the only column of many copies of a page twice, and counts the cached columns. */
  private long admittedAtSecondRead(byte[] page, Consumer<PageReader> read) throws IOException {
    ColumnCache large = new ColumnCache(1L << 30);
    ByteArrayOutputStream pages = new ByteArrayOutputStream();
    IntStream.range(0, COPIES).forEach(_ -> pages.writeBytes(page));
    try (ReadableFile file = file("copies", pages.toByteArray())) {
      for (int i = 0; i < 3 * COPIES; i++) {
        long offset = (long) (i % COPIES) * page.length;
        read.accept(EncodedPage.open(file, offset, page.length, DecodeMeter.NONE, large));
      }
    }
    // The third read also finds each page's directory.
    return large.hits() - COPIES;
  }

  @Test
  void first_reads_of_many_columns_admit_few_and_second_reads_all() throws IOException {
    try (ReadableFile file = file("a", PAGE)) {
      LongSupplier admitted =
          () ->
              LongStream.range(0, 100_000)
                  .filter(column -> cache.admits(new ColumnCache.Key(file, column * 4_096), 1))
                  .count();
      assertThat(admitted.getAsLong()).isLessThan(1_000);
      assertThat(admitted.getAsLong()).isEqualTo(100_000);
      cache.clear();
      assertThat(admitted.getAsLong()).isLessThan(1_000);
    }
  }

  private static byte[] page(int rows, Consumer<PageBuilder> addRow) {
    try (PageBuilder builder = new PageBuilder(PageOptions.LIVE)) {
      for (int row = 0; row < rows; row++) {
        addRow.accept(builder);
        builder.endRow();
      }
      ByteBuffer encoded = builder.encode();
      byte[] bytes = new byte[encoded.remaining()];
      encoded.get(bytes);
      return bytes;
    }
  }

  @Test
  void another_file_at_the_same_path_shares_nothing() throws IOException {
    try (ReadableFile file = file("a", PAGE)) {
      readName(file);
      readName(file);
      try (ReadableFile successor = file("a", new byte[PAGE.length])) {
        assertThatThrownBy(() -> readName(successor)).isInstanceOf(CorruptFileException.class);
      }
    }
  }

  @Test
  void entries_leave_when_idle_or_when_their_file_is_closed() throws IOException {
    Duration half = ColumnCache.IDLE_MAX.dividedBy(2);
    try (ReadableFile idle = file("a", PAGE)) {
      long both;
      try (ReadableFile busy = file("b", PAGE)) {
        for (int read = 0; read < 2; read++) {
          readName(idle);
          readName(busy);
        }
        both = cache.sizeBytes();
        cache.expire(half);
        readName(busy);
        cache.expire(half);
        assertThat(cache.sizeBytes()).isPositive().isEqualTo(both / 2);
      }
      cache.expire(Duration.ZERO);
      assertThat(cache.sizeBytes()).isZero();
    }
  }

  @Test
  void cache_yields_its_least_recently_read_entries_to_other_data() throws IOException {
    try (ReadableFile file = file("a", PAGE)) {
      for (int offset = 0; offset < 10; offset++) {
        cache.add(new ColumnCache.Key(file, offset), "column", 100 << 10);
        cache.expire(Duration.ofSeconds(1));
      }
      var _ = cache.find(new ColumnCache.Key(file, 0));

      cache.yieldTo(1L << 30);
      cache.add(new ColumnCache.Key(file, 10), "column", 100 << 10);
      assertThat(IntStream.range(0, 11).filter(i -> cache.contains(new ColumnCache.Key(file, i))))
          .containsExactly(0, 9);

      cache.yieldTo(0);
      cache.add(new ColumnCache.Key(file, 10), "column", 100 << 10);
      assertThat(cache.contains(new ColumnCache.Key(file, 10))).isTrue();
    }
  }

  @Test
  void full_cache_keeps_its_entries_and_reserves_room_for_small_ones() throws IOException {
    try (ReadableFile file = file("a", PAGE)) {
      for (int offset = 0; offset < 10; offset++) {
        cache.add(new ColumnCache.Key(file, offset), "large", 200 << 10);
      }
      assertThat(cache.sizeBytes()).isBetween(600L << 10, 768L << 10);
      for (int offset = 10; offset < 100; offset++) {
        cache.add(new ColumnCache.Key(file, offset), "small", 10 << 10);
      }
      assertThat(cache.sizeBytes()).isBetween(1_000L << 10, 1L << 20);
      assertThat(cache.find(new ColumnCache.Key(file, 0))).isEqualTo("large");
    }
  }
}
