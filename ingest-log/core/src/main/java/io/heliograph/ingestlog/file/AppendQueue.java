package io.heliograph.ingestlog.file;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The queue of frames for the writer. It is unbounded, because the receiver limits the bytes in
 * flight. Thread-safe.
 */
final class AppendQueue {

  private final long commitDelayNanos;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final ArrayDeque<PendingAppend> waiting = new ArrayDeque<>();
  private boolean closed;

  /** The number of frames that the next group waits for. */
  private int expected;

  /** The number of frames at which the writer is woken. */
  private int awaited;

  /**
   * @param commitDelay the longest time for which a group waits for expected frames
   */
  AppendQueue(Duration commitDelay) {
    this.commitDelayNanos = commitDelay.toNanos();
  }

  /** Adds a frame; returns false once the queue is closed. */
  boolean offer(PendingAppend append) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      waiting.add(append);
      if (waiting.size() == awaited) {
        notEmpty.signal();
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Makes the next group wait for another frame from each client of the last group, besides the
   * frames that are already waiting. A single client is therefore never delayed. Must be called
   * before the clients get their results.
   */
  void expectNextOf(int clients) {
    lock.lock();
    try {
      expected = clients + waiting.size();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for frames and removes as many as fit in {@code bytesMax}, but at least one. Returns an
   * empty list after the timeout, or immediately if the queue is closed and empty.
   */
  List<PendingAppend> take(int bytesMax, long timeoutNanos) {
    lock.lock();
    try {
      if (expected > 1 && !fillsGroup(bytesMax)) {
        await(expected, Math.min(timeoutNanos, commitDelayNanos));
      }
      expected = 0;
      await(1, timeoutNanos);
      return drain(bytesMax);
    } catch (InterruptedException e) {
      throw new IllegalStateException("ingest log writer was interrupted unexpectedly", e);
    } finally {
      lock.unlock();
    }
  }

  private boolean fillsGroup(int bytesMax) {
    long bytes = 0;
    for (Iterator<PendingAppend> each = waiting.iterator(); each.hasNext() && bytes < bytesMax; ) {
      bytes += each.next().frameBytes();
    }
    return bytes >= bytesMax;
  }

  private void await(int frames, long timeoutNanos) throws InterruptedException {
    awaited = frames;
    long remainingNanos = timeoutNanos;
    while (waiting.size() < frames && !closed && remainingNanos > 0) {
      remainingNanos = notEmpty.awaitNanos(remainingNanos);
    }
  }

  private List<PendingAppend> drain(int bytesMax) {
    List<PendingAppend> group = new ArrayList<>();
    long bytes = 0;
    while (!waiting.isEmpty()) {
      bytes += waiting.getFirst().frameBytes();
      if (!group.isEmpty() && bytes > bytesMax) {
        break;
      }
      group.add(waiting.removeFirst());
    }
    return group;
  }

  void close() {
    lock.lock();
    try {
      closed = true;
      notEmpty.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Whether the queue is closed and empty. */
  boolean isFinished() {
    lock.lock();
    try {
      return closed && waiting.isEmpty();
    } finally {
      lock.unlock();
    }
  }
}
