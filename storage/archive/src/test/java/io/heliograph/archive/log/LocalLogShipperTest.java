package io.heliograph.archive.log;

import static io.heliograph.archive.log.Shipping.PREFIX;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.excerpt.Bookmark;
import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalLogShipperTest {

  @TempDir Path directory;
  private Shipping shipping;

  @BeforeEach
  void open() throws IOException {
    shipping = new Shipping(directory);
  }

  @AfterEach
  void close() {
    shipping.close();
  }

  @Test
  void ship_framesThatWait_goInBoundedObjectsWhoseKeysDescribeThem() throws IOException {
    shipping.append(60);
    assertThat(shipping.shipper.oldestWaitingUnixNanos()).hasValue(shipping.received(0));
    long waitingBytes = shipping.shipper.waitingBytes();

    shipping.shipper.ship();

    ShippedObjects objects = shipping.objects();
    assertThat(objects.all().stream().mapToLong(ShippedObject::sizeBytes).sum())
        .isEqualTo(waitingBytes + 128L * objects.count());
    assertThat(objects.all())
        .allMatch(each ->
            each.sizeBytes() <= Shipping.OBJECT_BYTES || each.toOffset() == each.fromOffset() + 1);
    assertThat(objects.endOffset()).isEqualTo(60).isEqualTo(shipping.shipper.shippedOffset());
    assertThat(objects.all().getFirst().earliestUnixNanos()).isEqualTo(shipping.received(0));
    assertThat(objects.latestUnixNanos()).hasValue(shipping.received(59));
    assertThat(shipping.shipper.oldestWaitingUnixNanos()).isEmpty();
    assertThat(shipping.shipper.waitingBytes()).isZero();
    assertThat(shipping.verify()).isEqualTo(new Shipping.Verdict(60, List.of()));
    shipping.append(2);
    assertThat(shipping.shipper.oldestWaitingUnixNanos()).hasValue(shipping.received(60));
  }

  @Test
  void ship_onlyTimeFrames_waitAMinute() throws IOException {
    shipping.append(1);
    shipping.shipper.ship();
    long calls = shipping.store.calls();
    shipping.append(TimeFrames.frame(Instant.EPOCH));
    shipping.clock.advance(Duration.ofSeconds(59));
    shipping.shipper.ship();
    assertThat(shipping.store.calls()).isEqualTo(calls);

    shipping.clock.advance(Duration.ofSeconds(1));
    shipping.shipper.ship();
    assertThat(shipping.objects().count()).isEqualTo(2);
    shipping.append(TimeFrames.frame(Instant.EPOCH));
    shipping.append(1);
    shipping.shipper.ship();
    assertThat(shipping.objects().count()).isEqualTo(3);
  }

  @Test
  void ship_afterTheLogWasClosed_leavesNothingForTheNextStart() throws IOException {
    shipping.append(30);
    shipping.log.close();
    shipping.shipper.ship();
    for (String key : shipping.objects().keysBelow(Long.MAX_VALUE)) {
      shipping.bucket.delete(key);
    }
    shipping.restart();
    int objects = shipping.objects().count();

    shipping.shipper.ship();

    assertThat(shipping.objects().count()).isEqualTo(objects);
    assertThat(shipping.shipper.shippedOffset()).isEqualTo(30);
  }

  @Test
  void ship_oneOfParallelUploadsFails_countsOnlyThoseBeforeIt() throws IOException {
    shipping.append(10);
    shipping.store.follow(
        (_, _, key) -> key.startsWith(PREFIX + "0".repeat(19)) ? Fate.FAIL : Fate.PASS);

    assertThatThrownBy(shipping.shipper::ship).isInstanceOf(IOException.class);

    assertThat(shipping.objects().endOffset()).isEqualTo(10);
    assertThat(shipping.shipper.shippedOffset()).isZero();
  }

  @Test
  void log_storeIsUnavailable_keepsHalfItsBudgetAndThenTruncates() throws IOException {
    long budgetBytes = 16 * Shipping.SEGMENT_BYTES;
    try (Shipping small = new Shipping(directory.resolve("small"), budgetBytes)) {
      small.append(5);
      small.shipper.ship();
      small.store.setUnavailable(true);
      long bytes = fillUntilDropped(small);
      assertThat(bytes).isBetween(budgetBytes / 2, budgetBytes / 2 + 2 * Shipping.SEGMENT_BYTES);
      long start = small.log.startOffset(0);
      assertThatThrownBy(small.shipper::ship).isInstanceOf(IOException.class);

      small.store.setUnavailable(false);
      small.shipper.ship();
      assertGap(small, 5, start);
      small.restart();
      small.shipper.ship();
      assertThat(small.shipper.wholeFromOffset()).isEqualTo(start);
    }
  }

  /** Returns what the log took just before. */
  private static long fillUntilDropped(Shipping shipping) {
    long bytes = 0;
    while (shipping.log.startOffset(0) == 0) {
      shipping.append(1);
      bytes = shipping.log.statistics().bytes();
      shipping.truncate();
    }
    return bytes;
  }

  private static void assertGap(Shipping shipping, long from, long to) throws IOException {
    assertThat(shipping.shipper.wholeFromOffset()).isEqualTo(to);
    LogContents contents = shipping.shipped();
    assertThat(contents.gaps())
        .extracting(
            LogEntry.Gap::fromOffset,
            LogEntry.Gap::toOffset,
            LogEntry.Gap::afterUnixNanos,
            LogEntry.Gap::beforeUnixNanos)
        .containsExactly(tuple(from, to, shipping.received(from - 1), shipping.received(to)));
    NavigableMap<Long, Long> expected = new TreeMap<>(shipping.acknowledged);
    expected.subMap(from, to).clear();
    assertThat(contents.ids()).isEqualTo(expected);
    assertThat(shipping.shipper.wholeFromOffset()).isEqualTo(to);
  }

  @Test
  void log_diskNearlyFull_truncatesBeforeRejectingAppends() {
    shipping.disk.limitCapacity(8 * Shipping.SEGMENT_BYTES);

    assertThat(fillUntilDropped(shipping)).isGreaterThan(5 * Shipping.SEGMENT_BYTES);
  }

  @Test
  void log_consumersNeedMostOfTheBudget_truncatesBeforeRejectingAppends() throws IOException {
    try (Shipping small = new Shipping(directory.resolve("small"), 16 * Shipping.SEGMENT_BYTES)) {
      while (small.log.startOffset(0) == 0) {
        small.append(1);
        small.log.truncateBefore(0, Math.min(100, small.log.endOffset(0)));
      }
      assertThat(small.log.endOffset(0)).isGreaterThan(300);
    }
  }

  @Test
  void ship_segmentIsDroppedDuringItsUpload_storesNoOtherBytes() throws IOException {
    shipping.append(5);
    Excerpt excerpt = (Excerpt) shipping.log.excerpts().cut(Bookmark.at(0), Long.MAX_VALUE);
    try (InputStream bytes = excerpt.open(0, excerpt.sizeBytes())) {
      shipping.log.keepFrom(() -> Long.MAX_VALUE);
      fillUntilDropped(shipping);

      assertThatThrownBy(bytes::readAllBytes).hasMessageContaining("was deleted");
    }
  }

  @Test
  void ship_corruptFrame_isAGap() throws IOException {
    shipping.append(2);
    long end = shipping.log.statistics().bytes();
    shipping.append(3);
    shipping.disk.flipBit(shipping.disk.path("/log/0000000000000001.segment"), 8 * (end - 1));

    shipping.shipper.ship();

    assertGap(shipping, 1, 2);
  }

  @Test
  void ship_longFrames_areCheckedToo() throws IOException {
    shipping.append(1);
    for (long id = 2; id <= 4; id += 2) {
      shipping.acknowledged.put(shipping.append(TestFrames.frame(id, 1_100_000)), id);
    }
    shipping.disk.flipBit(shipping.disk.path("/log/0000000000000002.segment"), 8_000_000);

    shipping.shipper.ship();

    assertGap(shipping, 1, 2);
  }

  @Test
  void ship_newLog_beginsWithAGapAndIsKeptApart() throws IOException {
    shipping.append(5);
    shipping.shipper.ship();
    shipping.restart("/new", 2);
    shipping.acknowledged.clear();
    shipping.append(5);

    shipping.shipper.ship();

    assertThat(shipping.shipper.wholeFromOffset())
        .isEqualTo(shipping.log.startOffset(0))
        .isPositive();
    assertThat(shipping.shipped(3).ids()).isEqualTo(shipping.acknowledged);
    assertThat(shipping.verify()).isEqualTo(new Shipping.Verdict(10, List.of()));
  }

  @Test
  void ship_storeIsAheadOfTheLog_fails() throws IOException {
    shipping.append(2);
    // Both draw the same incarnation.
    try (Shipping ahead = new Shipping(directory.resolve("ahead"))) {
      ahead.append(5);
      ahead.shipper.ship();
      LocalLogShipper shipper = new LocalLogShipper(ahead.bucket, PREFIX, shipping.log, () -> 0);

      assertThatThrownBy(shipper::ship)
          .hasMessageStartingWith(
              "the object store is ahead of the local ingest log, at offset 5 (expected: at most 2");
    }
  }

  @Test
  void shipAll_doesNotDeferTimeFrames() throws IOException {
    shipping.append(1);
    shipping.shipper.ship();
    shipping.append(TimeFrames.frame(Instant.EPOCH));

    assertThat(shipping.shipper.shipAll()).isTrue();
    assertThat(shipping.objects().endOffset()).isEqualTo(2);
  }

  @Test
  void ship_storeWasAheadOfTheLog_requestsASnapshotAfterThoseOffsets() throws IOException {
    try (Shipping ahead = new Shipping(directory.resolve("ahead"))) {
      ahead.append(5);
      ahead.shipper.ship();
      LocalLogShipper shipper = new LocalLogShipper(ahead.bucket, PREFIX, shipping.log, () -> 0);
      assertThatThrownBy(shipper::ship).isInstanceOf(IOException.class);
      shipping.append(7);

      shipper.ship();

      assertThat(shipper.wholeFromOffset()).isEqualTo(5);
      assertThat(shipper.shippedOffset()).isEqualTo(7);
    }
  }
}
