package io.heliograph.storage.budget;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes threads that give way to others where processors are short: beside one of them an ordinary
 * thread gets nine times as much. One that has worked long for the same query gives way to the
 * others of them as well, and ends with that. Java's own priorities mean nothing on Linux unless
 * the whole process is started for them, so the system is asked. Elsewhere the threads are ordinary
 * ones. Thread-safe.
 */
public final class YieldingThreads implements ThreadFactory {

  /** The state of threads that were made here. */
  private static final ThreadLocal<@Nullable Yield> CURRENT = new ThreadLocal<>();

  private enum Yield {
    TO_ORDINARY(10),
    TO_ALL(19);

    /** Each step takes a fifth of the weight. */
    final int niceness;

    Yield(int niceness) {
      this.niceness = niceness;
    }
  }

  /**
   * A query that is nested as deeply as its language allows needs more than the default megabyte.
   */
  private static final long STACK_BYTES = 8L << 20;

  private final ThreadFactory threads;

  /**
   * @param name of the threads, before their numbers
   */
  public YieldingThreads(String name) {
    this(Thread.ofPlatform().daemon().stackSize(STACK_BYTES).name(name, 0).factory());
  }

  /**
   * @param threads makes them, of the platform's kind
   */
  public YieldingThreads(ThreadFactory threads) {
    this.threads = threads;
  }

  @Override
  public Thread newThread(Runnable task) {
    return threads.newThread(() -> {
      giveWay(Yield.TO_ORDINARY);
      try {
        task.run();
      } catch (SpentThreadException e) {
        // The pool has begun another one.
      }
    });
  }

  private static void giveWay(Yield next) {
    CURRENT.set(next);
    SystemPriority.lower(next.niceness);
  }

  /** To be called during long work. Other threads than these go on as they are. */
  public static void yieldToAll() {
    if (CURRENT.get() == Yield.TO_ORDINARY) {
      giveWay(Yield.TO_ALL);
    }
  }

  /**
   * To be called by the thread's pool after each task: ends the thread if it gives way to all, for
   * only the system's administrator could take that back.
   */
  public static void endIfYieldingToAll() {
    if (CURRENT.get() == Yield.TO_ALL) {
      throw new SpentThreadException();
    }
  }

  /** Leads a thread out of its pool. */
  private static final class SpentThreadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SpentThreadException() {
      super("thread: gives way to all", null, false, false);
    }
  }

  /** The system's own call, looked up when the first thread starts. */
  private static final class SystemPriority {

    private static final int OF_PROCESS = 0;

    /** On Linux each thread is a process here. */
    private static final int CALLER = 0;

    private static final Optional<MethodHandle> SET = find();

    private SystemPriority() {}

    @SuppressWarnings("restricted") // The function takes three numbers and returns one.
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

    /**
     * Lowers the priority of the calling thread, for good. A system that refuses leaves an ordinary
     * thread.
     */
    static void lower(int niceness) {
      if (SET.isPresent()) {
        try {
          int ignored = (int) SET.get().invokeExact(OF_PROCESS, CALLER, niceness);
        } catch (Throwable e) {
          throw new IllegalStateException("setpriority: cannot be called", e);
        }
      }
    }
  }
}
