package io.heliograph.ingestlog.file.excerpt;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.TestLogs;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Copies a log that behaves like a Kafka topic: it skips offsets, and polls return nothing. */
class CopiedExcerptsTest {

  private static final long ANY_SIZE = Long.MAX_VALUE;

  private final FileIngestLog identity = TestLogs.open(FaultFileSystem.create().path("/log"));

  /** The log's entries by offset. A poll passes one offset without an entry. */
  private final Map<Long, LogEntry> entries = new HashMap<>();

  private final Map<Long, ByteBuffer> compressed = new HashMap<>();
  private long endOffset;
  private long stalledOffset = -1;
  private int stalledPolls;
  private long failingOffset = -1;
  private int openedReaders;
  private int closedReaders;

  private final CopiedExcerpts excerpts =
      new CopiedExcerpts(
          new ForwardingLog(identity) {
            @Override
            public long endOffset(int partition) {
              return endOffset;
            }

            @Override
            public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
              openedReaders++;
              return new EntryReader(fromOffset);
            }
          });

  private final class EntryReader implements LogReader {
    private long next;

    EntryReader(long fromOffset) {
      next = fromOffset;
    }

    @Override
    public LogEntry poll(Duration timeout) {
      assertThat(next).as("a poll at the end would wait").isLessThan(endOffset);
      if (next == failingOffset) {
        throw new StorageUnavailableException("cannot read", new IOException());
      }
      if (next == stalledOffset && stalledPolls-- > 0) {
        return LogEntry.Nothing.NOTHING;
      }
      LogEntry entry = entries.getOrDefault(next, LogEntry.Nothing.NOTHING);
      next = entry instanceof Gap gap ? gap.toOffset() : next + 1;
      return entry;
    }

    @Override
    public @Nullable ByteBuffer compressedPayload() {
      return compressed.get(next - 1);
    }

    @Override
    public void wakeUp() {}

    @Override
    public long nextOffset() {
      return next;
    }

    @Override
    public void close() {
      closedReaders++;
    }
  }

  @AfterEach
  void close() {
    excerpts.close();
    identity.close();
    assertThat(closedReaders).isEqualTo(openedReaders);
  }

  private void append(long... offsets) {
    for (long offset : offsets) {
      entries.put(offset, new Delivered(new LogPosition(0, offset), TestFrames.frame(offset, 936)));
      endOffset = offset + 1;
    }
  }

  private List<String> cutsFrom(long offset, long bytesMax) {
    return TestExcerpts.cutAll(identity, offset, from -> excerpts.cut(from, bytesMax));
  }

  @Test
  void everyFrame_isInOneExcerpt_withPlaceholdersForOffsetsWithoutAFrame() {
    append(2, 3, 50, 51);

    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("2..51");
    assertThat(cutsFrom(3, ANY_SIZE)).containsExactly("3..51");
  }

  @Test
  void frame_thatExceedsTheSize_beginsTheNextExcerpt_withoutAnotherReader() {
    append(10, 11, 12, 30, 31);

    assertThat(cutsFrom(10, 2_500)).containsExactly("10..11", "12..12", "30..31");
    assertThat(openedReaders).isOne();
    assertThat(cutsFrom(30, 1)).containsExactly("30..30", "31..31");
    assertThat(cutsFrom(30, 2_100)).containsExactly("30..30", "31..31");
    for (long bytesMax = 1_200; bytesMax < 6_500; bytesMax += 50) {
      assertThat(((Excerpt) excerpts.cut(Bookmark.at(10), bytesMax)).sizeBytes())
          .isLessThanOrEqualTo(bytesMax);
    }
  }

  @Test
  void gap_endsTheExcerpt_andIsReportedAsLost() {
    append(0, 1, 5);
    entries.put(2L, new Gap(0, 2, 5, GapReason.CORRUPT, "", 0, 0));

    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..1", "lost below 5", "5..5");
  }

  @Test
  void frames_ofACutThatFailed_areReadAgain() {
    append(0, 1, 2);
    failingOffset = 2;
    assertThatThrownBy(() -> cutsFrom(0, ANY_SIZE)).isInstanceOf(StorageUnavailableException.class);

    failingOffset = -1;
    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..2");
  }

  @Test
  void cut_waitsForASlowLog_butKeepsWhatItHasReadIfTheLogStalls() {
    append(0, 1, 2);
    stalledOffset = 2;

    stalledPolls = 29;
    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..2");
    stalledPolls = 30;
    assertThat(cutsFrom(0, ANY_SIZE)).containsExactly("0..1", "2..2");
  }

  @Test
  void compressedPayload_isCopiedAsItIs() {
    append(0, 1);
    IngestFrame large = TestFrames.frame(1, 50_000);
    entries.put(1L, new Delivered(new LogPosition(0, 1), large));
    try (PayloadCompressor compressor = new PayloadCompressor()) {
      byte[] record = Bytes.concat(new byte[5], requireNonNull(compressor.compress(large)));
      compressed.put(1L, ByteBuffer.wrap(record, 5, record.length - 5));
    }

    Excerpt excerpt = (Excerpt) excerpts.cut(Bookmark.at(0), 2_000);

    assertThat(TestExcerpts.describe(identity, excerpt)).isEqualTo("0..1");
    assertThat(excerpt.earliestUnixNanos()).isEqualTo(1_000);
    assertThat(excerpt.latestUnixNanos()).isEqualTo(1_001);
  }

  @Test
  void offsets_areKnownToBeEmpty_onlyAfterTheyWereRead() {
    append(0, 1);
    endOffset = 5;
    assertThat(excerpts.isEmptyBetween(0, 0)).isFalse();

    Cut first = excerpts.cut(Bookmark.at(0), 1);
    assertThat(excerpts.isEmptyBetween(1, 2)).as("a frame is pending").isFalse();

    excerpts.cut(first.end(), 1);
    assertThat(excerpts.isEmptyBetween(2, 5)).isTrue();
    assertThat(excerpts.isEmptyBetween(1, 5)).isFalse();
    assertThat(excerpts.isEmptyBetween(2, 6)).isFalse();
  }
}
