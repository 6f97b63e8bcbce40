package io.heliograph.kafkalog;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.jspecify.annotations.Nullable;

/**
 * Reads frames from its inbox, and fetches older records from Kafka itself. Confined to one thread,
 * except for {@link #wakeUp}.
 */
final class KafkaLogReader implements LogReader {

  /** Maximum time that a direct fetch runs without checking for a wake-up. */
  private static final Duration FETCH_SLICE = Duration.ofMillis(50);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /**
   * The state that all readers of a log share.
   *
   * @param knownEnd the Kafka offset after the last record that this server knows of
   */
  record Source(
      KafkaLogConfig config,
      OffsetMapping numbering,
      TopicTail tail,
      LongSupplier knownEnd,
      Faults faults) {}

  private final Source source;
  private final long base;
  private final Set<FrameKind> kinds;
  private final Inbox inbox;
  private final FrameDecoder decoder = new FrameDecoder();

  /** The reader's own cursor, open only while the reader lags behind its inbox. */
  private @Nullable TopicCursor directCursor;

  /** A log offset, not a Kafka offset. */
  private long nextOffset;

  /** Describes a record that this version cannot read. No later record is delivered. */
  private @Nullable Blocker unreadable;

  private TopicRecord.@Nullable Frame delivered;

  KafkaLogReader(Source source, long fromOffset, Set<FrameKind> kinds) {
    this.source = source;
    this.base = source.numbering().baseOffset();
    this.kinds = Set.copyOf(kinds);
    this.inbox = source.tail().subscribe(this.kinds);
    this.nextOffset = fromOffset;
  }

  @Override
  public LogEntry poll(Duration timeout) {
    Blocker fault = unreadable == null ? source.faults().broken() : unreadable;
    if (fault != null) {
      throw unavailable(new IOException(fault.message()));
    }
    if (nextOffset < base) {
      if (nextOffset < source.numbering().continuedOffset()) {
        return gap(base, LogEntry.GapReason.TRUNCATED, "in the log before " + source.config());
      }
      nextOffset = base;
    }
    try {
      return read(System.nanoTime() + timeout.toNanos());
    } catch (InterruptedException | InterruptException e) {
      Thread.currentThread().interrupt();
      return LogEntry.Nothing.NOTHING;
    } catch (KafkaException e) {
      closeDirectCursor();
      throw unavailable(e);
    }
  }

  private LogEntry read(long deadlineNanos) throws InterruptedException {
    long knownEnd = source.knownEnd().getAsLong();
    long from = nextOffset;
    while (true) {
      // Do not wait after skipping records up to the end: the caller should see the progress.
      long waitNanos =
          nextOffset > from && nextOffset - base >= knownEnd
              ? 0
              : deadlineNanos - System.nanoTime();
      switch (inbox.take(nextOffset - base, knownEnd, waitNanos)) {
        case Inbox.Found(Fetched record) -> {
          closeDirectCursor();
          return entryOf(record);
        }
        case Inbox.Nothing(long end) -> {
          closeDirectCursor();
          nextOffset = base + end;
          return LogEntry.Nothing.NOTHING;
        }
        case Inbox.Missed(long end) -> {
          LogEntry entry = fetch(end, deadlineNanos);
          if (entry != null) {
            return entry;
          }
        }
      }
    }
  }

  /** The next entry below the Kafka offset {@code end}; null if there is none. */
  private @Nullable LogEntry fetch(long end, long deadlineNanos) {
    TopicCursor cursor = directCursor;
    if (cursor == null) {
      cursor = new TopicCursor(source.config(), source.numbering().topicTag());
      directCursor = cursor;
    }
    while (nextOffset - base < end) {
      cursor.seek(nextOffset - base);
      Fetched next;
      try {
        next = cursor.next(FETCH_SLICE);
      } catch (OffsetOutOfRangeException e) {
        return lostToRetention(cursor, e);
      }
      if (next != null && next.offset() >= end) {
        nextOffset = base + end;
      } else if (next != null && next.record().isRelevantTo(kinds)) {
        return entryOf(next);
      } else {
        nextOffset = next == null ? nextOffset : base + next.offset() + 1;
        if (System.nanoTime() - deadlineNanos >= 0 || (next == null && inbox.takeWakeUp())) {
          return LogEntry.Nothing.NOTHING;
        }
      }
    }
    return null;
  }

  private LogEntry lostToRetention(TopicCursor cursor, OffsetOutOfRangeException cause) {
    long start = base + cursor.startOffset(TIMEOUT);
    if (start <= nextOffset) {
      // The topic ends before this offset. The tail thread decides whether that is permanent.
      throw cause;
    }
    return gap(start, LogEntry.GapReason.TRUNCATED, "past the retention of " + source.config());
  }

  private LogEntry entryOf(Fetched fetched) {
    nextOffset = base + fetched.offset();
    String description = "payload does not match its declared length";
    if (fetched.record() instanceof TopicRecord.Newer newer) {
      unreadable =
          new Blocker(
              "offset %d was written by a newer Heliograph version: %s"
                  .formatted(fetched.offset(), newer.description()),
              Remedy.UPGRADE_SERVER);
      throw unavailable(new IOException(unreadable.message()));
    } else if (fetched.record() instanceof TopicRecord.Corrupt corrupt) {
      description = corrupt.description();
    } else if (fetched.record() instanceof TopicRecord.Frame stored) {
      IngestFrame frame = decoder.decode(stored);
      if (frame != null) {
        delivered = stored;
        return LostHistory.entryOf(
            new LogPosition(0, nextOffset++), frame, source.config().topic());
      }
    }
    return gap(
        nextOffset + 1,
        LogEntry.GapReason.CORRUPT,
        "offset " + fetched.offset() + " of " + source.config() + ": " + description);
  }

  /** Creates a gap without times. The consumer derives them from the frames before and after it. */
  private LogEntry gap(long toOffset, LogEntry.GapReason reason, String where) {
    long from = nextOffset;
    nextOffset = toOffset;
    String detail = "frames " + from + " to " + (toOffset - 1) + ", " + where;
    return new LogEntry.Gap(0, from, toOffset, reason, detail, 0, Long.MAX_VALUE);
  }

  private StorageUnavailableException unavailable(Exception cause) {
    return new StorageUnavailableException("cannot read " + source.config(), cause);
  }

  @Override
  public @Nullable ByteBuffer compressedPayload() {
    if (delivered == null || !delivered.isCompressed()) {
      return null;
    }
    IngestFrame stored = delivered.stored();
    return ByteBuffer.wrap(stored.payload(), stored.payloadOffset(), stored.payloadLength());
  }

  @Override
  public void wakeUp() {
    inbox.wakeUp();
  }

  @Override
  public long nextOffset() {
    return nextOffset;
  }

  private void closeDirectCursor() {
    if (directCursor != null) {
      directCursor.close();
      directCursor = null;
    }
  }

  @Override
  public void close() {
    source.tail().unsubscribe(inbox);
    closeDirectCursor();
    decoder.close();
  }
}
