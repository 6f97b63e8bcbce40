package io.heliograph.ingestlog.file.excerpt;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Splits any log into excerpts by copying its frames into memory, for a log that has no local
 * segments. Confined to one thread.
 */
public final class CopiedExcerpts implements AutoCloseable {

  private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);

  /** A cut ends after this many polls without progress, so that it keeps what it has read. */
  private static final int IDLE_POLLS_MAX = 30;

  private final IngestLog log;

  /** Markers must not be guessable, or a payload could imitate a frame. */
  private final RandomGenerator markers = new SecureRandom();

  private @Nullable LogReader reader;

  /** The end of the last cut, from which the reader can continue. */
  private long cutOffset;

  /** An entry that was read, but belongs to the next cut. */
  private @Nullable LogEntry pending;

  public CopiedExcerpts(IngestLog log) {
    this.log = log;
  }

  /**
   * Returns the next excerpt, or reports that frames are lost or that none is available.
   *
   * @param bytesMax maximum size of an excerpt, unless its only frame is larger
   * @throws io.heliograph.base.file.StorageUnavailableException if the log cannot be read
   */
  public Cut cut(Bookmark from, long bytesMax) {
    if (reader == null || cutOffset != from.offset()) {
      close();
      reader = log.openReader(0, from.offset());
    }
    // After an exception, the frames that were read must be read again.
    cutOffset = -1;
    Cut cut = cut(reader, from, bytesMax);
    cutOffset = cut.end().offset();
    return cut;
  }

  private Cut cut(LogReader source, Bookmark from, long bytesMax) {
    long endOffset = log.endOffset(0);
    ExcerptBuilder excerpt =
        new ExcerptBuilder(log.incarnation(), markers.nextLong(), from.offset(), bytesMax);
    LogEntry entry = pending == null ? next(source, endOffset) : pending;
    while (entry instanceof LogEntry.Delivered(LogPosition position, IngestFrame frame)
        && excerpt.add(position.offset(), frame, source.compressedPayload())) {
      entry = next(source, endOffset);
    }
    if (!excerpt.isEmpty()) {
      pending = entry instanceof LogEntry.Nothing ? null : entry;
      return excerpt.build();
    }
    pending = null;
    return entry instanceof LogEntry.Gap gap
        ? new Cut.Lost(Bookmark.at(gap.toOffset()))
        : new Cut.Nothing(from);
  }

  private static LogEntry next(LogReader source, long endOffset) {
    int idlePolls = 0;
    while (source.nextOffset() < endOffset && idlePolls < IDLE_POLLS_MAX) {
      long before = source.nextOffset();
      LogEntry entry = source.poll(POLL_TIMEOUT);
      if (!(entry instanceof LogEntry.Nothing)) {
        return entry;
      }
      idlePolls = source.nextOffset() > before ? 0 : idlePolls + 1;
    }
    return LogEntry.Nothing.NOTHING;
  }

  /**
   * Whether the last cut ended at an offset, and only offsets without a frame follow until another.
   */
  public boolean isEmptyBetween(long fromOffset, long toOffset) {
    return reader != null
        && pending == null
        && cutOffset == fromOffset
        && reader.nextOffset() >= toOffset;
  }

  /** Releases the reader and the frames that it buffers. The next cut opens another. */
  @Override
  public void close() {
    if (reader != null) {
      reader.close();
      reader = null;
      pending = null;
    }
  }
}
