package io.heliograph.query.call;

import io.grpc.Status;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.syntax.GoDuration;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the number of concurrent calls and queues the rest. Thread-safe.
 *
 * <p>Queueing is fair: each tenant has its own queue, and slots are granted round-robin. A tenant
 * gets another slot only while it holds fewer than three times as many as are free. A single tenant
 * can thus hold three quarters of the slots, and the next tenant finds a free one however long
 * those calls take. The same rule applies to queue capacity.
 *
 * <p>Several tenants together can still fill all slots. A tenant without a running call then takes
 * one of the spare slots.
 */
final class QuerySlots {

  private static final int MAX_HELD_PER_FREE = 3;

  /** Memory of a parsed request per serialized byte. Small messages expand the most. */
  private static final int MEMORY_PER_BYTE = 20;

  /** The time until a slot is free is unknown; most calls are shorter than this. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private static final String REQUESTS = "requests";

  /** The state shared by a tenant's running and queued calls. */
  private static final class Tenant {

    final String name;
    final MemoryBudget memory;
    final Deque<Waiter> queue = new ArrayDeque<>();
    int running;

    Tenant(String name, MemoryBudget memory) {
      this.name = name;
      this.memory = memory;
    }
  }

  /** A queued call. */
  private static final class Waiter {

    final Condition changed;
    boolean isGranted;

    Waiter(Condition changed) {
      this.changed = changed;
    }
  }

  private final String callKind;
  private final int count;
  private final int spare;
  private final int waitingMax;
  private final TenantMemories memories;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition idle = lock.newCondition();

  /** The tenants, in the order in which they get slots. */
  private final Map<String, Tenant> tenants = new LinkedHashMap<>();

  private int running;
  private int waiting;
  private long rejected;

  /**
   * @param callKind the kind of call, for error messages
   * @param count the number of slots
   * @param spare the number of further slots, for tenants without a running call
   * @param waitingMax the queue capacity
   */
  QuerySlots(String callKind, int count, int spare, int waitingMax, TenantMemories memories) {
    this.callKind = callKind;
    this.count = count;
    this.waitingMax = waitingMax;
    this.spare = spare;
    this.memories = memories;
  }

  /** A slot, held until closed. Confined to one thread at a time. */
  final class Slot implements AutoCloseable {

    private Tenant tenant;
    private final long requestBytes;
    private boolean isHeld = true;

    private Slot(Tenant tenant, long requestBytes) {
      this.tenant = tenant;
      this.requestBytes = requestBytes;
    }

    /** The memory budget shared by the tenant's calls. */
    MemoryBudget memory() {
      return tenant.memory;
    }

    /** Lets other calls use the slot, until {@link #resume}. */
    void pause() {
      lock.lock();
      try {
        if (isHeld) {
          isHeld = false;
          end(tenant);
          forgetIfIdle(tenant);
        }
      } finally {
        lock.unlock();
      }
    }

    /**
     * Waits for a slot again, ahead of the tenant's calls that have not started. A call that has
     * sent a part of its response is not rejected.
     */
    void resume(Client client) throws InterruptedException {
      lock.lock();
      tenant = tenant(tenant.name);
      try {
        if (mayRun(tenant)) {
          begin(tenant);
        } else {
          Waiter waiter = new Waiter(lock.newCondition());
          tenant.queue.addFirst(waiter);
          await(tenant, waiter, client, Duration.ofNanos(Long.MAX_VALUE));
        }
        isHeld = true;
      } finally {
        forgetIfIdle(tenant);
        lock.unlock();
      }
    }

    @Override
    public void close() {
      tenant.memory.release(REQUESTS, requestBytes);
      pause();
    }
  }

  /**
   * Acquires a slot, waiting if necessary.
   *
   * @param sizeBytes the serialized size of the request
   * @throws io.grpc.StatusRuntimeException RESOURCE_EXHAUSTED if the queue is full or the wait
   *     times out; CANCELLED if the client disconnects
   * @throws io.heliograph.base.file.CapacityExceededException if there is no memory for the request
   */
  Slot take(String tenantName, long sizeBytes, Client client, Duration timeout)
      throws InterruptedException {
    lock.lock();
    Tenant tenant = tenant(tenantName);
    long requestBytes = MEMORY_PER_BYTE * sizeBytes;
    boolean isTaken = false;
    try {
      tenant.memory.reserve(REQUESTS, requestBytes);
      try {
        if (!tenant.queue.isEmpty() || !mayRun(tenant)) {
          await(tenant, enqueue(tenant), client, timeout);
        } else {
          begin(tenant);
        }
        isTaken = true;
        return new Slot(tenant, requestBytes);
      } finally {
        if (!isTaken) {
          tenant.memory.release(REQUESTS, requestBytes);
        }
      }
    } finally {
      forgetIfIdle(tenant);
      lock.unlock();
    }
  }

  /** As {@link #take}, but returns no slot if the call would have to wait. */
  Optional<Slot> takeIfFree(String tenantName, long sizeBytes, Client client)
      throws InterruptedException {
    lock.lock();
    try {
      Tenant tenant = tenants.get(tenantName);
      boolean isFree =
          tenant == null ? running < count + spare : tenant.queue.isEmpty() && mayRun(tenant);
      return isFree
          ? Optional.of(take(tenantName, sizeBytes, client, Duration.ZERO))
          : Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  private Tenant tenant(String name) {
    return tenants.computeIfAbsent(name, _ -> new Tenant(name, memories.of(name)));
  }

  private boolean mayRun(Tenant tenant) {
    return tenant.running == 0
        ? running < count + spare
        : tenant.running < MAX_HELD_PER_FREE * (count - running);
  }

  private void begin(Tenant tenant) {
    tenant.running++;
    running++;
  }

  private void end(Tenant tenant) {
    tenant.running--;
    running--;
    grant();
    if (running == 0) {
      idle.signalAll();
    }
  }

  /** Waits until all slots are free or the timeout elapses. */
  void awaitIdle(Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long remainingNanos = timeout.toNanos();
      while (running > 0 && remainingNanos > 0) {
        remainingNanos = idle.awaitNanos(remainingNanos);
      }
    } finally {
      lock.unlock();
    }
  }

  private Waiter enqueue(Tenant tenant) {
    if (tenant.queue.size() >= MAX_HELD_PER_FREE * (waitingMax - waiting)) {
      throw exhausted(RetryableRejection.Kind.QUEUE_FULL, "concurrency limit reached");
    }
    Waiter waiter = new Waiter(lock.newCondition());
    tenant.queue.add(waiter);
    return waiter;
  }

  /** Blocks until a queued call is granted a slot. */
  private void await(Tenant tenant, Waiter waiter, Client client, Duration timeout)
      throws InterruptedException {
    waiting++;
    try {
      client.onCancel(() -> wake(waiter));
      long remainingNanos = timeout.toNanos();
      while (!waiter.isGranted && !client.isCancelled() && remainingNanos > 0) {
        remainingNanos = waiter.changed.awaitNanos(remainingNanos);
      }
    } catch (InterruptedException e) {
      if (waiter.isGranted) {
        end(tenant);
      }
      throw e;
    } finally {
      // A call that was granted a slot has already been dequeued.
      if (!waiter.isGranted) {
        tenant.queue.remove(waiter);
        waiting--;
      }
    }
    if (!waiter.isGranted) {
      throw client.isCancelled()
          ? Status.CANCELLED.withDescription("client disconnected").asRuntimeException()
          : exhausted(
              RetryableRejection.Kind.NO_FREE_SLOT,
              "no free slot within " + GoDuration.text(timeout.toNanos()));
    }
  }

  private RuntimeException exhausted(RetryableRejection.Kind kind, String problem) {
    rejected++;
    return RetryableRejection.of(
        kind,
        "server busy with %s: %s (%d running, %d queued); retry later"
            .formatted(callKind, problem, running, waiting),
        RETRY_AFTER);
  }

  QueryLoad load() {
    lock.lock();
    try {
      return new QueryLoad(running, waiting, rejected);
    } finally {
      lock.unlock();
    }
  }

  private void wake(Waiter waiter) {
    lock.lock();
    try {
      waiter.changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Grants free slots to waiting tenants. A tenant that gets one moves to the back. */
  private void grant() {
    for (Optional<Tenant> next = next(); next.isPresent(); next = next()) {
      Tenant tenant = next.get();
      begin(tenant);
      waiting--;
      Waiter first = tenant.queue.remove();
      first.isGranted = true;
      first.changed.signal();
      tenants.remove(tenant.name);
      tenants.put(tenant.name, tenant);
    }
  }

  private Optional<Tenant> next() {
    return tenants.values().stream()
        .filter(tenant -> !tenant.queue.isEmpty() && mayRun(tenant))
        .findFirst();
  }

  private void forgetIfIdle(Tenant tenant) {
    if (tenant.running == 0 && tenant.queue.isEmpty()) {
      tenants.remove(tenant.name, tenant);
    }
  }
}
