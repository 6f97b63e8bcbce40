package io.heliograph.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Returns memory to the operating system when the process has become idle. An idle server allocates
 * too little to start a full collection, and the C library keeps what was freed. Thread-safe.
 */
final class IdleMemory {

  static final Duration INTERVAL = Duration.ofSeconds(20);

  /** The process is idle if it used less CPU time in an interval: 5% of a core. */
  private static final Duration IDLE_CPU_MAX = INTERVAL.dividedBy(20);

  /** A collection is worth its pause once the heap is too large by a quarter, and by this much. */
  private static final long EXCESS_BYTES_MIN = 16L << 20;

  /** The process whose memory is returned. */
  interface Jvm {
    Duration cpuTime();

    long heapBytes();

    void shrinkHeap();

    void trimNativeHeap();
  }

  private final Object lock = new Object();
  private final Jvm jvm;
  private final LongSupplier cachedBytes;
  private Duration cpuTime = Duration.ZERO;

  /** The least size of the heap since it was last shrunk in an idle process. */
  private long retainedBytes;

  /** The size of the cache when the heap was shrunk. What it has released since is garbage. */
  private long retainedCachedBytes;

  IdleMemory(Jvm jvm, LongSupplier cachedBytes) {
    this.jvm = jvm;
    this.cachedBytes = cachedBytes;
    retainedBytes = jvm.heapBytes();
  }

  /** Watches this process from now on. */
  static IdleMemory start(LongSupplier cachedBytes) {
    IdleMemory memory = new IdleMemory(new HotSpot(), cachedBytes);
    long seconds = INTERVAL.toSeconds();
    var _ =
        Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("idle-memory").daemon().factory())
            .scheduleWithFixedDelay(memory::step, seconds, seconds, TimeUnit.SECONDS);
    return memory;
  }

  /** To be called once per {@link #INTERVAL}. */
  void step() {
    synchronized (lock) {
      Duration before = cpuTime;
      cpuTime = jvm.cpuTime();
      retainedBytes = Math.min(retainedBytes, jvm.heapBytes());
      if (cpuTime.minus(before).compareTo(IDLE_CPU_MAX) < 0 && release()) {
        retainedBytes = jvm.heapBytes();
        retainedCachedBytes = cachedBytes.getAsLong();
      }
    }
  }

  /**
   * Returns the memory now.
   *
   * @return whether the heap was large enough to be collected
   */
  boolean release() {
    synchronized (lock) {
      long neededBytes = retainedBytes - Math.max(0, retainedCachedBytes - cachedBytes.getAsLong());
      boolean isOversized =
          jvm.heapBytes() - neededBytes >= Math.max(EXCESS_BYTES_MIN, neededBytes / 4);
      if (isOversized) {
        jvm.shrinkHeap();
      }
      jvm.trimNativeHeap();
      return isOversized;
    }
  }

  /** This process. */
  static final class HotSpot implements Jvm {

    private static final String FREE_MIN = "MinHeapFreeRatio";
    private static final String FREE_MAX = "MaxHeapFreeRatio";

    @Override
    public Duration cpuTime() {
      return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    @Override
    public long heapBytes() {
      return Runtime.getRuntime().totalMemory();
    }

    /* By default, a collection leaves up to 70% of the heap free. */
    @Override
    public void shrinkHeap() {
      HotSpotDiagnosticMXBean options =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      String freeMin = options.getVMOption(FREE_MIN).getValue();
      String freeMax = options.getVMOption(FREE_MAX).getValue();
      options.setVMOption(FREE_MIN, "0");
      options.setVMOption(FREE_MAX, "20");
      try {
        System.gc();
      } finally {
        options.setVMOption(FREE_MAX, freeMax);
        options.setVMOption(FREE_MIN, freeMin);
      }
    }

    /* Only glibc has the function. */
    @Override
    @SuppressWarnings("restricted") // It takes a size_t, and its result may be ignored.
    public void trimNativeHeap() {
      Linker linker = Linker.nativeLinker();
      Optional<MemorySegment> trim = linker.defaultLookup().find("malloc_trim");
      if (trim.isPresent()) {
        try {
          linker
              .downcallHandle(trim.get(), FunctionDescriptor.ofVoid(ValueLayout.JAVA_LONG))
              .invokeExact(0L);
        } catch (Throwable e) {
          throw new IllegalStateException("cannot call malloc_trim", e);
        }
      }
    }
  }
}
