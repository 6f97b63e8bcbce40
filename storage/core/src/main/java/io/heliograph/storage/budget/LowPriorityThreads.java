package io.heliograph.storage.budget;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Creates low-priority threads. Under CPU contention, a normal thread gets nine times as much CPU
 * time as one of these. A thread that spends a long time on one query drops to the lowest priority,
 * and exits after that task. On Linux, Java's thread priorities have no effect without a JVM
 * option, so this class calls {@code setpriority}. On other systems the threads have normal
 * priority. Thread-safe.
 */
public final class LowPriorityThreads implements ThreadFactory {

  /** The priority of the current thread; null if this factory did not create it. */
  private static final ThreadLocal<@Nullable Priority> CURRENT = new ThreadLocal<>();

  private enum Priority {
    TO_ORDINARY(10),
    TO_ALL(19);

    /** The nice value. Each step reduces the scheduling weight by a fifth. */
    final int niceness;

    Priority(int niceness) {
      this.niceness = niceness;
    }
  }

  /** A query at its language's maximum nesting depth needs more than the default 1 MB stack. */
  private static final long STACK_BYTES = 8L << 20;

  private final ThreadFactory threads;

  /**
   * @param name the prefix of the thread names
   */
  public LowPriorityThreads(String name) {
    this(Thread.ofPlatform().daemon().stackSize(STACK_BYTES).name(name, 0).factory());
  }

  /**
   * @param threads a factory of platform threads
   */
  public LowPriorityThreads(ThreadFactory threads) {
    this.threads = threads;
  }

  @Override
  public Thread newThread(Runnable task) {
    return threads.newThread(() -> {
      lowerPriority(Priority.TO_ORDINARY);
      try {
        task.run();
      } catch (RetireThreadException e) {
        // The pool has started a replacement thread.
      }
    });
  }

  private static void lowerPriority(Priority next) {
    CURRENT.set(next);
    SystemPriority.lower(next.niceness);
  }

  /** Drops to the lowest priority; call during long work. No effect on other factories' threads. */
  public static void yieldToAll() {
    if (CURRENT.get() == Priority.TO_ORDINARY) {
      lowerPriority(Priority.TO_ALL);
    }
  }

  /**
   * Ends the current thread if it has the lowest priority, because raising the priority requires
   * root privileges. The pool calls this after each task.
   */
  public static void endIfYieldingToAll() {
    if (CURRENT.get() == Priority.TO_ALL) {
      throw new RetireThreadException();
    }
  }

  /** Terminates a pool thread. */
  private static final class RetireThreadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RetireThreadException() {
      super("thread dropped to the lowest CPU priority", null, false, false);
    }
  }

  /** The native {@code setpriority} function, looked up when the first thread starts. */
  private static final class SystemPriority {

    private static final int PRIO_PROCESS = 0;

    /** Selects the caller. On Linux, this affects only the calling thread. */
    private static final int CALLER = 0;

    private static final Optional<MethodHandle> SET = find();

    private SystemPriority() {}

    @SuppressWarnings("restricted") // The function takes three ints and returns one.
    private static Optional<MethodHandle> find() {
      if (!System.getProperty("os.name", "").equals("Linux")) {
        return Optional.empty();
      }
      Linker linker = Linker.nativeLinker();
      return linker
          .defaultLookup()
          .find("setpriority")
          .map(function ->
              linker.downcallHandle(
                  function,
                  FunctionDescriptor.of(
                      ValueLayout.JAVA_INT,
                      ValueLayout.JAVA_INT,
                      ValueLayout.JAVA_INT,
                      ValueLayout.JAVA_INT)));
    }

    /** Permanently lowers the calling thread's priority. If the call is denied, nothing changes. */
    static void lower(int niceness) {
      if (SET.isPresent()) {
        try {
          int ignored = (int) SET.get().invokeExact(PRIO_PROCESS, CALLER, niceness);
        } catch (Throwable e) {
          throw new IllegalStateException(
              "cannot call setpriority to lower the thread priority", e);
        }
      }
    }
  }
}
