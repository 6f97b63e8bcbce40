package io.heliograph.base.process;

import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates threads whose {@link CpuPriority} drops for good when they spend a long time on one
 * query. Thread-safe.
 */
public final class LowPriorityThreads implements ThreadFactory {

  /** A query at its language's maximum nesting depth needs more than the default 1 MB stack. */
  private static final long STACK_BYTES = 8L << 20;

  /** The factory of the current thread; null for other threads, and once it has dropped. */
  private static final ThreadLocal<@Nullable LowPriorityThreads> FACTORY = new ThreadLocal<>();

  private final ThreadFactory threads;
  private final CpuPriority priority;
  private final CpuPriority dropped;
  private final BooleanSupplier mayStay;

  /**
   * @param name the prefix of the thread names
   */
  public LowPriorityThreads(String name) {
    this(queryThreads(name));
  }

  /**
   * @param threads a factory of platform threads
   */
  public LowPriorityThreads(ThreadFactory threads) {
    this(threads, CpuPriority.LOW, CpuPriority.LOWEST, () -> false);
  }

  private LowPriorityThreads(
      ThreadFactory threads, CpuPriority priority, CpuPriority dropped, BooleanSupplier mayStay) {
    this.threads = threads;
    this.priority = priority;
    this.dropped = dropped;
    this.mayStay = mayStay;
  }

  private static ThreadFactory queryThreads(String name) {
    return Thread.ofPlatform().daemon().stackSize(STACK_BYTES).name(name, 0).factory();
  }

  /**
   * Query threads, which drop to low priority during long work once a condition fails.
   *
   * @param name the prefix of the thread names
   */
  public static LowPriorityThreads aboveIndexingWhile(String name, BooleanSupplier condition) {
    return new LowPriorityThreads(
        queryThreads(name), CpuPriority.QUERIES, CpuPriority.LOW, condition);
  }

  @Override
  public Thread newThread(Runnable task) {
    return threads.newThread(() -> {
      FACTORY.set(this);
      priority.lowerCurrentThread();
      task.run();
    });
  }

  /** Drops the priority; call during long work. No effect on other factories' threads. */
  public static void dropForLongWork() {
    LowPriorityThreads factory = FACTORY.get();
    if (factory != null && !factory.mayStay.getAsBoolean()) {
      FACTORY.remove();
      factory.dropped.lowerCurrentThread();
    }
  }

  /**
   * Whether the priority of the current thread, which one of these factories has created, has
   * dropped. Only root could raise it again, so a pool must replace the thread.
   */
  public static boolean hasDropped() {
    return FACTORY.get() == null;
  }
}
