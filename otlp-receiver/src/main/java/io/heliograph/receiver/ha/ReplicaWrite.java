package io.heliograph.receiver.ha;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RetryLaterException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One sender's part of a request. Call {@link #keeps} for each sample, then {@link #takeReleased}
 * and {@link #hold}, and finally {@link #complete}. Used by one thread at a time.
 */
public final class ReplicaWrite {

  private final HaPair pair;
  private final SeriesOwners owners;
  private final HaLabels.Sender sender;
  private final ServiceScope scope;
  private final long nowMillis;
  private final Election election;
  private final boolean isElected;
  private final long rank;
  private final boolean isOnlyServer;
  private final boolean mayBeFirst;
  private final List<ReplicaSample> kept = new ArrayList<>();
  private final List<ReplicaSample> undecided = new ArrayList<>();
  private final List<HeldRequest> taken = new ArrayList<>();
  private final long[] newestMillis = new long[ScrapeTimes.BUCKETS];
  private @Nullable HeldRequest held;
  private boolean hasSamples;
  private boolean hasDuplicates;
  private long untracked;

  ReplicaWrite(
      HaPair pair,
      SeriesOwners owners,
      boolean isOnlyServer,
      HaLabels.Sender sender,
      ServiceScope scope,
      long nowMillis)
      throws RetryLaterException {
    this.pair = pair;
    this.owners = owners;
    this.sender = sender;
    this.scope = scope;
    this.nowMillis = nowMillis;
    this.election = pair.elect(sender.replica(), nowMillis);
    this.isElected = election.replica().equals(sender.replica());
    this.rank = SeriesOwner.rank(sender.replica(), election);
    this.isOnlyServer = isOnlyServer;
    this.mayBeFirst = isElected || !pair.mayHaveUnknownOwners(nowMillis);
    if (isElected) {
      pair.decide(sender.replica()::equals, election, owners, nowMillis);
    }
  }

  /** Whether a sample is stored now. Otherwise it is a duplicate, or must be held. */
  public boolean keeps(long seriesKey, int bucket, long unixMillis, SampleKind kind) {
    hasSamples = true;
    boolean isExemplar = kind == SampleKind.EXEMPLAR;
    long scrapeMillis = Math.min(unixMillis, nowMillis);
    newestMillis[bucket] = Math.max(newestMillis[bucket], scrapeMillis);
    SeriesOwner series = owners.of(seriesKey, nowMillis);
    if (series == null) {
      untracked++;
      return true;
    }
    // Once it has passed its predecessor, older samples are those with an exporter's timestamps.
    boolean hasPassed = election.from().precedes(bucket, election.stored().byBucket().get(bucket));
    if (isElected && !hasPassed) {
      pair.assumeStored(series, bucket, election, true);
    }
    // With several servers, the other replica's marker may go elsewhere, and the series would not
    // end.
    if (isOnlyServer && series.skipsMarker(rank, scrapeMillis, kind, nowMillis)) {
      return false;
    }
    if (!isOnlyServer && series.revealsGaps(rank, scrapeMillis, kind)) {
      owners.sawGaps(nowMillis);
    }
    SeriesOwner.Decision decision =
        series.offer(rank, scrapeMillis, isExemplar, mayBeFirst, nowMillis);
    hasDuplicates |= decision == SeriesOwner.Decision.DUPLICATE;
    if (decision == SeriesOwner.Decision.HOLD
        || (decision == SeriesOwner.Decision.STORE && !isExemplar)) {
      (decision == SeriesOwner.Decision.HOLD ? undecided : kept)
          .add(
              new ReplicaSample(
                  series,
                  unixMillis,
                  scrapeMillis,
                  (byte) bucket,
                  isExemplar,
                  kind == SampleKind.STALE_MARKER));
    }
    return decision == SeriesOwner.Decision.STORE;
  }

  /** Whether samples were kept only because there was no memory for their series. */
  public boolean hasUntracked() {
    return untracked > 0;
  }

  /** Removes a held request whose released samples this request must store. */
  public Optional<HeldRequest> takeReleased() {
    Optional<HeldRequest> request = hasSamples ? pair.take(scope) : Optional.empty();
    request.ifPresent(taken::add);
    return request;
  }

  public boolean hasUndecided() {
    return !undecided.isEmpty();
  }

  /**
   * @param bodyBytes this sender's share of the body
   * @throws RetryLaterException without memory; the replica then keeps the samples in its own
   *     write-ahead log
   */
  public void hold(HeldRequest.Body body, int bodyBytes) throws RetryLaterException {
    held = new HeldRequest(sender, scope, nowMillis, undecided, body, bodyBytes);
    pair.hold(held);
  }

  public void complete(IngestOutcome outcome) {
    if (outcome instanceof IngestOutcome.Rejected || outcome instanceof IngestOutcome.Limited) {
      taken.forEach(pair::putBack);
      // The replica sends these samples again.
      pair.drop(request -> request.equals(held));
    } else if (outcome instanceof IngestOutcome.Accepted) {
      owners.stored(rank, kept, nowMillis);
      if (untracked > 0) {
        owners.storedUntracked(untracked, nowMillis);
      }
      if (isElected) {
        pair.observe(election, ScrapeTimes.of(newestMillis), nowMillis);
      }
    } else {
      // A held request that is too large must not fail all later ones.
      taken.forEach(request -> request.isStoredAlone = true);
      taken.forEach(pair::putBack);
    }
    if (hasDuplicates) {
      pair.sawDuplicate(nowMillis);
    }
  }
}
