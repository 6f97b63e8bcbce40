package io.heliograph.base.process;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The memory of lasting state that grows with users' input: alerts, documents and baselines.
 * Thread-safe.
 *
 * <p>Running queries must not decide whether an alert can fire. So this state has a limit of its
 * own, and is charged to a {@link MemoryBudget} without asking it.
 *
 * <p>Parts form a tree, such as the process, a tenant and a rule. Each may hold twice the room that
 * it leaves in its parent. For example, of 270 MB, a tenant can have 180 MB, and one of its rules
 * 120 MB. That rule leaves 40 MB for the tenant's next rule, and 100 MB for another tenant.
 */
public final class StateMemory {
  private static final String TAG = "alerts, documents and baselines";

  /** A quarter of the heap. */
  public static final StateMemory OF_THIS_PROCESS =
      new StateMemory(ProcessBudget.MEMORY, ProcessBudget.OF_THIS_PROCESS.heapBytes() / 4);

  /** Shared by the whole tree. */
  private record Root(MemoryBudget budget, long limitBytes) {}

  /** Guards the numbers of all parts. */
  private final Root root;

  private final @Nullable StateMemory parent;
  private final Map<String, StateMemory> named = new ConcurrentHashMap<>(0);
  private long usedBytes;

  public StateMemory(MemoryBudget budget, long limitBytes) {
    this(new Root(budget, limitBytes), null);
  }

  private StateMemory(Root root, @Nullable StateMemory parent) {
    this.root = root;
    this.parent = parent;
  }

  /** The part that all state of a tenant shares. */
  public StateMemory ofTenant(String tenant) {
    return named.computeIfAbsent(tenant, _ -> newPart());
  }

  /** Creates an empty part. Its holder must {@code use(0)} when the state is gone. */
  public StateMemory newPart() {
    return new StateMemory(root, this);
  }

  /** Sets the size of a part without parts of its own, even beyond its share. */
  public void use(long bytes) {
    synchronized (root) {
      long added = bytes - usedBytes;
      for (StateMemory part = this; part != null; part = part.parent) {
        part.usedBytes += added;
      }
      root.budget.charge(TAG, added);
    }
  }

  /** As {@link #use}, but returns false if the part would grow beyond its share. */
  public boolean tryUse(long bytes) {
    synchronized (root) {
      boolean fits = bytes - usedBytes <= roomBytes();
      if (fits) {
        use(bytes);
      }
      return fits;
    }
  }

  public long usedBytes() {
    synchronized (root) {
      return usedBytes;
    }
  }

  /** How much this part may grow now. */
  public long roomBytes() {
    synchronized (root) {
      return Math.max(
          0,
          parent == null ? root.limitBytes - usedBytes : (2 * parent.roomBytes() - usedBytes) / 3);
    }
  }
}
