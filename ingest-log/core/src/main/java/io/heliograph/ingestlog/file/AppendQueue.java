package io.heliograph.ingestlog.file;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The queue of frames for the writer. It is unbounded, because the receiver limits the bytes in
 * flight. Thread-safe.
 */
final class AppendQueue {

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private final ArrayDeque<PendingAppend> waiting = new ArrayDeque<>();
  private boolean closed;

  /** Adds a frame; returns false once the queue is closed. */
  boolean offer(PendingAppend append) {
    lock.lock();
    try {
      if (closed) {
        return false;
      }
      waiting.add(append);
      if (waiting.size() == 1) {
        notEmpty.signal();
      }
      return true;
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
      long remainingNanos = timeoutNanos;
      while (waiting.isEmpty() && !closed && remainingNanos > 0) {
        remainingNanos = notEmpty.awaitNanos(remainingNanos);
      }
      return drain(bytesMax);
    } catch (InterruptedException e) {
      throw new IllegalStateException("ingest log writer was interrupted unexpectedly", e);
    } finally {
      lock.unlock();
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
