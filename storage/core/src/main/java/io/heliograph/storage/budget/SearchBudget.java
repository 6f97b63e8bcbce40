package io.heliograph.storage.budget;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.regex.MatchBudget;
import io.heliograph.storage.page.DecodeMeter;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The limits of one search, and its usage so far. Exceeding a limit throws an exception that names
 * the limit. Thread-safe, because a search reads pages on several threads.
 */
public final class SearchBudget implements DecodeMeter, MatchBudget, AutoCloseable {

  private static final String TAG = "search";

  /** The extra time, as a fraction of the limit, in which a truncated result must be computed. */
  private static final double FINISH_SHARE = 0.1;

  /** A search that runs longer than this drops to a lower CPU priority. */
  private static final long LONG_SEARCH_NANOS = 1_000_000_000;

  /**
   * The limits of one search.
   *
   * @param time the timeout
   * @param bytes the maximum column bytes to decode
   * @param rows the maximum rows to scan: spans, log records or data points
   * @param memoryBytes the maximum memory to reserve from the process's budget
   */
  public record Limits(Duration time, long bytes, long rows, long memoryBytes) {
    public Limits {
      checkArgument(
          time.isPositive(), "invalid limit on search time: %s (expected: positive)", time);
      checkArgument(bytes > 0, "invalid limit on search bytes: %s (expected: > 0)", bytes);
      checkArgument(rows > 0, "invalid limit on search rows: %s (expected: > 0)", rows);
      checkArgument(
          memoryBytes > 0, "invalid limit on search memory: %s (expected: > 0)", memoryBytes);
    }

    /** Creates limits without a row limit. */
    public Limits(Duration time, long bytes, long memoryBytes) {
      this(time, bytes, Long.MAX_VALUE, memoryBytes);
    }
  }

  /** Runs each parallel subtask of a search on its own virtual thread. */
  public static final Executor THREAD_EACH =
      part -> Thread.ofVirtual().name("search-part").start(part);

  /** Counts the usage. It is another budget only for a {@link #branch}. */
  private final SearchBudget root;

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
  private final AtomicLong remoteBytesDecoded = new AtomicLong();
  private final AtomicLong rowsRead = new AtomicLong();
  private final AtomicLong rowsMatched = new AtomicLong();
  private final AtomicLong reservedBytes = new AtomicLong();
  private final LargePages largePages = new LargePages(ProcessBudget.MEMORY);
  private final Map<String, ThinnedRange> thinned = new ConcurrentHashMap<>();
  private final Set<Supplier<Optional<ThinnedRange>>> thinnedSources =
      ConcurrentHashMap.newKeySet();
  private volatile String exceeded = "";

  /** The time for which the search has waited for its client. */
  private final AtomicLong pausedNanos = new AtomicLong();

  private volatile Optional<Attempt> attempt = Optional.empty();

  /** The elapsed time at which the attempt ends. */
  private volatile long attemptEndNanos = Long.MAX_VALUE;

  /** The fraction of the time, byte and row limits that may currently be used. */
  private volatile double allowed = 1;

  /** Creates a budget that uses {@link #THREAD_EACH}. */
  public SearchBudget(Limits limits, MemoryBudget memory, LongSupplier nanoTime) {
    this(limits, memory, nanoTime, () -> false, THREAD_EACH);
  }

  /**
   * @param isAbandoned whether the query was cancelled, which ends the search like a timeout
   * @param threads runs parallel subtasks; it must run every subtask, on the calling thread if
   *     necessary
   */
  public SearchBudget(
      Limits limits,
      MemoryBudget memory,
      LongSupplier nanoTime,
      BooleanSupplier isAbandoned,
      Executor threads) {
    this.root = this;
    this.limits = limits;
    this.memory = memory;
    this.nanoTime = nanoTime;
    this.isAbandoned = isAbandoned;
    this.threads = threads;
    this.startNanos = nanoTime.getAsLong();
    this.limitNanos = limits.time().toNanos();
  }

  private SearchBudget(SearchBudget parent, long startNanos) {
    this.root = parent.root;
    this.limits = parent.limits;
    this.memory = parent.memory;
    this.nanoTime = parent.nanoTime;
    this.isAbandoned = parent.isAbandoned;
    this.threads = parent.threads;
    this.startNanos = startNanos;
    this.limitNanos = parent.limitNanos;
    this.allowed = parent.allowed;
  }

  /**
   * A budget for a part of the search that makes attempts while other parts run. It has the same
   * limits and usage, but its attempts neither stop those parts nor release their memory. It need
   * not be closed.
   */
  public SearchBudget branch() {
    return branch(0);
  }

  /**
   * A branch whose {@link #ageNanos} is lower. Its time limit still ends with that of the search.
   */
  SearchBudget branch(long youngerNanos) {
    return new SearchBudget(this, startNanos + youngerNanos);
  }

  /** The time since this budget's own start. */
  long ageNanos() {
    return nanoTime.getAsLong() - startNanos;
  }

  /** The time since the start of the search, which the limit and the attempts refer to. */
  private long elapsedNanos() {
    return nanoTime.getAsLong() - root.startNanos - root.pausedNanos.get();
  }

  /** Excludes a wait for the client from the search's time. */
  public void exclude(long nanos) {
    root.pausedNanos.addAndGet(nanos);
  }

  /** The memory from which the search reserves, for further searches of the same tenant. */
  public MemoryBudget memory() {
    return memory;
  }

  private boolean isBranch() {
    return !root.equals(this);
  }

  /** Creates a budget that is limited only by {@code memory}. */
  public static SearchBudget unlimited(MemoryBudget memory, LongSupplier nanoTime) {
    return new SearchBudget(
        new Limits(Duration.ofNanos(Long.MAX_VALUE), Long.MAX_VALUE, Long.MAX_VALUE),
        memory,
        nanoTime);
  }

  /**
   * Temporarily restricts the search to a fraction of its limits. A caller that must read its
   * matches again uses this to save budget for that pass.
   *
   * @param share the usable fraction of the time, byte and row limits, from 0 to 1
   */
  public void allow(double share) {
    allowed = share;
  }

  /** The fraction of the limits that may currently be used. */
  public double allowed() {
    return allowed;
  }

  /** Starts an attempt. Attempts do not nest. */
  public void begin(Attempt next) {
    attempt = Optional.of(next);
    attemptEndNanos = elapsedNanos() + next.time().toNanos();
  }

  /** Ends the attempt, and forgets the limit that stopped it. */
  void endAttempt() {
    attempt = Optional.empty();
    attemptEndNanos = Long.MAX_VALUE;
    exceeded = "";
  }

  /** The rest of the current attempt, for another server. */
  public Optional<Attempt> attemptLeft() {
    return attempt.map(current ->
        new Attempt(
            Duration.ofNanos(Math.max(0, attemptEndNanos - elapsedNanos())), current.isLocal()));
  }

  /**
   * Announces a read from the object store.
   *
   * @throws SearchBudgetExceededException during a local attempt
   */
  public void checkRemote() {
    if (attempt
        .filter(Attempt::isLocal)
        .or(() -> root.attempt.filter(Attempt::isLocal))
        .isPresent()) {
      throw stopAttempt();
    }
  }

  /** Returns the exception that ends the current attempt. */
  public SearchBudgetExceededException stopAttempt() {
    exceeded = Attempt.STOPPED.text();
    return new SearchBudgetExceededException(Attempt.STOPPED);
  }

  public Limits limits() {
    return limits;
  }

  /** The time until the whole time limit is used up; zero afterwards. */
  public Duration timeLeft() {
    return Duration.ofNanos(Math.max(0, limitNanos - elapsedNanos()));
  }

  /** The largest fraction that the search has used of its allowed time, bytes or rows. */
  public double usedShare() {
    double time = (double) elapsedNanos() / limitNanos;
    double bytes = (double) root.bytesDecoded.get() / limits.bytes();
    double rows = (double) root.rowsRead.get() / limits.rows();
    return Math.max(time, Math.max(bytes, rows)) / allowed;
  }

  /** Whether the query was cancelled. */
  public boolean isAbandoned() {
    return isAbandoned.getAsBoolean();
  }

  private long allowed(long limit) {
    return (long) (allowed * limit);
  }

  /**
   * Counts bytes to be decoded.
   *
   * @throws SearchBudgetExceededException if the byte or time limit is exceeded
   */
  @Override
  public void decoding(long rawBytes) {
    long limit = allowed(limits.bytes());
    if (!add(root.bytesDecoded, rawBytes, limit)) {
      throw exceeded("decoded size", HumanUnits.size(limit));
    }
    checkTime();
  }

  /** If the part exceeds the limit, the next column is refused. */
  @Override
  public void decodedPart(long rawBytes) {
    root.bytesDecoded.addAndGet(rawBytes);
  }

  /** Work without a memory limit must not fail, and needs a bound of its own. */
  @Override
  public void holding(long rawBytes, long pageBytes) {
    HeldColumns.decoding(rawBytes);
    if (limits.memoryBytes() < Long.MAX_VALUE) {
      root.largePages.decoding(pageBytes);
    }
  }

  /**
   * Counts rows to be scanned.
   *
   * @throws SearchBudgetExceededException if the row limit is exceeded
   */
  public void reading(long rows) {
    long limit = allowed(limits.rows());
    if (!add(root.rowsRead, rows, limit)) {
      throw exceeded("row", limit);
    }
  }

  private SearchBudgetExceededException exceeded(String subject, Object limit) {
    return new SearchBudgetExceededException(recordExceeded(subject, limit));
  }

  private String recordExceeded(String subject, Object limit) {
    String message = "search " + subject + " limit exceeded (" + limit + "); narrow the query";
    exceeded = message;
    root.exceeded = message;
    return message;
  }

  /** Describes the limit that was last exceeded; empty if none was. */
  public String exceeded() {
    return exceeded;
  }

  /**
   * Runs a subtask in parallel with the calling thread. The queue holds the subtask weakly, so the
   * caller must keep a reference while it waits. When threads are busy, a search runs its subtasks
   * itself, and the queue must not keep their results in memory.
   */
  public void fork(Runnable part) {
    WeakReference<Runnable> reference = new WeakReference<>(part);
    threads.execute(() -> {
      Runnable task = reference.get();
      if (task != null) {
        task.run();
      }
    });
  }

  /**
   * Checks for timeout and cancellation. Call periodically in long loops.
   *
   * @throws SearchBudgetExceededException if the search timed out or was cancelled
   */
  @Override
  public void checkTime() {
    if (checkTime(allowed(limitNanos)) > Math.min(attemptEndNanos, root.attemptEndNanos)) {
      throw stopAttempt();
    }
  }

  /**
   * As {@link #checkTime()}, for the computation that follows a scan. A scan that was stopped may
   * have used all the time, so its result gets a little more.
   */
  public void checkTimeToFinish() {
    long limit = allowed(limitNanos);
    var _ = checkTime(exceeded.isEmpty() ? limit : (long) ((1 + FINISH_SHARE) * limit));
  }

  /** Returns the elapsed time. */
  private long checkTime(long limit) {
    if (isAbandoned.getAsBoolean()) {
      throw new SearchBudgetExceededException("search was cancelled");
    }
    long nanos = elapsedNanos();
    if (nanos > limit) {
      throw exceeded("time", HumanUnits.duration(Duration.ofNanos(allowed(limitNanos))));
    }
    if (nanos > LONG_SEARCH_NANOS) {
      LowPriorityThreads.dropForLongWork();
    }
    return nanos;
  }

  /**
   * Reserves memory until it is released, at the latest by {@link #close()}.
   *
   * @throws CapacityExceededException if the search or the process has too little memory left
   */
  @Override
  public void reserve(long bytes) {
    if (isBranch()) {
      root.reserve(bytes);
      reservedBytes.addAndGet(bytes);
      return;
    }
    if (!add(reservedBytes, bytes, limits.memoryBytes())) {
      throw new CapacityExceededException(
          recordExceeded("memory", HumanUnits.size(limits.memoryBytes())));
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

  /** Releases reserved memory. */
  public void release(long bytes) {
    long before =
        reservedBytes.getAndAccumulate(
            bytes, (reserved, released) -> Math.max(0, reserved - released));
    if (isBranch()) {
      root.release(Math.min(before, bytes));
    } else {
      memory.release(TAG, Math.min(before, bytes));
    }
  }

  /** Releases the memory that was reserved since {@link #reservedBytes} had the given value. */
  public void releaseAbove(long earlierBytes) {
    release(Math.max(0, reservedBytes.get() - earlierBytes));
  }

  /** Forgets the exceeded limit, for a caller that repeats the failed part with less data. */
  public void forgetExceeded() {
    exceeded = "";
    root.exceeded = "";
  }

  /** Adds to the counter, or returns false if that would exceed the limit. */
  private static boolean add(AtomicLong used, long amount, long limit) {
    long before = used.get();
    while (amount <= limit - before) {
      long seen = used.compareAndExchange(before, before + amount);
      if (seen == before) {
        return true;
      }
      before = seen;
    }
    return false;
  }

  /** Counts a searched partition. */
  public void partition() {
    root.partitions.incrementAndGet();
  }

  /** Counts candidate pages returned by the index. */
  public void candidatePages(int pages) {
    root.pagesCandidate.addAndGet(pages);
  }

  /** Counts an opened page. */
  public void pageDecoded() {
    root.pagesDecoded.incrementAndGet();
  }

  public void rowsMatched(long rows) {
    root.rowsMatched.addAndGet(rows);
  }

  /** Adds another server's work to the statistics. It does not count against the limits. */
  public void include(SearchStatistics remote) {
    root.partitions.addAndGet(remote.partitions());
    root.pagesCandidate.addAndGet(remote.pagesCandidate());
    root.pagesDecoded.addAndGet(remote.pagesDecoded());
    root.remoteBytesDecoded.addAndGet(remote.bytesDecoded());
    root.rowsMatched.addAndGet(remote.rowsMatched());
  }

  /** Records that retention rules affect the result. */
  public void thinned(ThinnedRange range) {
    root.thinned.merge(range.signal(), range, ThinnedRange::span);
  }

  /** The ranges in which retention rules affect the result so far: one per signal, by name. */
  public List<ThinnedRange> thinned() {
    Map<String, ThinnedRange> all = new TreeMap<>(root.thinned);
    root.thinnedSources.forEach(source ->
        source.get().ifPresent(range -> all.merge(range.signal(), range, ThinnedRange::span)));
    return List.copyOf(all.values());
  }

  /** Adds a source of {@link #thinned()}, for a read that learns its range only at its end. */
  public void addThinnedSource(Supplier<Optional<ThinnedRange>> source) {
    root.thinnedSources.add(source);
  }

  /** The usage so far. */
  public SearchStatistics statistics() {
    return new SearchStatistics(
        root.partitions.get(),
        root.pagesCandidate.get(),
        root.pagesDecoded.get(),
        root.bytesDecoded.get() + root.remoteBytesDecoded.get(),
        root.rowsMatched.get(),
        elapsedNanos());
  }

  /** Releases the memory. */
  @Override
  public void close() {
    release(Long.MAX_VALUE);
    largePages.close();
  }
}
