package io.heliograph.receiver.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteHash;

/**
 * The replica whose samples of one series are stored, and how far they reach. {@link HaPair}
 * explains the rules. Times are Unix milliseconds. Thread-safe.
 *
 * <p>A replica is given by its <em>rank</em>: a hash of its name, with a higher bit set while it is
 * elected. All servers thus prefer the same one of two replicas.
 */
final class SeriesOwner {

  enum Decision {
    STORE,
    DUPLICATE,
    HOLD
  }

  private static final long NOBODY = 0;
  private static final long ELECTED = 1L << 62;

  /** Prometheus's default, and the longest that is common. */
  static final long SCRAPE_INTERVAL_MILLIS = 60_000;

  /** A second gap within so many samples is reported. */
  private static final byte GAP_SAMPLES = 10;

  /** The hash of the series' labels, without the replica label. */
  final long key;

  private long rank = NOBODY;

  /** The times of the previous owner's newest sample, and of the newest of all. */
  private long fromMillis;

  private long newestMillis;

  /** The sender of the newest sample, and the distance to the sample before it. */
  private long newestRank;

  private long intervalMillis = SCRAPE_INTERVAL_MILLIS;

  /** Whether two consecutive samples of one replica have been stored. */
  private boolean isIntervalKnown;

  /** The arrival of the owner's latest sample, even if its request was rejected. */
  private long seenMillis;

  /** The last call of {@link #claim}. */
  private long claimedRank;

  private long claimedMillis;

  /** The time of another replica's latest value; 0 if a stale marker has followed it. */
  private long standbyMillis;

  /** Whether the owner's latest sample was a stale marker that was not stored. */
  private boolean isMarkerSkipped;

  /** Whether the newest stored sample is a stale marker that has not been counted as a gap. */
  private boolean endsWithMarker;

  /** Counts down from {@link #GAP_SAMPLES} with each stored sample after a gap. */
  private byte recentGap;

  SeriesOwner(long key, long nowMillis) {
    this.key = key;
    this.seenMillis = nowMillis;
  }

  static long rank(String replica, Election election) {
    byte[] name = replica.getBytes(UTF_8);
    long hash = ByteHash.hash(name, 0, name.length, 0) >>> 2 | 1;
    return election.replica().equals(replica) ? hash | ELECTED : hash;
  }

  private static boolean isSameReplica(long one, long other) {
    return (one | ELECTED) == (other | ELECTED);
  }

  /** An elected replica also replaces an owner that was elected before it. */
  private boolean yieldsTo(long sender) {
    return sender >= ELECTED || sender > rank;
  }

  private void own(long sender, long nowMillis) {
    if (!isSameReplica(sender, rank)) {
      fromMillis = newestMillis;
      standbyMillis = 0;
      isMarkerSkipped = false;
    }
    rank = sender;
    seenMillis = nowMillis;
  }

  /**
   * Sees each sample before {@link #offer}, and returns true for a stale marker that must not be
   * stored.
   *
   * <p>A marker only says that its sender has lost the series, so the series ends with the marker
   * of the last replica that had it. For example, the owner's scrape at 15 s fails, and the other
   * replica has sent a value at 7 s. The owner's marker is skipped. If the target is gone, the
   * other replica sends a marker at 22 s, and becomes the owner to store it.
   */
  synchronized boolean skipsMarker(long sender, long unixMillis, SampleKind kind, long nowMillis) {
    if (kind == SampleKind.EXEMPLAR) {
      return false;
    }
    boolean isMarker = kind == SampleKind.STALE_MARKER;
    if (isSameReplica(sender, rank)) {
      isMarkerSkipped =
          isMarker && standbyMillis > 0 && unixMillis - standbyMillis < 2 * intervalMillis;
      return isMarkerSkipped;
    }
    standbyMillis = isMarker ? 0 : unixMillis;
    if (isMarker && isMarkerSkipped && unixMillis > newestMillis) {
      own(sender, nowMillis);
    }
    return false;
  }

  /**
   * Takes the place of {@link #skipsMarker} in a cluster, which stores the owner's markers. Returns
   * whether this sample shows a repeated <em>gap</em>: a stale marker, after which another replica
   * still has a value. For example, the owner's markers are at 15 and 45 s, and the other replica
   * has values at 22 and 52 s. One gap is not reported, because a target's restart can cause it.
   */
  synchronized boolean revealsGaps(long sender, long unixMillis, SampleKind kind) {
    if (kind == SampleKind.EXEMPLAR || isSameReplica(sender, rank)) {
      return false;
    }
    standbyMillis = kind == SampleKind.VALUE ? unixMillis : 0;
    recentGap = kind == SampleKind.VALUE ? recentGap : 0;
    return countGap();
  }

  /** Records that a stored sample is a stale marker. The result is as for {@link #revealsGaps}. */
  synchronized boolean storedMarker(long unixMillis) {
    endsWithMarker |= unixMillis == newestMillis;
    return countGap();
  }

  private boolean countGap() {
    long distance = standbyMillis - newestMillis;
    if (!endsWithMarker || distance <= 0 || distance > intervalMillis) {
      return false;
    }
    // A retried marker has no sample between it and the last gap.
    boolean isRepeated = recentGap > 0 && recentGap < GAP_SAMPLES;
    endsWithMarker = false;
    recentGap = GAP_SAMPLES;
    return isRepeated;
  }

  /**
   * Decides on a sample as it arrives. An exemplar follows the samples, and changes no owner.
   *
   * @param mayBeFirst whether the sender gets a series without an owner at once
   */
  synchronized Decision offer(
      long sender, long unixMillis, boolean isExemplar, boolean mayBeFirst, long nowMillis) {
    if (seenMillis > nowMillis + Election.CLOCK_OFFSET_MILLIS_MAX) {
      rank = NOBODY;
      newestRank = NOBODY;
      newestMillis = 0;
      seenMillis = nowMillis;
    }
    if (!isSameReplica(sender, rank)) {
      if (covers(unixMillis)) {
        return Decision.DUPLICATE;
      }
      if (rank == NOBODY ? !mayBeFirst : !yieldsTo(sender)) {
        return Decision.HOLD;
      }
    }
    if (!isExemplar) {
      own(sender, nowMillis);
    }
    return Decision.STORE;
  }

  /**
   * Gives the series to the sender of a held sample if the owner has stopped sending it. The sender
   * is elected, or the sample has waited for so long that the owner's earlier ones are overdue.
   *
   * @param election an elected owner keeps the series while all its samples lag or are rejected
   */
  synchronized void claim(
      long sender, long unixMillis, Election election, long timeoutMillis, long nowMillis) {
    // An owner that has sent only one sample has not shown the interval, but this sender may.
    if (sender == claimedRank && unixMillis > claimedMillis) {
      intervalMillis = Math.min(intervalMillis, unixMillis - claimedMillis);
    }
    claimedRank = sender;
    claimedMillis = unixMillis;
    boolean isLagging = rank >= ELECTED && election.stored().newestMillis() < unixMillis;
    boolean isAbandoned =
        isAfterNextScrape(unixMillis) && !isLagging && isIdle(timeoutMillis, nowMillis);
    if (!covers(unixMillis) && (sender >= ELECTED || rank == NOBODY || isAbandoned)) {
      own(sender, nowMillis);
    }
  }

  /** Whether the scrape after the newest stored sample was due before a time. */
  synchronized boolean isAfterNextScrape(long unixMillis) {
    return unixMillis >= newestMillis + intervalMillis;
  }

  /** Whether the next scrape is due, or its time is unknown. */
  synchronized boolean mayBeOverdue(long nowMillis) {
    return !isIntervalKnown || isAfterNextScrape(nowMillis);
  }

  /** Whether a sample is its owner's, and later than those of the previous owner. */
  synchronized boolean isContinuedBy(long sender, long unixMillis) {
    return isSameReplica(sender, rank) && ScrapeTimes.follows(unixMillis, fromMillis);
  }

  /** Whether the stored samples reach a time. */
  synchronized boolean covers(long unixMillis) {
    return !ScrapeTimes.follows(unixMillis, newestMillis);
  }

  synchronized void stored(long sender, long unixMillis) {
    if (unixMillis > newestMillis) {
      // The distance between two replicas' samples is only a lower bound of the interval.
      long distance = newestRank == NOBODY ? intervalMillis : unixMillis - newestMillis;
      intervalMillis =
          isSameReplica(sender, newestRank) ? distance : Math.max(intervalMillis, distance);
      isIntervalKnown |= newestRank != NOBODY && isSameReplica(sender, newestRank);
      newestMillis = unixMillis;
      newestRank = sender;
      endsWithMarker = false;
      recentGap = (byte) Math.max(0, recentGap - 1);
    }
  }

  /** Assumes that an unknown replica's samples are stored up to a time. */
  synchronized void assumeStored(long unixMillis) {
    rank = NOBODY;
    stored(NOBODY, unixMillis);
  }

  /** Records that another server has stored a sample. */
  synchronized void announced(long sender, long unixMillis, long timeoutMillis, long nowMillis) {
    if (isSameReplica(sender, rank) || yieldsTo(sender) || isIdle(timeoutMillis, nowMillis)) {
      own(sender, nowMillis);
    }
    stored(sender, unixMillis);
  }

  synchronized boolean isOwnedByElected() {
    return rank >= ELECTED;
  }

  synchronized boolean isOwned() {
    return rank != NOBODY;
  }

  synchronized boolean isIdle(long millis, long nowMillis) {
    return Math.abs(nowMillis - seenMillis) >= millis;
  }
}
