package io.heliograph.storage;

import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.time.UnixNanos;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * The server state that retention depends on: the trusted time, the periods of retention rules, the
 * limits in force and the free disk space.
 *
 * <p>Retention measures age by the log's time, so that replicas drop the same data. That time can
 * fail in two ways. One frame from a server with a wrong clock could make all data expire. And the
 * time stops while a full disk rejects writes, so no data would expire to free the disk. The
 * trusted time, which has passed even if the wall clock is wrong, covers both cases. See
 * docs/adr/0020-wrong-clocks.md.
 *
 * <p>Example, at a trusted time of 12:00. {@link #retentionTime} returns a log time of 11:00
 * unchanged, and also one of 12:00:40, which is within the tolerated skew. For a log time in the
 * next year, it returns 12:00. While writes are rejected, it returns 12:00 for any log time.
 *
 * <p>Thread-safe.
 */
public final class RetentionGuard {

  /** The clock skew between servers that is tolerated without delaying retention. */
  private static final long SKEW_NANOS = Duration.ofMinutes(1).toNanos();

  private record Lowered(String problem, long deadlineUnixNanos) {}

  private final LongSupplier trustedUnixNanos;
  private final InstantSource wallClock;
  private final Duration loweringDelay;
  private final LimitsInForce limits = new LimitsInForce();
  private final SizeDrops drops = new SizeDrops();
  private final Map<String, Lowered> lowered = new ConcurrentSkipListMap<>();
  private final DiskSpace disk;
  private final Duration sizeDelay;
  private final Map<String, SizePressure> pressures = new ConcurrentSkipListMap<>();
  private volatile RulePeriods rules = RulePeriods.UNKNOWN;
  private volatile VolumeShares volume = VolumeShares.UNLIMITED;
  private volatile boolean isLogRejecting;

  /**
   * Creates a guard under which nothing expires before the first {@link #rulesRead}.
   *
   * @param trustedUnixNanos a time that has passed even if the wall clock is wrong
   * @param sizeDelay how long a size limit waits before it drops data that rules keep
   * @param loweringDelay how long a lowered limit waits before it drops most of the data
   */
  public RetentionGuard(
      LongSupplier trustedUnixNanos,
      InstantSource wallClock,
      DiskSpace disk,
      Duration sizeDelay,
      Duration loweringDelay) {
    this.wallClock = wallClock;
    this.loweringDelay = loweringDelay;
    this.trustedUnixNanos = trustedUnixNanos;
    this.disk = disk;
    this.sizeDelay = sizeDelay;
  }

  /** Creates a guard under which lowered limits apply at once. */
  public RetentionGuard(LongSupplier trustedUnixNanos, DiskSpace disk, Duration sizeDelay) {
    this(trustedUnixNanos, InstantSource.system(), disk, sizeDelay, Duration.ZERO);
  }

  /** Creates a guard for stores that do not wait for retention rules. */
  public RetentionGuard(LongSupplier trustedUnixNanos, DiskSpace disk) {
    this(trustedUnixNanos, disk, Duration.ofHours(1));
    rules = RulePeriods.NONE;
  }

  /** Returns a guard that trusts every time in the log and assumes unlimited disk space. */
  public static RetentionGuard none() {
    return new RetentionGuard(() -> Long.MAX_VALUE, DiskSpace.UNLIMITED);
  }

  public DiskSpace disk() {
    return disk;
  }

  public long trustedUnixNanos() {
    return trustedUnixNanos.getAsLong();
  }

  public Duration sizeDelay() {
    return sizeDelay;
  }

  public Duration loweringDelay() {
    return loweringDelay;
  }

  public LimitsInForce limits() {
    return limits;
  }

  public SizeDrops drops() {
    return drops;
  }

  public VolumeShares volume() {
    return volume;
  }

  public void shareVolume(VolumeShares shares) {
    volume = shares;
  }

  /** The reading that the wall clock will have at a trusted time. */
  public Instant wallTimeAt(long unixNanos) {
    return wallClock.instant().plusNanos(unixNanos - trustedUnixNanos());
  }

  /** Replaces one store's part of {@link #loweredLimits}, which ends at a trusted time. */
  public void reportLowered(String store, String problem, long deadlineUnixNanos) {
    lowered.put(store, new Lowered(problem, deadlineUnixNanos));
  }

  /** The deletions that lowered limits have announced. */
  public Optional<Blocker> loweredLimits() {
    return lowered.values().stream()
        .filter(it -> trustedUnixNanos() < it.deadlineUnixNanos)
        .map(Lowered::problem)
        .reduce((first, second) -> first + "; " + second)
        .map(problem -> new Blocker(problem, Remedy.RESTORE_LIMIT));
  }

  public RulePeriods rules() {
    return rules;
  }

  /** Replaces the periods of rules. They must have been read after this server started. */
  public void rulesRead(RulePeriods periods) {
    rules = periods;
  }

  /** Replaces one store's part of {@link #sizePressure}. */
  public void report(String signal, SizePressure pressure) {
    pressures.put(signal, pressure);
  }

  /** The effects of the size limits of all stores. */
  public SizePressure sizePressure() {
    return new SizePressure(
        pressures.values().stream().flatMap(it -> it.thinnings().stream()).toList(),
        pressures.values().stream().flatMap(it -> it.risks().stream()).toList());
  }

  /** Records whether the log rejected the last time frame. */
  public void logRejects(boolean isRejecting) {
    isLogRejecting = isRejecting;
  }

  /** Whether writes are rejected. The log's time may then stall, so retention cannot rely on it. */
  public boolean areWritesRejected() {
    return isLogRejecting || disk.isFull();
  }

  /** The given time, or the trusted time if the given one is in the future. */
  public long limit(long unixNanos) {
    return limit(unixNanos, trustedUnixNanos());
  }

  /** The given time, or the bound if the time exceeds it by more than the tolerated skew. */
  public static long limit(long unixNanos, long boundUnixNanos) {
    return unixNanos - SKEW_NANOS <= boundUnixNanos ? unixNanos : boundUnixNanos;
  }

  /** Returns a clock that applies this limit to every reading of the given clock. */
  public InstantSource limited(InstantSource clock) {
    return () -> Instant.EPOCH.plusNanos(limit(UnixNanos.of(clock.instant())));
  }

  /**
   * The time at which the age of data is measured: the log's time, so that replicas drop the same
   * data, but never a time in the future. While writes are rejected it is the trusted time.
   */
  public long retentionTime(long logUnixNanos) {
    long trusted = trustedUnixNanos.getAsLong();
    return trusted != Long.MAX_VALUE && areWritesRejected() ? trusted : limit(logUnixNanos);
  }
}
