package io.heliograph.cluster;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One server's part in leader election: it determines the lease request in each heartbeat, and
 * whether this server may act as the leader. Confined to the heartbeat thread, except for {@link
 * #epoch}.
 */
/*
 * Time only determines which server tries to claim the lease. Log order alone determines which
 * claims and writes are valid, so a paused or partitioned leader that acts on an expired lease
 * changes no store. The term only limits how long two servers may both send notifications.
 */
final class Candidate {

  /** How long the leader may act after sending a heartbeat that claimed or renewed the lease. */
  static final Duration TERM = Duration.ofSeconds(7);

  /** How long other servers wait after reading that heartbeat. Longer than the term. */
  static final Duration SILENCE = Duration.ofSeconds(8);

  private record Holding(long epoch, long sentNanos) {}

  private final MemberList members;
  private final LongSupplier nanoTime;

  /** The epoch of this server's last claim; 0 before the first. */
  private long claimedEpoch;

  /** Whether the leader was already silent when the previous heartbeat was created. */
  private boolean wasSilent;

  private volatile @Nullable Holding holding;

  Candidate(MemberList members, LongSupplier nanoTime) {
    this.members = members;
    this.nanoTime = nanoTime;
  }

  /** The epoch in which this server may act; 0 if none. May be called from any thread. */
  long epoch() {
    Holding held = holding;
    return held != null
            && members.lease().epoch() == held.epoch()
            && nanoTime.getAsLong() - held.sentNanos() < TERM.toNanos()
        ? held.epoch()
        : 0;
  }

  /** Like {@link #epoch}, but also after the term has expired. May be called from any thread. */
  long lastEpoch() {
    Holding held = holding;
    LeaseState lease = members.lease();
    return held != null && lease.epoch() == held.epoch() && !lease.isFree() ? held.epoch() : 0;
  }

  /**
   * Creates the next heartbeat. A lagging server leaves the lease to a ready one. If all servers
   * lag, one still takes it, because late alerts are better than none.
   */
  Heartbeat next(ServerReport report, boolean isLast) {
    // Read before the state, so that a change between the two reads makes the claim fail.
    long seenOffset = members.appliedOffset();
    LeaseState lease = members.lease();
    boolean isEligible = !isLast && (report.isReady() || !isAnotherReady(report.identity().name()));
    // After a log outage, give the leader one heartbeat interval to renew its lease.
    boolean isSilent = members.leaseSilence().compareTo(SILENCE) >= 0;
    boolean isClaimable = lease.isFree() || (isSilent && wasSilent);
    wasSilent = isSilent;
    if (isOwn(lease)) {
      if (!isEligible) {
        holding = null;
      }
      Heartbeat.LeaseRequest leaseRequest =
          isEligible ? Heartbeat.LeaseRequest.RENEW : Heartbeat.LeaseRequest.RELEASE;
      return new Heartbeat(leaseRequest, claimedEpoch, isLast, report);
    }
    // A second claim would fail, and make this server forget a successful first one.
    return isEligible && isClaimable && seenOffset >= claimedEpoch
        ? new Heartbeat(Heartbeat.LeaseRequest.CLAIM, seenOffset, false, report)
        : new Heartbeat(Heartbeat.LeaseRequest.NONE, 0, isLast, report);
  }

  private boolean isAnotherReady(String name) {
    return members.members().stream()
        .filter(member -> !member.isReceiver())
        .anyMatch(member -> member.state() == Member.State.READY && !member.name().equals(name));
  }

  private boolean isOwn(LeaseState lease) {
    return claimedEpoch != 0 && lease.epoch() == claimedEpoch && !lease.isFree();
  }

  /** Records that a heartbeat was appended. */
  void appended(Heartbeat beat, long offset) {
    if (beat.leaseRequest() == Heartbeat.LeaseRequest.CLAIM) {
      claimedEpoch = offset + 1;
    }
  }

  /**
   * The epoch that the member list has granted to this server, or 0. Call after the list has read
   * the last heartbeat.
   */
  long granted() {
    return isOwn(members.lease()) ? claimedEpoch : 0;
  }

  /** Starts or extends the term in the granted epoch, counted from when the heartbeat was sent. */
  void hold(long sentNanos) {
    holding = new Holding(claimedEpoch, sentNanos);
  }
}
