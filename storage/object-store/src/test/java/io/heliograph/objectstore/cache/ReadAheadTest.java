package io.heliograph.objectstore.cache;

import static io.heliograph.objectstore.cache.Range.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.VirtualClock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests that scans make, with a set of blocks in place of the cache. */
final class ReadAheadTest {

  private static final long GIB = 1L << 30;

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final Scans scans = new Scans(Tickers.of(clock));
  private final Map<String, BitSet> blocks = new HashMap<>();
  private int waits;
  private int requests;

  @ParameterizedTest
  @CsvSource({"200000,true", "200000,false", "1000000,true", "1000000,false", "30000,true"})
  void search_afterAFewPages_neverWaitsAndRequestsLargeRanges(int pageBytes, boolean isBackwards) {
    Search search = new Search(GIB / 4, pageBytes, isBackwards);
    List<List<Range>> pages = search.pages();

    read("a", GIB / 4, pages.subList(0, pages.size() / 2));

    assertThat(waits).isLessThan(10);
    assertThat(requests).isLessThan(64 + 16 + 30);
    assertThat(requestedBytes() - GIB / 8).isBetween(28L << 20, 34L << 20);
  }

  // The seeds are fixed: with bad luck a scan is found later.
  @ParameterizedTest
  @CsvSource({"8,1", "8,2", "8,3", "32,1", "32,2", "32,3"})
  void search_bySeveralThreads_isStillAScan(int threads, long seed) {
    var random = new SplittableRandom(seed);
    List<List<Range>> pages = new ArrayList<>(new Search(GIB / 4, 200_000, true).pages());
    for (int i = 0; i + threads <= pages.size(); i += threads) {
      Collections.shuffle(pages.subList(i, i + threads), random);
    }

    read("a", GIB / 4, pages);

    assertThat(waits).isLessThan(3 * threads);
  }

  @Test
  void search_ofSmallObjects_waitsOnceForEachAfterTheFirst() {
    Search search = new Search(8 << 20, 200_000, true);
    read("first", search.sizeBytes(), search.pages());
    waits = 0;

    for (int i = 0; i < 10; i++) {
      read("o" + i, search.sizeBytes(), search.pages());
    }

    assertThat(waits).isEqualTo(10);
  }

  @Test
  void traceById_alsoAfterASearch_requestsFewBytes() {
    read("searched", GIB, new Search(8 << 20, 200_000, true).pages());
    clock.advance(Scans.SUCCESSOR_WITHIN.plusMillis(1));
    blocks.clear();

    for (long index : List.of(1020L, 1003L, 1011L, 1023L)) {
      read("a", GIB, new Range(index << 20, (index << 20) + 4096));
    }
    assertThat(requestedBytes()).isEqualTo(4 * BLOCK_BYTES);
    for (long at = 500_000_000; at < 500_200_000; at += 10_000) {
      read("a", GIB, new Range(at, at + 10_000));
    }

    assertThat(requestedBytes()).isLessThanOrEqualTo(1 << 20);
  }

  private void read(String key, long sizeBytes, List<List<Range>> pages) {
    pages.stream().flatMap(List::stream).forEach(range -> read(key, sizeBytes, range));
  }

  private void read(String key, long sizeBytes, Range range) {
    waits += request(key, range.wholeBlocks()) ? 1 : 0;
    for (Range ahead : scans.advance(key, range.wholeBlocks(), Scan.WINDOW_BYTES_MAX)) {
      request(key, ahead.within(new Range(0, sizeBytes)));
    }
  }

  /** Returns whether that needs a request. */
  private boolean request(String key, Range range) {
    BitSet requested = blocks.computeIfAbsent(key, _ -> new BitSet());
    int from = (int) (range.start() / BLOCK_BYTES);
    int to = (int) (range.end() / BLOCK_BYTES);
    if (requested.nextClearBit(from) >= to) {
      return false;
    }
    requested.set(from, to);
    requests++;
    return true;
  }

  private long requestedBytes() {
    return blocks.values().stream().mapToLong(BitSet::cardinality).sum() * BLOCK_BYTES;
  }
}
