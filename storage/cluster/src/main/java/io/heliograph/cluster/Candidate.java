package io.heliograph.cluster;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One server's dealings with the lease: what each of its heartbeats wishes, and whether it may act
 * as the holder. Confined to the heartbeats' thread, but for {@link #epoch}.
 */
/*
 * Time decides only who tries. Which claim counts, and which results, is decided by the order of
 * the log alone; so a holder that is paused or cut off, and believes in its lease for too long,
 * changes nothing in any store. The term bounds only how long two servers may both tell people.
 */
final class Candidate {

  /** How long a holder acts after it has sent a heartbeat that counted. */
  static final Duration TERM = Duration.ofSeconds(7);

  /** How long the others wait after they have read that heartbeat. Longer than the term. */
  static final Duration SILENCE = Duration.ofSeconds(8);

  private record Holding(long epoch, long sentNanos) {}

  private final Roster roster;
  private final LongSupplier nanoTime;

  /** The epoch of this server's last claim; 0 before the first. */
  private long claimed;

  /** Whether the holder was silent already when the last heartbeat was made. */
  private boolean wasSilent;

  private volatile @Nullable Holding holding;

  Candidate(Roster roster, LongSupplier nanoTime) {
    this.roster = roster;
    this.nanoTime = nanoTime;
  }

  /** The epoch in which this server may act; 0 if none. Any thread. */
  long epoch() {
    Holding held = holding;
    return held != null
            && roster.lease().epoch() == held.epoch()
            && nanoTime.getAsLong() - held.sentNanos() < TERM.toNanos()
        ? held.epoch()
        : 0;
  }

  /** As {@link #epoch}, but also after the term. Any thread. */
  long lastEpoch() {
    Holding held = holding;
    LeaseState lease = roster.lease();
    return held != null && lease.epoch() == held.epoch() && !lease.isFree() ? held.epoch() : 0;
  }

  /**
   * The next heartbeat. A server that is behind leaves the lease to one that is not; if all are,
   * late alerts are better than none.
   */
  Heartbeat next(ServerReport report, boolean isLast) {
    // Read before the state: a change between the two makes the claim fail, as it should.
    long seenOffset = roster.appliedOffset();
    LeaseState lease = roster.lease();
    boolean isFit = !isLast && (report.isReady() || !isAnotherReady(report.identity().name()));
    // After an outage of the log the holder, too, needs a heartbeat's time to be heard again.
    boolean isSilent = roster.leaseSilence().compareTo(SILENCE) >= 0;
    boolean isOpen = lease.isFree() || (isSilent && wasSilent);
    wasSilent = isSilent;
    if (isOwn(lease)) {
      if (!isFit) {
        holding = null;
      }
      Heartbeat.Wish wish = isFit ? Heartbeat.Wish.RENEW : Heartbeat.Wish.RELEASE;
      return new Heartbeat(wish, claimed, isLast, report);
    }
    // A second claim would fail, and make this server forget a first one that has not.
    return isFit && isOpen && seenOffset >= claimed
        ? new Heartbeat(Heartbeat.Wish.CLAIM, seenOffset, false, report)
        : new Heartbeat(Heartbeat.Wish.NONE, 0, isLast, report);
  }

  private boolean isAnotherReady(String name) {
    return roster.members().stream()
        .anyMatch(member -> member.state() == Member.State.READY && !member.name().equals(name));
  }

  private boolean isOwn(LeaseState lease) {
    return claimed != 0 && lease.epoch() == claimed && !lease.isFree();
  }

  /** Notes that a heartbeat is in the log. */
  void appended(Heartbeat beat, long offset) {
    if (beat.wish() == Heartbeat.Wish.CLAIM) {
      claimed = offset + 1;
    }
  }

  /** The epoch that the roster says is this server's, once it has read the last heartbeat; or 0. */
  long granted() {
    return isOwn(roster.lease()) ? claimed : 0;
  }

  /** Acts in the granted epoch, for a term from when the last heartbeat was sent. */
  void hold(long sentNanos) {
    holding = new Holding(claimed, sentNanos);
  }
}
