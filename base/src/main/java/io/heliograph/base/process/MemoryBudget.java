package io.heliograph.base.process;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.HumanUnits;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A memory limit with reservations tagged by purpose. A reservation that would exceed the limit is
 * rejected and reserves nothing. Thread-safe.
 *
 * <p>Budgets form a tree: a reservation in a {@linkplain #part part} also counts against its
 * parent. All parts of a server descend from {@link ProcessBudget#MEMORY}. Their limits add up to
 * more than that, so that one use can have the memory that the others do not need.
 *
 * <p>A greedy use must not leave the others without memory. A part of a {@linkplain #shared shared}
 * budget may therefore hold at most twice what stays free. For example, of 300 MiB, one tenant's
 * queries get 200 MiB, and two tenants' 120 MiB each. A third tenant can then still have 40 MiB.
 *
 * <p>{@linkplain #charge Charges} can still take everything. A part may therefore always hold 1/128
 * of its shared budget, for which the root may exceed its limit by a quarter.
 */
public final class MemoryBudget {

  private static final int HELD_PER_FREE = 2;
  private static final int GUARANTEED_DIVISOR = 128;
  private static final int OVERDRAFT_DIVISOR = 4;

  private enum Kind {
    PLAIN,
    SHARED,
    PRIORITY,
    CHARGING
  }

  private final Kind kind;
  private final long limitBytes;
  private final @Nullable MemoryBudget parent;
  private final @Nullable MemoryBudget sharedRoot;
  private final AtomicLong used = new AtomicLong();
  private final ConcurrentMap<String, AtomicLong> byTag = new ConcurrentHashMap<>();

  /** Creates a budget without a parent, for tools and tests. */
  public MemoryBudget(long limitBytes) {
    this(limitBytes, null, Kind.PLAIN);
  }

  private MemoryBudget(long limitBytes, @Nullable MemoryBudget parent, Kind kind) {
    checkArgument(limitBytes > 0, "invalid memory limit: %s (expected: > 0)", limitBytes);
    this.limitBytes = limitBytes;
    this.parent = parent;
    this.kind = kind;
    sharedRoot = kind == Kind.SHARED ? this : parent == null ? null : parent.sharedRoot;
  }

  /** Creates a budget of which no part can take all that is free. */
  public static MemoryBudget shared(long limitBytes) {
    return new MemoryBudget(limitBytes, null, Kind.SHARED);
  }

  /** Creates a child budget, for callers that may use only part of this one. */
  public MemoryBudget part(long limitBytes) {
    return new MemoryBudget(limitBytes, this, Kind.PLAIN);
  }

  /** Creates a child budget of which no part can take all that is free. */
  public MemoryBudget sharedPart(long limitBytes) {
    return new MemoryBudget(limitBytes, this, Kind.SHARED);
  }

  /**
   * Creates a child budget that may take all that is free. This is for short work that its client
   * repeats until it fits, and that would otherwise never fit beside a little state.
   */
  public MemoryBudget priorityPart(long limitBytes) {
    return new MemoryBudget(limitBytes, this, Kind.PRIORITY);
  }

  /**
   * Creates a child budget that {@linkplain #charge charges} each reservation, and rejects none.
   */
  public MemoryBudget chargingPart() {
    return new MemoryBudget(Long.MAX_VALUE, this, Kind.CHARGING);
  }

  /** Reserves {@code bytes} for {@code tag}; returns false if they are not free. */
  public boolean tryReserve(String tag, long bytes) {
    assert bytes >= 0 : "bytes: " + bytes + " (expected: >= 0)";
    if (kind == Kind.CHARGING) {
      charge(tag, bytes);
      return true;
    }
    boolean isGuaranteed = bytes <= guaranteedBytes();
    return bytes == 0
        || ((isGuaranteed || bytes <= fairBytes())
            && tryReserveWithParents(tag, bytes, isGuaranteed));
  }

  private boolean tryReserveWithParents(String tag, long bytes, boolean isGuaranteed) {
    if (!tryAdd(tag, bytes, limit(isGuaranteed))) {
      return false;
    }
    if (parent != null && !parent.tryReserveWithParents(tag, bytes, isGuaranteed)) {
      add(tag, -bytes);
      return false;
    }
    return true;
  }

  private long limit(boolean isGuaranteed) {
    return isGuaranteed && parent == null && kind == Kind.SHARED
        ? LongMath.saturatedAdd(limitBytes, limitBytes / OVERDRAFT_DIVISOR)
        : limitBytes;
  }

  private boolean tryAdd(String tag, long bytes, long limit) {
    long current = used.get();
    while (bytes <= limit - current) {
      long seen = used.compareAndExchange(current, current + bytes);
      if (seen == current) {
        tag(tag).addAndGet(bytes);
        return true;
      }
      current = seen;
    }
    return false;
  }

  /**
   * Reserves {@code bytes} for {@code tag}.
   *
   * @throws CapacityExceededException if they are not free
   */
  public void reserve(String tag, long bytes) {
    if (!tryReserve(tag, bytes)) {
      throw new CapacityExceededException(
          "not enough memory for "
              + tag
              + ": "
              + HumanUnits.size(bytes)
              + " needed, "
              + HumanUnits.size(freeBytes())
              + " free");
    }
  }

  /**
   * Counts {@code bytes} even beyond the limit, so that other uses get less. This is for work that
   * must not fail, such as indexing acknowledged data. The caller needs a bound of its own.
   */
  public void charge(String tag, long bytes) {
    add(tag, bytes);
    if (parent != null) {
      parent.charge(tag, bytes);
    }
  }

  /** Returns bytes that were reserved or charged. */
  public void release(String tag, long bytes) {
    charge(tag, -bytes);
  }

  /** Sets the charge for state whose size is measured. The tag must have one writer. */
  public void chargeTotal(String tag, long bytes) {
    charge(tag, bytes - usedBytes(tag));
  }

  /** Returns everything to the parent. Call it only after all users of this part have ended. */
  public void releaseAll() {
    byTag.keySet().forEach(tag -> chargeTotal(tag, 0));
  }

  private void add(String tag, long bytes) {
    used.addAndGet(bytes);
    long remaining = tag(tag).addAndGet(bytes);
    assert remaining >= 0 : "released more than reserved: " + tag;
  }

  private AtomicLong tag(String tag) {
    return byTag.computeIfAbsent(tag, name -> new AtomicLong());
  }

  /** The largest reservation that would succeed now. */
  public long freeBytes() {
    long guaranteed = Math.min(unusedBytes(true), guaranteedBytes());
    return Math.max(Math.max(0, guaranteed), Math.min(unusedBytes(false), fairBytes()));
  }

  private long unusedBytes(boolean isGuaranteed) {
    long unused = limit(isGuaranteed) - used.get();
    return parent == null ? unused : Math.min(unused, parent.unusedBytes(isGuaranteed));
  }

  /** The unused part of the guarantee; negative if this part holds more. */
  private long guaranteedBytes() {
    return sharedRoot == null || kind == Kind.SHARED
        ? 0
        : sharedRoot.limitBytes / GUARANTEED_DIVISOR - used.get();
  }

  /** The largest x for which {@code used + x <= HELD_PER_FREE * (free - x)}. */
  private long fairBytes() {
    return sharedRoot == null || kind == Kind.SHARED || kind == Kind.PRIORITY
        ? Long.MAX_VALUE
        : (HELD_PER_FREE * sharedRoot.unusedBytes(false) - used.get()) / (HELD_PER_FREE + 1);
  }

  public long usedBytes() {
    return used.get();
  }

  public long usedBytes(String tag) {
    AtomicLong bytes = byTag.get(tag);
    return bytes == null ? 0 : bytes.get();
  }

  /** The purposes that have had a reservation. */
  public Set<String> tags() {
    return Set.copyOf(byTag.keySet());
  }

  public long limitBytes() {
    return limitBytes;
  }
}
