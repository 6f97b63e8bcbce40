package io.heliograph.query.call;

import com.google.common.collect.Comparators;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Runs the parts of other servers' queries, within this server's limits. Thread-safe. */
public final class PartRunner {

  /** The ways to run a part. */
  public enum Slot {
    /** Waits for a query slot, like a query. */
    QUERY,
    /** Starts at once, on a query thread of its own. */
    UNQUEUED,
    /** Starts at once, on the calling virtual thread. For parts that mostly wait. */
    WAITING
  }

  /** The work of a part. */
  @FunctionalInterface
  public interface Part {
    void run() throws InterruptedException;
  }

  private final ReadWatermark watermark;
  private final CallRunner.Timeouts timeout;
  private final Budgets budgets;
  private final TenantMemories memories;
  private final QueryThreads workers;
  private final QuerySlots slots;
  private final QuerySlots unqueued;

  PartRunner(
      ReadWatermark watermark,
      CallRunner.Timeouts timeout,
      Budgets budgets,
      TenantMemories memories,
      QueryThreads workers,
      QuerySlots slots,
      QuerySlots unqueued) {
    this.watermark = watermark;
    this.timeout = timeout;
    this.budgets = budgets;
    this.memories = memories;
    this.workers = workers;
    this.slots = slots;
    this.unqueued = unqueued;
  }

  /** Starts a budget with the caller's limits, and the tenant's memory on this server. */
  public SearchBudget begin(
      String tenant, SearchBudget.Limits callerLimits, BooleanSupplier isAbandoned) {
    SearchBudget.Limits limits =
        new SearchBudget.Limits(
            callerLimits.time(),
            callerLimits.bytes(),
            callerLimits.rows(),
            budgets.limits().memoryBytes());
    return new SearchBudget(
        limits, memories.of(tenant), budgets.nanoTime(), isAbandoned, budgets.threads());
  }

  /** Waits for a precondition without a query slot, with the timeout of a strong read. */
  public void await(Call call, ResponseStream<?> caller, Precondition precondition)
      throws InterruptedException {
    if (!precondition.equals(Precondition.NONE)) {
      run(
          call,
          caller,
          Slot.WAITING,
          () -> precondition.await(call.tenant(), watermark, timeout.stores()));
    }
  }

  /**
   * Runs a part and waits for it.
   *
   * @throws io.grpc.StatusRuntimeException RESOURCE_EXHAUSTED if no slot becomes free in time
   */
  public void run(Call call, ResponseStream<?> caller, Slot slot, Part part)
      throws InterruptedException {
    Duration wait = Comparators.min(timeout.slot(), call.budget().timeLeft());
    try (QuerySlots.Slot held =
        (slot == Slot.QUERY ? slots : unqueued).take(call.tenant(), 0, caller, wait)) {
      switch (slot) {
        case QUERY, UNQUEUED -> workers.run(part::run);
        case WAITING -> part.run();
      }
    }
  }
}
