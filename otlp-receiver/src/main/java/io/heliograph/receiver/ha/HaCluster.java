package io.heliograph.receiver.ha;

import io.heliograph.receiver.ingest.RetryLaterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * This server's view of the replicas that scrape the same targets: its observations of the elected
 * one, and the held requests of the others. Thread-safe.
 */
public final class HaCluster {

  private final String name;
  private final Elections elections;
  private final long timeoutMillis;
  private final AtomicLong freeBytes;

  /** Silence counts from here, because this server may have been the one that was down. */
  private final long createdMillis;

  private final List<HeldRequest> held = new ArrayList<>();
  private Election observed = Election.NONE;
  private volatile long usedMillis;

  /**
   * @param freeBytes the memory that is left for the held requests of all clusters
   */
  HaCluster(
      String name, Elections elections, long timeoutMillis, AtomicLong freeBytes, long nowMillis) {
    this.name = name;
    this.elections = elections;
    this.timeoutMillis = timeoutMillis;
    this.freeBytes = freeBytes;
    this.createdMillis = nowMillis;
    this.usedMillis = nowMillis;
  }

  /** Returns the election for a replica's request, after a failover to it if one is due. */
  public Election elect(String replica, long nowMillis) throws RetryLaterException {
    usedMillis = nowMillis;
    if (isDue(current(elections.read(name), nowMillis), replica, nowMillis)) {
      elections.update(
          name,
          stored -> {
            Election before = current(stored, nowMillis);
            return isDue(before, replica, nowMillis)
                ? new Election(replica, before.stored(), before.stored(), nowMillis)
                : stored;
          });
    }
    Election election = current(elections.read(name), nowMillis);
    if (election.replica().equals(replica)) {
      observe(election, ScrapeTimes.NONE, nowMillis);
    }
    return election;
  }

  private synchronized Election current(Election stored, long nowMillis) {
    observed = observed.at(nowMillis);
    return stored.at(nowMillis).plus(observed);
  }

  /* Silence alone needs longer, because a Prometheus with few targets is silent between scrapes. */
  private synchronized boolean isDue(Election election, String replica, long nowMillis) {
    if (election.replica().equals(replica)) {
      return false;
    }
    boolean isAhead =
        heldOf(replica)
            .anyMatch(request ->
                request.times().newestMillis() > election.stored().newestMillis()
                    && nowMillis - request.receivedMillis() >= timeoutMillis / 2);
    long silentMillis =
        Math.min(nowMillis - election.seenMillis(), Math.abs(nowMillis - createdMillis));
    return election.equals(Election.NONE) || silentMillis >= (isAhead ? 1 : 2) * timeoutMillis;
  }

  /** Records a request of the elected replica, and the times of its stored samples. */
  public synchronized void observe(Election election, ScrapeTimes times, long nowMillis) {
    observed = new Election(election.replica(), election.from(), times, nowMillis).plus(observed);
  }

  /** Without memory, the replica must keep the samples in its own write-ahead log. */
  public void hold(HeldRequest request) throws RetryLaterException {
    if (freeBytes.get() < request.sizeBytes()) {
      throw new RetryLaterException("this standby replica is too far ahead of the elected replica");
    }
    putBack(request);
  }

  /** Holds a request again whose samples could not be stored. */
  public synchronized void putBack(HeldRequest request) {
    freeBytes.addAndGet(-request.sizeBytes());
    held.add(request);
  }

  /** Removes a held request of a replica that has since been elected. */
  public synchronized Optional<HeldRequest> take(String replica) {
    Optional<HeldRequest> oldest = heldOf(replica).findFirst();
    oldest.ifPresent(request -> drop(request::equals));
    return oldest;
  }

  private Stream<HeldRequest> heldOf(String replica) {
    return held.stream().filter(request -> request.replica().equals(replica));
  }

  private synchronized void drop(Predicate<HeldRequest> isDropped) {
    freeBytes.addAndGet(held.stream().filter(isDropped).mapToLong(HeldRequest::sizeBytes).sum());
    held.removeIf(isDropped);
  }

  /** Shares this server's observations, and drops the held requests that no failover needs. */
  void publish(long nowMillis) throws RetryLaterException {
    elections.update(name, stored -> current(stored, nowMillis));
    Election election = elections.read(name);
    drop(request ->
        !(request.replica().equals(election.replica()) ? election.from() : election.stored())
            .precedes(request.times()));
  }

  /** Drops the requests from before a time, and returns whether none has arrived since. */
  boolean expire(long unixMillis) {
    drop(request -> request.receivedMillis() < unixMillis);
    return usedMillis < unixMillis;
  }
}
