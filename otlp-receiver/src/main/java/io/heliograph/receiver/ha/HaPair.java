package io.heliograph.receiver.ha;

import static io.heliograph.receiver.ha.SeriesOwner.SCRAPE_INTERVAL_MILLIS;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.receiver.ingest.RetryLaterException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Decides which samples of a <em>pair</em> are duplicates. A pair is all Prometheus replicas with
 * equal cluster labels, usually two. Thread-safe.
 *
 * <p><b>Problem.</b> Two replicas scrape a target at different moments, so their samples differ in
 * time and value. Storing both doubles the samples, and can look like a counter reset. Storing only
 * one replica loses data, because equal cluster labels do not prove that two senders have the same
 * series: agents scrape one node each, a metric's own label {@code cluster} joins unrelated pairs,
 * and one replica can lose a target.
 *
 * <p><b>Approach.</b> Each series has a {@linkplain SeriesOwner owner}, at first the replica that
 * sends it first. The owner's samples are stored. Another replica's sample is dropped only if the
 * stored samples of that series reach its time. Until then, its request is {@linkplain HeldRequest
 * held}. If the owner stops sending the series, the other replica becomes the owner, and its held
 * samples fill the gap.
 *
 * <p>Owners alone would split a histogram's buckets among both replicas, and are lost in a restart.
 * The replicas therefore also have a stored {@link Election}. The elected replica becomes the owner
 * of every series that it sends, and its {@link ScrapeTimes} stand in for unknown owners.
 *
 * <p><b>Example.</b> The timeout and the scrape interval are 15 s. Replica a is elected, and
 * scrapes at 0, 15, 30 s. Replica b scrapes at 7, 22, 37 s.
 *
 * <ul>
 *   <li>Both send series x. The sample at 7 s is held, and dropped once that at 15 s is stored.
 *   <li>Only b sends y. It owns y, so 7, 22 and 37 are stored on arrival.
 *   <li>Replica a loses the target of z after 0 s. The sample at 7 s proves nothing, but that at 22
 *       s shows that a has missed a scrape. One timeout later, at 37 s, b becomes the owner, and
 *       the next request stores 7 and 22.
 *   <li>If a stops altogether after 0 s, b is elected by its request at 22 s, and stores 7 and 22
 *       of all series.
 * </ul>
 */
final class HaPair {

  /**
   * The state that a server's pairs share.
   *
   * @param freeBytes the memory that is left for held requests
   */
  record Shared(
      Elections elections,
      boolean hasPeers,
      long timeoutMillis,
      long heldBytesMax,
      AtomicLong freeBytes) {}

  final String tenant;
  final String name;
  private final Shared shared;
  private final long timeoutMillis;

  /** Silence counts from here, because this server may have been the one that was down. */
  private final long createdMillis;

  private final List<HeldRequest> held = new ArrayList<>();
  private Election observed = Election.NONE;
  private volatile boolean isFirstElection;
  private volatile long usedMillis;
  private volatile long duplicateMillis;

  HaPair(String tenant, String name, Shared shared, long nowMillis) {
    this.tenant = tenant;
    this.name = name;
    this.shared = shared;
    this.timeoutMillis = shared.timeoutMillis;
    this.createdMillis = nowMillis;
    this.usedMillis = nowMillis;
    this.duplicateMillis = nowMillis;
  }

  /** Returns the election for a replica's request, after a failover to it if one is due. */
  Election elect(String replica, long nowMillis) throws RetryLaterException {
    usedMillis = nowMillis;
    Election election = current(shared.elections.read(name), nowMillis);
    if (isDue(election, replica, nowMillis)) {
      if (election.equals(Election.NONE)) {
        isFirstElection = true;
      }
      shared.elections.update(
          name,
          stored -> {
            Election before = current(stored, nowMillis);
            return isDue(before, replica, nowMillis)
                ? new Election(replica, before.stored(), before.stored(), nowMillis)
                : stored;
          });
      election = current(shared.elections.read(name), nowMillis);
    }
    if (election.replica().equals(replica)) {
      observe(election, ScrapeTimes.NONE, nowMillis);
    }
    return election;
  }

  /** Adds this server's observations to a stored election. */
  synchronized Election current(Election stored, long nowMillis) {
    observed = observed.at(nowMillis);
    return stored.at(nowMillis).plus(observed);
  }

  /*
   * Silence alone proves nothing, because a Prometheus with few targets is silent between scrapes.
   * The replica must also have waited with samples that are newer than all stored ones, and the
   * elected replica's next scrape must be due. With scrapes at 23 and 53 s, another replica's sample
   * at 29 s would otherwise cause a failover at 40 s, and the replicas could take turns forever.
   */
  private synchronized boolean isDue(Election election, String replica, long nowMillis) {
    long silentMillis =
        Math.min(nowMillis - election.seenMillis(), Math.abs(nowMillis - createdMillis));
    if (election.replica().equals(replica)
        || silentMillis < timeoutMillis
        || election.equals(Election.NONE)) {
      return election.equals(Election.NONE);
    }
    boolean isAhead = false;
    for (HeldRequest request : heldOf(replica::equals)) {
      boolean hasWaited = nowMillis - request.receivedMillis >= timeoutMillis / 2;
      for (ReplicaSample sample : request.undecided) {
        SeriesOwner series = sample.series();
        // Announcements show that the elected replica is alive even if its election is written
        // late.
        if (series.isOwnedByElected() && !series.isIdle(timeoutMillis, nowMillis)) {
          return false;
        }
        isAhead |=
            hasWaited
                && (series.isOwnedByElected() ? series.mayBeOverdue(nowMillis) : !series.isOwned())
                && sample.scrapeMillis() > election.stored().newestMillis();
      }
    }
    return isAhead;
  }

  /** Records a request of the elected replica, and the times of its stored samples. */
  synchronized void observe(Election election, ScrapeTimes times, long nowMillis) {
    observed = new Election(election.replica(), election.from(), times, nowMillis).plus(observed);
  }

  void sawDuplicate(long nowMillis) {
    duplicateMillis = nowMillis;
  }

  /**
   * Whether a series that is new to this server may have an owner, at another server or before a
   * restart. A standby's samples then wait for one timeout, unless these senders share no series.
   */
  boolean mayHaveUnknownOwners(long nowMillis) {
    return (shared.hasPeers || !isFirstElection)
        && nowMillis - duplicateMillis < 2 * SCRAPE_INTERVAL_MILLIS;
  }

  /**
   * Assumes that a series is stored as far as the election says, if this server cannot know better:
   * the other replica has sent nothing since this server started.
   *
   * @param isElected whether the sender is. The other replica is then its predecessor
   */
  void assumeStored(SeriesOwner series, int bucket, Election election, boolean isElected) {
    ScrapeTimes stored = isElected ? election.from() : election.stored();
    long lastMillis = isElected ? stored.newestMillis() : election.seenMillis();
    if (lastMillis < createdMillis && !series.isOwned()) {
      series.assumeStored(stored.byBucket().get(bucket));
    }
  }

  synchronized void hold(HeldRequest request) throws RetryLaterException {
    if (shared.freeBytes.get() < request.sizeBytes()) {
      throw new RetryLaterException("this standby replica is too far ahead of the elected replica");
    }
    putBack(request);
  }

  /** Holds a request again whose samples could not be stored. */
  synchronized void putBack(HeldRequest request) {
    shared.freeBytes.addAndGet(-request.sizeBytes());
    held.add(request);
  }

  /**
   * Removes a request that has only released samples left, so that they join a new request. The
   * scopes must be equal, because the new request's scope decides which samples are dropped.
   */
  synchronized Optional<HeldRequest> take(ServiceScope scope) {
    Optional<HeldRequest> oldest =
        held.stream()
            .filter(request -> request.undecided.isEmpty() && !request.isStoredAlone)
            .filter(request -> scope.equals(request.scope()))
            .findFirst();
    oldest.ifPresent(this::remove);
    return oldest;
  }

  /** The requests that have only released samples left. */
  synchronized List<HeldRequest> decided() {
    return held.stream().filter(request -> request.undecided.isEmpty()).toList();
  }

  /** Returns false if another thread has taken the request. */
  synchronized boolean remove(HeldRequest request) {
    boolean wasHeld = held.remove(request);
    shared.freeBytes.addAndGet(wasHeld ? request.sizeBytes() : 0);
    return wasHeld;
  }

  private List<HeldRequest> heldOf(Predicate<String> replicas) {
    return held.stream().filter(request -> replicas.test(request.sender().replica())).toList();
  }

  synchronized void drop(Predicate<HeldRequest> isDropped) {
    shared.freeBytes.addAndGet(
        held.stream().filter(isDropped).mapToLong(HeldRequest::sizeBytes).sum());
    held.removeIf(isDropped);
  }

  /** Changes owners where that is due, and then releases or drops the replicas' held samples. */
  synchronized void decide(
      Predicate<String> replicas, Election election, SeriesOwners owners, long nowMillis) {
    List<HeldRequest> requests = heldOf(replicas);
    if (!requests.isEmpty()) {
      requests.forEach(request -> claim(request, election, nowMillis));
      requests.forEach(request -> release(request, election, owners, nowMillis));
      drop(request -> request.undecided.isEmpty() && request.releasedCount() == 0);
    }
  }

  private void claim(HeldRequest request, Election election, long nowMillis) {
    long rank = SeriesOwner.rank(request.sender().replica(), election);
    boolean isElected = election.replica().equals(request.sender().replica());
    if (!isElected && nowMillis - request.receivedMillis < timeoutMillis) {
      return;
    }
    for (ReplicaSample sample : request.undecided) {
      assumeStored(sample.series(), sample.bucket(), election, isElected);
      if (!sample.isExemplar()) {
        sample.series().claim(rank, sample.scrapeMillis(), election, timeoutMillis, nowMillis);
      }
    }
  }

  /*
   * When a series ends, one replica has scraped it last, and no stored sample will ever reach that
   * time. Such a sample repeats the owner's last scrape, so it is dropped after a while.
   */
  private void release(
      HeldRequest request, Election election, SeriesOwners owners, long nowMillis) {
    long rank = SeriesOwner.rank(request.sender().replica(), election);
    long waitMillis = shared.freeBytes.get() < shared.heldBytesMax / 4 ? 0 : SCRAPE_INTERVAL_MILLIS;
    boolean hasWaited = nowMillis - request.receivedMillis >= 2 * timeoutMillis + waitMillis;
    long bytesBefore = request.sizeBytes();
    List<ReplicaSample> released = new ArrayList<>();
    request.undecided.removeIf(sample -> {
      SeriesOwner series = sample.series();
      if (series.isContinuedBy(rank, sample.scrapeMillis())) {
        released.add(sample);
        return true;
      }
      if (series.covers(sample.scrapeMillis())) {
        duplicateMillis = nowMillis;
        return true;
      }
      return hasWaited
          && (sample.isExemplar() || !series.isAfterNextScrape(sample.scrapeMillis()))
          && !election.stored().precedes(sample.bucket(), sample.scrapeMillis());
    });
    released.forEach(request::release);
    released.removeIf(ReplicaSample::isExemplar);
    owners.stored(rank, released, nowMillis);
    shared.freeBytes.addAndGet(bytesBefore - request.sizeBytes());
  }

  /**
   * Decides on all samples of the requests from before a time, which cannot wait any longer.
   *
   * <p>A healthy standby always has undecided samples. Storing them would put two close scrapes
   * into every series, which can look like a counter reset. Samples are therefore released only if
   * the owner has missed a scrape. With scrapes every 15 s and samples stored up to 0 s, a sample
   * at 7 s alone repeats the last scrape, but samples at 7 and 22 s are both released.
   */
  synchronized void decideNow(long beforeMillis) {
    List<HeldRequest> requests =
        held.stream().filter(request -> request.receivedMillis < beforeMillis).toList();
    Map<SeriesOwner, String> successors = new HashMap<>();
    for (HeldRequest request : requests) {
      for (ReplicaSample sample : request.undecided) {
        if (!sample.isExemplar() && sample.series().isAfterNextScrape(sample.scrapeMillis())) {
          successors.putIfAbsent(sample.series(), request.sender().replica());
        }
      }
    }
    for (HeldRequest request : requests) {
      long bytesBefore = request.sizeBytes();
      request.undecided.stream()
          .filter(sample -> request.sender().replica().equals(successors.get(sample.series())))
          .filter(sample -> !sample.series().covers(sample.scrapeMillis()))
          .forEach(request::release);
      request.undecided.clear();
      shared.freeBytes.addAndGet(bytesBefore - request.sizeBytes());
    }
    drop(request -> request.undecided.isEmpty() && request.releasedCount() == 0);
  }

  /** Whether it holds nothing, and no request has arrived since a time. */
  synchronized boolean isIdleSince(long unixMillis) {
    return held.isEmpty() && usedMillis < unixMillis;
  }
}
