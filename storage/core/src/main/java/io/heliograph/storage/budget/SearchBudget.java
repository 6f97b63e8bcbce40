package io.heliograph.storage.budget;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.regex.MatchBudget;
import io.heliograph.storage.file.CapacityExceededException;
import io.heliograph.storage.page.DecodeMeter;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The limits of one search, and its use so far. A caller that would pass a limit gets an exception
 * that names it. Thread-safe, as a search reads pages on several threads.
 */
public final class SearchBudget implements DecodeMeter, MatchBudget, AutoCloseable {

  private static final String TAG = "search";

  /** A search that takes longer gives way to the others. */
  private static final long LONG_NANOS = 1_000_000_000;

  /**
   * The bounds of one search.
   *
   * @param time after which the search is over
   * @param bytes of columns to decode
   * @param rows of pages to look through: spans, log records, data points
   * @param memoryBytes of the process's budget that this search may have
   */
  public record Limits(Duration time, long bytes, long rows, long memoryBytes) {
    public Limits {
      checkArgument(time.isPositive(), "search time: %s (expected: positive)", time);
      checkArgument(bytes > 0, "search bytes: %s (expected: > 0)", bytes);
      checkArgument(rows > 0, "search rows: %s (expected: > 0)", rows);
      checkArgument(memoryBytes > 0, "search memory: %s (expected: > 0)", memoryBytes);
    }

    /** As many rows as there are. */
    public Limits(Duration time, long bytes, long memoryBytes) {
      this(time, bytes, Long.MAX_VALUE, memoryBytes);
    }
  }

  /** A virtual thread for each part of a search that is done beside others. */
  public static final Executor THREAD_EACH =
      part -> Thread.ofVirtual().name("search-part").start(part);

  private final Limits limits;
  private final MemoryBudget memory;
  private final LongSupplier nanoTime;
  private final BooleanSupplier isAbandoned;
  private final Executor threads;
  private final long startNanos;
  private final long limitNanos;
  private final AtomicInteger partitions = new AtomicInteger();
  private final AtomicInteger pagesCandidate = new AtomicInteger();
  private final AtomicInteger pagesDecoded = new AtomicInteger();
  private final AtomicLong bytesDecoded = new AtomicLong();
  private final AtomicLong rowsRead = new AtomicLong();
  private final AtomicLong rowsMatched = new AtomicLong();
  private final AtomicLong reservedBytes = new AtomicLong();
  private volatile String exceeded = "";

  /** The share of time, bytes and rows that may be used for now. */
  private volatile double allowed = 1;

  /** With {@link #THREAD_EACH}. */
  public SearchBudget(Limits limits, MemoryBudget memory, LongSupplier nanoTime) {
    this(limits, memory, nanoTime, () -> false, THREAD_EACH);
  }

  /**
   * @param isAbandoned whether nobody waits for the answer any more, which ends the search like
   *     time that is used up
   * @param threads run parts of the search beside the thread that searches; each part must be run,
   *     by the calling thread if need be
   */
  public SearchBudget(
      Limits limits,
      MemoryBudget memory,
      LongSupplier nanoTime,
      BooleanSupplier isAbandoned,
      Executor threads) {
    this.limits = limits;
    this.memory = memory;
    this.nanoTime = nanoTime;
    this.isAbandoned = isAbandoned;
    this.threads = threads;
    this.startNanos = nanoTime.getAsLong();
    this.limitNanos = limits.time().toNanos();
  }

  /** Bounds nothing but what {@code memory} bounds. */
  public static SearchBudget unlimited(MemoryBudget memory, LongSupplier nanoTime) {
    return new SearchBudget(
        new Limits(Duration.ofNanos(Long.MAX_VALUE), Long.MAX_VALUE, Long.MAX_VALUE),
        memory,
        nanoTime);
  }

  /**
   * Bounds the search for now. A caller that has to come back to its matches leaves a part of the
   * budget for that.
   *
   * @param share of all time, bytes and rows that may be used up, 0 to 1
   */
  public void allow(double share) {
    allowed = share;
  }

  /** The share that may be used up for now. */
  public double allowed() {
    return allowed;
  }

  private long allowed(long limit) {
    return (long) (allowed * limit);
  }

  /**
   * Counts bytes to be decoded.
   *
   * @throws SearchBudgetExceededException if they or the time are used up
   */
  @Override
  public void decoding(long rawBytes) {
    long limit = allowed(limits.bytes());
    if (!add(bytesDecoded, rawBytes, limit)) {
      throw exceeded("bytes decoded by the search", limit);
    }
    checkTime();
  }

  /**
   * Counts rows to be looked through.
   *
   * @throws SearchBudgetExceededException if they are used up
   */
  public void reading(long rows) {
    long limit = allowed(limits.rows());
    if (!add(rowsRead, rows, limit)) {
      throw exceeded("rows read by the search", limit);
    }
  }

  private SearchBudgetExceededException exceeded(String what, Object limit) {
    return new SearchBudgetExceededException(note(what, limit));
  }

  private String note(String what, Object limit) {
    String message = what + ": > " + limit + " (expected: a narrower search)";
    exceeded = message;
    return message;
  }

  /** Which bound the search came upon last; empty while it has had all that it wanted. */
  public String exceeded() {
    return exceeded;
  }

  /**
   * Has a part of the search done beside the calling thread. The caller holds a reference while it
   * waits for the part: where threads are short, searches do their parts themselves, and the
   * results must not stay in the queue behind other work.
   */
  public void fork(Runnable part) {
    WeakReference<Runnable> wanted = new WeakReference<>(part);
    threads.execute(() -> {
      Runnable held = wanted.get();
      if (held != null) {
        held.run();
      }
    });
  }

  /**
   * To be called now and then in long loops.
   *
   * @throws SearchBudgetExceededException if the time is used up, or nobody waits any more
   */
  @Override
  public void checkTime() {
    if (isAbandoned.getAsBoolean()) {
      throw new SearchBudgetExceededException("search: nobody waits for its answer any more");
    }
    long limit = allowed(limitNanos);
    long nanos = nanoTime.getAsLong() - startNanos;
    if (nanos > limit) {
      throw exceeded("time of the search", Duration.ofNanos(limit));
    }
    if (nanos > LONG_NANOS) {
      YieldingThreads.yieldToAll();
    }
  }

  /**
   * Reserves memory until it is released, at the latest by {@link #close()}.
   *
   * @throws CapacityExceededException if the search or the process has not enough left
   */
  @Override
  public void reserve(long bytes) {
    if (!add(reservedBytes, bytes, limits.memoryBytes())) {
      throw new CapacityExceededException(note("memory of the search", limits.memoryBytes()));
    }
    try {
      memory.reserve(TAG, bytes);
    } catch (CapacityExceededException e) {
      reservedBytes.addAndGet(-bytes);
      exceeded = String.valueOf(e.getMessage());
      throw e;
    }
  }

  /** The memory that is reserved now. */
  public long reservedBytes() {
    return reservedBytes.get();
  }

  /** Gives back memory that was reserved. */
  public void release(long bytes) {
    long before =
        reservedBytes.getAndAccumulate(bytes, (reserved, given) -> Math.max(0, reserved - given));
    memory.release(TAG, Math.min(before, bytes));
  }

  /** Adds unless that would pass the limit; false then. */
  private static boolean add(AtomicLong used, long more, long limit) {
    long before = used.get();
    while (more <= limit - before) {
      long seen = used.compareAndExchange(before, before + more);
      if (seen == before) {
        return true;
      }
      before = seen;
    }
    return false;
  }

  /** Another partition is looked at. */
  public void partition() {
    partitions.incrementAndGet();
  }

  /** The index named so many pages. */
  public void candidatePages(int pages) {
    pagesCandidate.addAndGet(pages);
  }

  /** Another page is opened. */
  public void pageDecoded() {
    pagesDecoded.incrementAndGet();
  }

  public void rowsMatched(long rows) {
    rowsMatched.addAndGet(rows);
  }

  /** The use so far. */
  public SearchStatistics statistics() {
    return new SearchStatistics(
        partitions.get(),
        pagesCandidate.get(),
        pagesDecoded.get(),
        bytesDecoded.get(),
        rowsMatched.get(),
        nanoTime.getAsLong() - startNanos);
  }

  /** Releases the memory. */
  @Override
  public void close() {
    memory.release(TAG, reservedBytes.getAndSet(0));
  }
}
