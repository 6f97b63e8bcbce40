package io.heliograph.storage.budget;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.HumanUnits;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A memory limit with reservations tagged by purpose. A reservation that would exceed the limit is
 * rejected and reserves nothing. A budget may have a parent, against which its reservations also
 * count. Thread-safe.
 */
public final class MemoryBudget {

  private final long limitBytes;
  private final @Nullable MemoryBudget parent;
  private final AtomicLong used = new AtomicLong();
  private final ConcurrentMap<String, AtomicLong> byTag = new ConcurrentHashMap<>();

  public MemoryBudget(long limitBytes) {
    this(limitBytes, null);
  }

  private MemoryBudget(long limitBytes, @Nullable MemoryBudget parent) {
    checkArgument(limitBytes > 0, "invalid memory limit: %s (expected: > 0)", limitBytes);
    this.limitBytes = limitBytes;
    this.parent = parent;
  }

  /** Creates a child budget, for callers that may use only part of this one. */
  public MemoryBudget part(long limitBytes) {
    return new MemoryBudget(limitBytes, this);
  }

  /** Reserves {@code bytes} for {@code tag}; returns false if that would exceed the limit. */
  public boolean tryReserve(String tag, long bytes) {
    assert bytes >= 0 : "bytes: " + bytes + " (expected: >= 0)";
    if (!tryReserveTagged(tag, bytes)) {
      return false;
    }
    if (parent != null && !parent.tryReserve(tag, bytes)) {
      releaseTagged(tag, bytes);
      return false;
    }
    return true;
  }

  private boolean tryReserveTagged(String tag, long bytes) {
    long current = used.get();
    while (bytes <= limitBytes - current) {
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
   * @throws CapacityExceededException if that would exceed the limit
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

  public void release(String tag, long bytes) {
    releaseTagged(tag, bytes);
    if (parent != null) {
      parent.release(tag, bytes);
    }
  }

  private void releaseTagged(String tag, long bytes) {
    used.addAndGet(-bytes);
    long remaining = tag(tag).addAndGet(-bytes);
    assert remaining >= 0 : "released more than reserved: " + tag;
  }

  private AtomicLong tag(String tag) {
    return byTag.computeIfAbsent(tag, name -> new AtomicLong());
  }

  private long freeBytes() {
    long free = limitBytes - used.get();
    return parent == null ? free : Math.min(free, parent.freeBytes());
  }

  public long usedBytes() {
    return used.get();
  }

  public long usedBytes(String tag) {
    AtomicLong bytes = byTag.get(tag);
    return bytes == null ? 0 : bytes.get();
  }

  public long limitBytes() {
    return limitBytes;
  }
}
