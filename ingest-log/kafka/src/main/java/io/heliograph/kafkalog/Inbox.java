package io.heliograph.kafkalog;

import io.heliograph.ingestlog.FrameKind;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Buffers the newest records for one reader. The tail thread fills it and never blocks: when the
 * inbox is full, the oldest records are dropped and the reader fetches them itself. Offsets are
 * Kafka offsets. Thread-safe.
 */
final class Inbox {

  private final Set<FrameKind> kinds;
  private final long bytesMax;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** All records for the reader from {@code startOffset} to {@code endOffset} (exclusive). */
  private final ArrayDeque<Fetched> records = new ArrayDeque<>();

  private long bytes;
  private long startOffset;
  private long endOffset;

  /** The reader stops waiting when the end offset reaches this, even without a record for it. */
  private long awaitedOffset = Long.MAX_VALUE;

  private boolean isWokenUp;

  /** The entry at an offset. */
  sealed interface Next {}

  /** The next record for the reader. */
  record Found(Fetched record) implements Next {}

  /** There is no record for the reader below {@code endOffset}. */
  record Nothing(long endOffset) implements Next {}

  /** The inbox does not have the records below {@code endOffset}. */
  record Missed(long endOffset) implements Next {}

  Inbox(Set<FrameKind> kinds, long bytesMax, long endOffset) {
    this.kinds = kinds;
    this.bytesMax = bytesMax;
    this.startOffset = endOffset;
    this.endOffset = endOffset;
  }

  /** Advances past the topic's next record, and buffers it if the reader needs it. */
  void add(Fetched record) {
    boolean isRelevant = record.record().isRelevantTo(kinds);
    lock.lock();
    try {
      endOffset = record.offset() + 1;
      if (isRelevant) {
        records.addLast(record);
        bytes += record.sizeBytes();
        while (bytes > bytesMax) {
          startOffset = removeFirst().offset() + 1;
        }
      }
      if (record.record() instanceof TopicRecord.Mark) {
        // A strong read waits until every reader has passed the mark.
        awaitedOffset = Math.min(awaitedOffset, endOffset);
      }
      if (isRelevant || endOffset >= awaitedOffset) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Clears the inbox, because the tail thread has skipped ahead to {@code offset}. */
  void skipTo(long offset) {
    lock.lock();
    try {
      records.clear();
      bytes = 0;
      startOffset = offset;
      endOffset = offset;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Removes and returns the first entry at or after {@code offset}.
   *
   * @param knownEnd the topic's known end offset; waiting stops when it is reached
   */
  Next take(long offset, long knownEnd, long timeoutNanos) throws InterruptedException {
    lock.lock();
    try {
      awaitedOffset = knownEnd > offset ? knownEnd : Long.MAX_VALUE;
      for (long remainingNanos = timeoutNanos;
          offset >= startOffset;
          remainingNanos = changed.awaitNanos(remainingNanos)) {
        while (!records.isEmpty()) {
          Fetched first = removeFirst();
          if (first.offset() >= offset) {
            return new Found(first);
          }
        }
        if (endOffset >= awaitedOffset || remainingNanos <= 0 || takeWakeUp()) {
          return new Nothing(Math.max(offset, endOffset));
        }
      }
      return new Missed(startOffset);
    } finally {
      lock.unlock();
    }
  }

  private Fetched removeFirst() {
    Fetched first = records.removeFirst();
    bytes -= first.sizeBytes();
    return first;
  }

  /** Ends the wait in progress, or else the next one. */
  void wakeUp() {
    lock.lock();
    try {
      isWokenUp = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Whether {@link #wakeUp} was called since the last call of this method. */
  boolean takeWakeUp() {
    lock.lock();
    try {
      boolean wasWokenUp = isWokenUp;
      isWokenUp = false;
      return wasWokenUp;
    } finally {
      lock.unlock();
    }
  }
}
