package io.heliograph.kafkalog;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.FrameKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tail thread: reads each new record once, dispatches it to the inboxes of all readers, and
 * maintains the bookmark. Offsets are Kafka offsets. Thread-safe.
 */
final class TopicTail implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(TopicTail.class);

  /**
   * Half a second of records at peak throughput. A store that pauses longer fetches them itself.
   */
  static final long INBOX_BYTES = 16 << 20;

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);
  private static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(10);

  private final TopicCursor cursor;
  private final Path bookmarkFile;
  private final Faults faults;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofPlatform().name("kafka-tail").unstarted(this::run);

  /** Guarded by itself, as are changes of {@link #endOffset}. */
  private final List<Inbox> inboxes = new ArrayList<>();

  private volatile long endOffset;
  private volatile @Nullable String failure;
  private TopicBookmark bookmark;
  private long bookmarkNanos = System.nanoTime();
  private Fetched last;
  private long foreignRecords;

  /**
   * @param cursor the cursor, which this object now owns
   */
  TopicTail(TopicCursor cursor, TopicJoin.Joined joined, Path bookmarkFile, Faults faults) {
    this.cursor = cursor;
    this.bookmarkFile = bookmarkFile;
    this.faults = faults;
    this.bookmark = joined.bookmark();
    this.last = joined.mark();
    this.endOffset = last.offset() + 1;
  }

  void start() {
    cursor.seekAfter(last);
    thread.start();
  }

  /** Creates an inbox that receives all records from now on. */
  Inbox subscribe(Set<FrameKind> kinds) {
    synchronized (inboxes) {
      Inbox inbox = new Inbox(kinds, INBOX_BYTES, endOffset);
      inboxes.add(inbox);
      return inbox;
    }
  }

  void unsubscribe(Inbox inbox) {
    synchronized (inboxes) {
      inboxes.remove(inbox);
    }
  }

  /** The offset after the last dispatched record. */
  long endOffset() {
    return endOffset;
  }

  /** Why the last read failed; empty if it succeeded. */
  Optional<String> failure() {
    return Optional.ofNullable(failure);
  }

  private void run() {
    while (closing.getCount() > 0 && faults.broken() == null) {
      try {
        step();
        failure = null;
      } catch (WakeupException e) {
        // The tail is being closed.
      } catch (RuntimeException e) {
        // The thread's outermost loop: a record that was not dispatched is read again.
        if (failure == null) {
          LOG.warn("cannot read the Kafka topic; retrying", e);
        }
        failure = "cannot be read: " + Throwables.getRootCause(e).getMessage();
        var _ = Uninterruptibles.awaitUninterruptibly(closing, PAUSE_AFTER_FAILURE);
      }
    }
  }

  private void step() {
    cursor.seek(endOffset);
    try {
      Fetched next = cursor.next(TIMEOUT);
      if (next != null && faults.broken() == null) {
        beforeDispatch(next);
        dispatch(next);
      }
    } catch (LogTruncationException e) {
      faults.markBroken(Faults.lostRecords(endOffset - 1));
    } catch (OffsetOutOfRangeException e) {
      skipToStartOffset();
    }
  }

  /** Makes a new leader's epoch durable before a consumer can commit one of its records. */
  private void beforeDispatch(Fetched next) {
    if (next.leaderEpoch() != bookmark.leaderEpoch()
        || System.nanoTime() - bookmarkNanos > BOOKMARK_INTERVAL.toNanos()) {
      writeBookmark(next);
    }
    if (next.record() instanceof TopicRecord.Foreign && Long.bitCount(++foreignRecords) == 1) {
      LOG.atWarn()
          .addKeyValue("offset", next.offset())
          .addKeyValue("count", foreignRecords)
          .log("skipping a Kafka record that does not belong to this ingest log");
    }
  }

  private void writeBookmark(Fetched record) {
    TopicBookmark moved = bookmark.at(record);
    moved.write(bookmarkFile);
    bookmark = moved;
    bookmarkNanos = System.nanoTime();
  }

  private void dispatch(Fetched next) {
    synchronized (inboxes) {
      endOffset = next.offset() + 1;
      for (Inbox inbox : inboxes) {
        inbox.add(next);
      }
    }
    last = next;
  }

  /** Skips records that retention has deleted. Readers detect the gap themselves and report it. */
  private void skipToStartOffset() {
    long start = cursor.startOffset(TIMEOUT);
    if (start > endOffset) {
      synchronized (inboxes) {
        endOffset = start;
        inboxes.forEach(inbox -> inbox.skipTo(start));
      }
    } else {
      faults.markBroken(Faults.lostRecords(endOffset - 1));
    }
  }

  @Override
  public void close() {
    closing.countDown();
    cursor.wakeUp();
    Uninterruptibles.joinUninterruptibly(thread);
    cursor.close();
    try {
      writeBookmark(last);
    } catch (StorageUnavailableException e) {
      LOG.warn("cannot write the Kafka bookmark file at shutdown; keeping the previous one", e);
    }
  }
}
