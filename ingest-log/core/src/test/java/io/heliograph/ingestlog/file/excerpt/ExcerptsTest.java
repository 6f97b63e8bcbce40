package io.heliograph.ingestlog.file.excerpt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.TestLogs;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log has eight frames per segment. A frame's number is its offset. */
class ExcerptsTest {

  private static final long ANY_SIZE = Long.MAX_VALUE;

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path directory = fs.path("/log");
  private FileIngestLog log = TestLogs.open(directory);

  @AfterEach
  void close() {
    log.close();
  }

  private Cut cut(Bookmark from) {
    return log.excerpts().cut(from, ANY_SIZE);
  }

  private List<String> cutsFrom(long offset, long bytesMax) {
    return TestExcerpts.cutAll(log, offset, from -> log.excerpts().cut(from, bytesMax));
  }

  private Path segment(int index) {
    return TestLogs.segments(directory).get(index);
  }

  @Test
  void everyFrame_isInOneExcerpt_whichEndsWithItsSegment() {
    TestLogs.fill(log, 18);

    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..7", "8..15", "16..17");
    assertThat(cutsFrom(7, ANY_SIZE)).containsExactly("7..7", "8..15", "16..17");
    assertThat(cutsFrom(16, ANY_SIZE)).containsExactly("16..17");
  }

  @Test
  void excerpt_staysWithinItsSize_unlessItsOnlyFrameIsLarger() {
    TestLogs.fill(log, 4);
    long threeFrames = ExcerptLayout.FRAMES_START + 3 * TestLogs.FRAME_BYTES;

    assertThat(cutsFrom(0, threeFrames)).containsExactly("0..2", "3..3");
    assertThat(cutsFrom(0, threeFrames - 1)).containsExactly("0..1", "2..3");
    assertThat(cutsFrom(2, 1)).containsExactly("2..2", "3..3");
  }

  @Test
  void cut_atTheEnd_readsNothing_andContinuesAfterTheNextAppend() {
    TestLogs.fill(log, 3);
    Bookmark end = cut(Bookmark.at(0)).end();
    fs.failWhen(operation -> operation.kind() == Kind.READ, DiskFault.IO_ERROR);

    Cut nothing = cut(end);
    assertThat(nothing).isInstanceOf(Cut.Nothing.class);
    assertThatThrownBy(() -> cut(Bookmark.at(0))).isInstanceOf(StorageUnavailableException.class);

    fs.clearFaults();
    TestLogs.fill(log, 2);
    assertThat(TestExcerpts.describe(log, cut(nothing.end()))).isEqualTo("3..4");
  }

  @Test
  void corruptFrames_areReportedAsLost_andNeverCopied() {
    TestLogs.fill(log, 20);
    TestLogs.corruptPayload(fs, segment(0), 0);
    TestLogs.corruptHeader(fs, segment(0), 3);
    TestLogs.corruptPayload(fs, segment(0), 4);
    TestLogs.corruptPayload(fs, segment(1), 7);
    TestLogs.corruptHeader(fs, segment(2), 3);

    assertThat(cutsFrom(0, ANY_SIZE))
        .containsExactly(
            "lost below 1",
            "1..2",
            "lost below 5",
            "5..7",
            "8..14",
            "lost below 16",
            "16..18",
            "lost below 20");
  }

  @Test
  void corruption_beforeTheBookmark_losesNothing() {
    TestLogs.fill(log, 7);
    TestLogs.corruptHeader(fs, segment(0), 1);
    TestLogs.corruptHeader(fs, segment(0), 6);

    assertThat(cutsFrom(2, ANY_SIZE)).containsExactly("2..5", "lost below 7");
    assertThat(cutsFrom(4, ANY_SIZE)).containsExactly("4..5", "lost below 7");
    Cut nothing = cut(Bookmark.at(7));
    assertThat(nothing).isInstanceOf(Cut.Nothing.class);
    TestLogs.fill(log, 1);
    assertThat(TestExcerpts.describe(log, cut(nothing.end()))).isEqualTo("7..7");
  }

  @Test
  void checksum_ofAPayloadThatIsTooLargeToLoad_isCheckedToo() {
    log.append(TestFrames.frame(0, (1 << 20) + 3)).join();
    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..0");

    TestLogs.corruptPayload(fs, segment(0), 1_000);
    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("lost below 1");
  }

  @Test
  void deletedAndMissingSegments_areReportedAsLost() throws IOException {
    TestLogs.fill(log, 26);
    log.truncateBefore(0, 8);
    log.close();
    Files.delete(segment(1));
    log = TestLogs.open(directory, 2);

    assertThat(cutsFrom(3, ANY_SIZE))
        .containsExactly("lost below 8", "8..15", "lost below 24", "24..25");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void segment_deletedDuringTheCut_isReportedAsLost(boolean failsToRead) {
    TestLogs.fill(log, 9);
    fs.failWhen(operation -> failsToRead && operation.kind() == Kind.READ, DiskFault.IO_ERROR);
    fs.observe(operation -> {
      if (operation.kind() == Kind.READ) {
        log.truncateBefore(0, 8);
      }
    });

    assertThat(TestExcerpts.describe(log, cut(Bookmark.at(0)))).isEqualTo("lost below 8");
  }

  @Test
  void offsets_thatWereNeverAssigned_areNotLost() {
    TestLogs.fill(log, 3);
    FaultFileSystem killed = fs.processKill();
    log.close();
    try (FileIngestLog raised = TestLogs.openAbove(50, killed.path("/log"))) {
      TestLogs.fill(raised, 2);
    }
    TestLogs.openAbove(70, killed.path("/log")).close();
    log = TestLogs.open(killed.path("/log"), 3);
    TestLogs.fill(log, 1);

    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..1", "2..2", "50..51", "70..70");
  }

  @Test
  void upload_failsIfItsSegmentIsDeleted_becauseTheFileMayBeReused() throws IOException {
    TestLogs.fill(log, 9);
    Excerpt excerpt = (Excerpt) cut(Bookmark.at(0));

    try (InputStream bytes = excerpt.open(0, excerpt.sizeBytes())) {
      log.truncateBefore(0, 8);

      assertThatIOException().isThrownBy(bytes::readAllBytes).withMessageContaining("was deleted");
    }
  }

  @Test
  void upload_failsIfItsSegmentIsTruncated() throws IOException {
    TestLogs.fill(log, 2);
    Excerpt excerpt = (Excerpt) cut(Bookmark.at(0));
    TestLogs.truncate(segment(0), TestLogs.positionOf(1));

    assertThatIOException()
        .isThrownBy(() -> TestExcerpts.bytesOf(excerpt))
        .withMessageContaining("truncated at byte 9216");
  }

  @Test
  void excerpt_isTheSameByteByByte_andHasNoBytesBeyondItsSize() throws IOException {
    TestLogs.fill(log, 2);
    Excerpt excerpt = (Excerpt) log.excerpts().cut(Bookmark.at(0), 1);

    try (InputStream bytes = excerpt.open(0, excerpt.sizeBytes())) {
      for (byte expected : TestExcerpts.bytesOf(excerpt)) {
        assertThat(bytes.read()).isEqualTo(expected & 0xFF);
      }
      assertThat(bytes.read()).isEqualTo(-1);
    }
    assertThatThrownBy(() -> excerpt.open(1, excerpt.sizeBytes()))
        .isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void excerpt_hasTheRangeOfItsReceiveTimes_andSaysIfItHasOnlyTimeFrames() {
    log.append(TimeFrames.frame(Instant.EPOCH.plusNanos(5_000))).join();
    assertThat(((Excerpt) cut(Bookmark.at(0))).isOnlyTime()).isTrue();

    TestLogs.fill(log, 1);
    log.append(TimeFrames.frame(Instant.EPOCH.plusNanos(3_000))).join();
    Excerpt mixed = (Excerpt) cut(Bookmark.at(0));
    assertThat(mixed.isOnlyTime()).isFalse();
    assertThat(mixed.earliestUnixNanos()).isEqualTo(1_001);
    assertThat(mixed.latestUnixNanos()).isEqualTo(5_000);
  }

  @Test
  void backlog_hasTheSizeAndAgeOfTheFramesAfterTheBookmark() {
    TestLogs.fill(log, 10);
    Excerpts excerpts = log.excerpts();
    Bookmark second = excerpts.cut(Bookmark.at(0), 1).end();

    assertThat(excerpts.bytesFrom(second)).isEqualTo(9 * TestLogs.FRAME_BYTES);
    assertThat(excerpts.bytesFrom(Bookmark.at(9)))
        .as("its whole segment")
        .isEqualTo(2 * TestLogs.FRAME_BYTES);
    assertThat(excerpts.bytesFrom(Bookmark.at(10))).isZero();
    assertThat(excerpts.receivedUnixNanos(second)).hasValue(1_001);
    assertThat(excerpts.receivedUnixNanos(Bookmark.at(9))).hasValue(1_009);
    assertThat(excerpts.receivedUnixNanos(Bookmark.at(10))).isEmpty();
    fs.failWhen(operation -> operation.kind() == Kind.READ, DiskFault.IO_ERROR);
    assertThat(excerpts.receivedUnixNanos(second)).isEmpty();
  }
}
