package io.heliograph.kafkalog;

import io.heliograph.ingestlog.FrameKind;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The newest records that concern one reader. The tail fills it and never waits: when it is full,
 * the oldest go, and the reader fetches them for itself. Offsets are Kafka's. Thread-safe.
 */
final class Inbox {

  private final Set<FrameKind> kinds;
  private final long bytesMax;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** All that concern the reader from {@code startOffset} to before {@code endOffset}. */
  private final ArrayDeque<Fetched> records = new ArrayDeque<>();

  private long bytes;
  private long startOffset;
  private long endOffset;

  /** The reader's wait ends when the end has come this far, whatever the records were. */
  private long awaitedOffset = Long.MAX_VALUE;

  private boolean isWokenUp;

  /** The entry at an offset. */
  sealed interface Next {}

  /** The next record that concerns the reader. */
  record Found(Fetched record) implements Next {}

  /** Nothing below {@code endOffset} concerns the reader. */
  record Nothing(long endOffset) implements Next {}

  /** The inbox does not have what is below {@code endOffset}. */
  record Missed(long endOffset) implements Next {}

  Inbox(Set<FrameKind> kinds, long bytesMax, long endOffset) {
    this.kinds = kinds;
    this.bytesMax = bytesMax;
    this.startOffset = endOffset;
    this.endOffset = endOffset;
  }

  /** Takes note of the topic's next record. */
  void add(Fetched record) {
    boolean concerns = record.record().concerns(kinds);
    lock.lock();
    try {
      endOffset = record.offset() + 1;
      if (concerns) {
        records.addLast(record);
        bytes += record.sizeBytes();
        while (bytes > bytesMax) {
          startOffset = removeFirst().offset() + 1;
        }
      }
      if (record.record() instanceof TopicRecord.Mark) {
        // A strong read waits for every reader to have passed it.
        awaitedOffset = Math.min(awaitedOffset, endOffset);
      }
      if (concerns || endOffset >= awaitedOffset) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** The tail goes on at {@code offset}, and has not seen what is before it. */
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
   * Takes what is at {@code offset} or next behind it.
   *
   * @param knownEnd where the topic is known to end; when that is reached, it waits no longer
   */
  Next take(long offset, long knownEnd, long patienceNanos) throws InterruptedException {
    lock.lock();
    try {
      awaitedOffset = knownEnd > offset ? knownEnd : Long.MAX_VALUE;
      for (long left = patienceNanos; offset >= startOffset; left = changed.awaitNanos(left)) {
        while (!records.isEmpty()) {
          Fetched first = removeFirst();
          if (first.offset() >= offset) {
            return new Found(first);
          }
        }
        if (endOffset >= awaitedOffset || left <= 0 || takeWakeUp()) {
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

  /** Ends the wait that is under way, or else the next one. */
  void wakeUp() {
    lock.lock();
    try {
      isWokenUp = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Whether {@link #wakeUp} was called since this was asked last. */
  boolean takeWakeUp() {
    lock.lock();
    try {
      boolean was = isWokenUp;
      isWokenUp = false;
      return was;
    } finally {
      lock.unlock();
    }
  }
}
