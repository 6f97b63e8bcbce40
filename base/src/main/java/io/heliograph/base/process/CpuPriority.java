package io.heliograph.base.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;

/**
 * The order in which work gets the CPU under overload. Java's thread priorities have no effect on
 * Linux without a JVM option, so these are nice values. On other systems all threads are equal.
 *
 * <p>A new thread inherits the priority of the thread that starts it, and cannot raise it.
 */
public enum CpuPriority {
  /** The receiver, the ingest log, and all threads that set no priority. */
  ACKNOWLEDGING(0),
  /** The metric store with its span metrics, and anomaly detection. */
  ALERTING(1),
  /** Queries within their share of the CPU. */
  QUERIES(3),
  /** The stores of spans and log records. The ingest log holds their backlog. */
  INDEXING(8),
  /** Queries beyond their share, and work that nobody waits for. */
  LOW(13),
  /** Work of low priority that has taken long. */
  LOWEST(19);

  /** Added to the process's nice value. Each step reduces the scheduling weight by a fifth. */
  private final int niceness;

  CpuPriority(int niceness) {
    this.niceness = niceness;
  }

  /**
   * Gives this priority to the threads of a factory.
   *
   * @param threads a factory of platform threads
   */
  public ThreadFactory threads(ThreadFactory threads) {
    return task ->
        threads.newThread(() -> {
          lowerCurrentThread();
          task.run();
        });
  }

  void lowerCurrentThread() {
    SystemPriority.lower(niceness);
  }

  /** The native priority functions, looked up when the first thread starts. */
  private static final class SystemPriority {

    private static final ValueLayout INT = ValueLayout.JAVA_INT;
    private static final int PRIO_PROCESS = 0;

    /** Selects the caller. On Linux, this affects only the calling thread. */
    private static final int CALLER = 0;

    private static final Optional<MethodHandle> GET = find("getpriority", INT, INT);
    private static final Optional<MethodHandle> SET = find("setpriority", INT, INT, INT);

    private SystemPriority() {}

    @SuppressWarnings("restricted") // Both functions take only ints, and return one.
    private static Optional<MethodHandle> find(String name, ValueLayout... parameters) {
      if (!System.getProperty("os.name", "").equals("Linux")) {
        return Optional.empty();
      }
      Linker linker = Linker.nativeLinker();
      return linker
          .defaultLookup()
          .find(name)
          .map(function -> linker.downcallHandle(function, FunctionDescriptor.of(INT, parameters)));
    }

    /**
     * Permanently lowers the calling thread's priority, relative to that of the process's first
     * thread. The kernel caps the value. A priority that is already lower stays, also for root.
     */
    static void lower(int niceness) {
      if (GET.isPresent() && SET.isPresent()) {
        try {
          int process = (int) ProcessHandle.current().pid();
          int base = (int) GET.get().invokeExact(PRIO_PROCESS, process);
          if ((int) GET.get().invokeExact(PRIO_PROCESS, CALLER) < base + niceness) {
            int ignored = (int) SET.get().invokeExact(PRIO_PROCESS, CALLER, base + niceness);
          }
        } catch (Throwable e) {
          throw new IllegalStateException(
              "cannot call setpriority to lower the thread priority", e);
        }
      }
    }
  }
}
