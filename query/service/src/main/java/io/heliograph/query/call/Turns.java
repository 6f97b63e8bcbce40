package io.heliograph.query.call;

import io.grpc.Status;
import io.heliograph.storage.budget.MemoryBudget;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets calls run, a bounded number at a time, while others wait in line. Thread-safe.
 *
 * <p>Tenants don't hold up each other. Each has a line of its own, and turns go round. A tenant
 * gets another turn only while it has less than three times as many as are free: alone it has three
 * quarters of them, so that the next tenant finds one, however long the first one's calls take. The
 * same holds for places in the lines, and a tenant can have three quarters of the memory.
 */
final class Turns {

  private static final int SHARE = 3;

  /** Of a request that was read, for each byte that was sent; small messages grow most. */
  private static final int MEMORY_PER_BYTE = 20;

  /** Nobody knows when a turn ends; most take less. */
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  private static final String REQUESTS = "requests";

  /** The state that a tenant's calls share while there are any. */
  private static final class Tenant {

    final String name;
    final MemoryBudget memory;
    final Deque<Place> line = new ArrayDeque<>();
    int running;

    Tenant(String name, MemoryBudget memory) {
      this.name = name;
      this.memory = memory;
    }
  }

  /** A place in a line. */
  private static final class Place {

    final Condition changed;
    boolean isReached;

    Place(Condition changed) {
      this.changed = changed;
    }
  }

  private final String what;
  private final int count;
  private final int waitingMax;
  private final MemoryBudget memory;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition idle = lock.newCondition();

  /** In the order in which they get turns. */
  private final Map<String, Tenant> tenants = new LinkedHashMap<>();

  private int running;
  private int waiting;
  private long refused;

  /**
   * @param what takes turns, for people
   * @param count of turns
   * @param waitingMax calls that may wait at a time
   * @param memory of all calls
   */
  Turns(String what, int count, int waitingMax, MemoryBudget memory) {
    this.what = what;
    this.count = count;
    this.waitingMax = waitingMax;
    this.memory = memory;
  }

  /** The right to run, until it is closed. */
  final class Turn implements AutoCloseable {

    private final Tenant tenant;
    private final long requestBytes;

    private Turn(Tenant tenant, long requestBytes) {
      this.tenant = tenant;
      this.requestBytes = requestBytes;
    }

    /** The memory that the tenant's calls can have together. */
    MemoryBudget memory() {
      return tenant.memory;
    }

    @Override
    public void close() {
      lock.lock();
      try {
        tenant.memory.release(REQUESTS, requestBytes);
        end(tenant);
        forgetIfIdle(tenant);
      } finally {
        lock.unlock();
      }
    }
  }

  /**
   * Takes a turn, or waits for one.
   *
   * @param sizeBytes of the request, as it was sent
   * @throws io.grpc.StatusRuntimeException RESOURCE_EXHAUSTED if too many wait, or none ends in
   *     time; CANCELLED if the client goes away
   * @throws io.heliograph.storage.file.CapacityExceededException if there is no memory for the
   *     request
   */
  Turn take(String tenantName, long sizeBytes, Client client, Duration patience)
      throws InterruptedException {
    lock.lock();
    Tenant tenant =
        tenants.computeIfAbsent(
            tenantName,
            name -> new Tenant(name, memory.part(memory.limitBytes() / (SHARE + 1) * SHARE)));
    long requestBytes = MEMORY_PER_BYTE * sizeBytes;
    boolean isTaken = false;
    try {
      tenant.memory.reserve(REQUESTS, requestBytes);
      try {
        if (!tenant.line.isEmpty() || !mayRun(tenant)) {
          await(tenant, client, patience);
        } else {
          begin(tenant);
        }
        isTaken = true;
        return new Turn(tenant, requestBytes);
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

  private boolean mayRun(Tenant tenant) {
    return tenant.running < SHARE * (count - running);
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

  /** Waits until nobody has a turn, but not for ever. */
  void awaitIdle(Duration patience) throws InterruptedException {
    lock.lock();
    try {
      long leftNanos = patience.toNanos();
      while (running > 0 && leftNanos > 0) {
        leftNanos = idle.awaitNanos(leftNanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns when the tenant has a turn more. */
  private void await(Tenant tenant, Client client, Duration patience) throws InterruptedException {
    if (tenant.line.size() >= SHARE * (waitingMax - waiting)) {
      throw exhausted("too many at a time");
    }
    Place place = new Place(lock.newCondition());
    tenant.line.add(place);
    waiting++;
    try {
      client.onCancel(() -> wake(place));
      long leftNanos = patience.toNanos();
      while (!place.isReached && !client.isCancelled() && leftNanos > 0) {
        leftNanos = place.changed.awaitNanos(leftNanos);
      }
    } catch (InterruptedException e) {
      if (place.isReached) {
        end(tenant);
      }
      throw e;
    } finally {
      // Who has reached a turn has left the line.
      if (!place.isReached) {
        tenant.line.remove(place);
        waiting--;
      }
    }
    if (!place.isReached) {
      throw client.isCancelled()
          ? Status.CANCELLED.withDescription("the client went away").asRuntimeException()
          : exhausted("none ended within " + patience);
    }
  }

  private RuntimeException exhausted(String problem) {
    refused++;
    return Refusal.of(
        "%s: %s; %d run and %d wait (expected: fewer at once, or the same later)"
            .formatted(what, problem, running, waiting),
        RETRY_AFTER);
  }

  QueryLoad load() {
    lock.lock();
    try {
      return new QueryLoad(running, waiting, refused);
    } finally {
      lock.unlock();
    }
  }

  private void wake(Place place) {
    lock.lock();
    try {
      place.changed.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Gives free turns to waiting tenants; one that gets a turn is the last to get the next. */
  private void grant() {
    for (Optional<Tenant> next = next(); next.isPresent(); next = next()) {
      Tenant tenant = next.get();
      begin(tenant);
      waiting--;
      Place first = tenant.line.remove();
      first.isReached = true;
      first.changed.signal();
      tenants.remove(tenant.name);
      tenants.put(tenant.name, tenant);
    }
  }

  private Optional<Tenant> next() {
    return tenants.values().stream()
        .filter(tenant -> !tenant.line.isEmpty() && mayRun(tenant))
        .findFirst();
  }

  private void forgetIfIdle(Tenant tenant) {
    if (tenant.running == 0 && tenant.line.isEmpty()) {
      tenants.remove(tenant.name, tenant);
    }
  }
}
