package io.heliograph.storage.search;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Visits every page of a scan on several threads, in no particular order. Each thread takes the
 * next page as soon as it is free. Thread-safe.
 */
final class PageSweep {

  private final PageScan scan;
  private final Supplier<Consumer<ScannedPage>> visitors;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition idle = lock.newCondition();

  /** The task of the other threads. This field keeps it alive, because forks hold it weakly. */
  private final Runnable workerTask = this::visitRemaining;

  private int inFlight;
  private boolean isOver;
  private @Nullable Throwable failure;

  /**
   * @param visitors called once by each thread that gets a page
   */
  PageSweep(PageScan scan, Supplier<Consumer<ScannedPage>> visitors) {
    this.scan = scan;
    this.visitors = visitors;
  }

  /**
   * Runs until all pages are visited or one has failed, and all threads are idle.
   *
   * @param threads the maximum number of threads, including the caller
   */
  void run(int threads) {
    for (int i = 1; i < threads; i++) {
      scan.fork(workerTask);
    }
    visitRemaining();
    lock.lock();
    try {
      while (inFlight > 0) {
        idle.awaitUninterruptibly();
      }
      if (failure != null) {
        Throwables.throwIfUnchecked(failure);
      }
    } finally {
      lock.unlock();
    }
  }

  private void visitRemaining() {
    Supplier<Consumer<ScannedPage>> visitor = Suppliers.memoize(visitors::get);
    for (Optional<ScannedPage> next = begin(); next.isPresent(); next = begin()) {
      ScannedPage page = next.get();
      try {
        scan.read(() -> visitor.get().accept(page));
      } catch (RuntimeException | Error e) {
        fail(e);
      } finally {
        end();
      }
    }
  }

  /** Takes the next page; empty if there is none or the sweep has failed. */
  private Optional<ScannedPage> begin() {
    lock.lock();
    try {
      Optional<ScannedPage> next = isOver ? Optional.empty() : scan.next();
      isOver = next.isEmpty();
      inFlight += isOver ? 0 : 1;
      return next;
    } catch (RuntimeException e) {
      fail(e);
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  private void end() {
    lock.lock();
    try {
      inFlight--;
      idle.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Keeps only the first failure, because later ones are usually its consequences. */
  private void fail(Throwable e) {
    lock.lock();
    try {
      isOver = true;
      failure = failure == null ? e : failure;
    } finally {
      lock.unlock();
    }
  }
}
