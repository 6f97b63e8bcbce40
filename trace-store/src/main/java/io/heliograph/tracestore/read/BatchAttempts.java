package io.heliograph.tracestore.read;

import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides which items are too large for the memory limit of one read. Thread-safe.
 *
 * <p>The threads of a read share the limit, so a failed attempt does not show that an item is too
 * large. Example: with a limit of 2 MiB, one thread has reserved 1.99 MiB for a huge trace, and
 * another fails to reserve 20 KiB. So batches run concurrently, but the items of a failed batch are
 * retried while no other attempt runs.
 */
final class BatchAttempts {

  private final ReadWriteLock attempts = new ReentrantReadWriteLock();

  /**
   * Attempts the items together, and then one by one if that fails.
   *
   * @param attempt returns false if there is not enough memory; must release its memory, and must
   *     not call this method or wait for a thread that does
   * @param tooLarge receives the items that fail on their own
   */
  <T> void run(List<T> items, Predicate<List<T>> attempt, Consumer<T> tooLarge) {
    if (!succeeds(attempts.readLock(), items, attempt)) {
      items.stream()
          .filter(item -> !succeeds(attempts.writeLock(), List.of(item), attempt))
          .forEach(tooLarge);
    }
  }

  private static <T> boolean succeeds(Lock lock, List<T> items, Predicate<List<T>> attempt) {
    lock.lock();
    try {
      return attempt.test(items);
    } finally {
      lock.unlock();
    }
  }
}
