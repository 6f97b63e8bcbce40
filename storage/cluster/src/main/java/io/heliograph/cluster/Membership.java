package io.heliograph.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This server's cluster membership: it appends heartbeats, and may hold the lease. Thread-safe.
 *
 * <p>Every 2 s, {@link StoreHealth} judges the stores, and {@link Candidate} derives a lease
 * request from that; it has the rules and an example. The heartbeat is appended, and read back by
 * the {@link MemberList}, whose {@link LeaseState} decides whether the request was valid. If so,
 * the server acts as the leader once its alerting stores have reached the claim.
 */
public final class Membership implements Lease, AutoCloseable {

  static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

  /** The timeout for local consumers to reach this server's heartbeat. The next one retries. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Enough for an idle store to reach the claim, and too short to delay notifications. */
  private static final Duration INDEXING_TIMEOUT = Duration.ofMillis(200);

  /** The most by which a running server's lag can have grown since its last heartbeat. */
  private static final Duration REPORT_AGE_MAX = INTERVAL.multipliedBy(2);

  private final MemberList memberList;
  private final LocalStores stores;
  private final Options options;
  private final Candidate candidate;
  private final StoreHealth health;
  private final IngestLog leaderLog;

  /** Not virtual: busy rules can occupy all carrier threads for longer than the lease's term. */
  private final Thread thread =
      Thread.ofPlatform().daemon().name("heartbeats").unstarted(this::run);

  /** Known when the query port is open. */
  private volatile ServerReport.Identity identity;

  private volatile Supplier<ServerDetails> details = () -> ServerDetails.NONE;

  /**
   * The send time of the first heartbeat since the last successful append; empty if there is none.
   */
  private volatile OptionalLong unacknowledgedSince = OptionalLong.empty();

  private long loggedEpoch;
  private boolean hasWarnedOfDuplicateName;

  /**
   * A server's options.
   *
   * @param lagMax the lag above which the server reports that it is not ready
   * @param nanoTime monotonic clock
   */
  public record Options(
      String version,
      long startUnixNanos,
      Duration lagMax,
      InstantSource clock,
      LongSupplier nanoTime) {}

  /** Creates a member that holds no lease and sends no heartbeats until it is started. */
  public Membership(MemberList memberList, LocalStores stores, Options options) {
    this.memberList = memberList;
    this.stores = stores;
    this.options = options;
    this.candidate = new Candidate(memberList, options.nanoTime());
    this.identity = identity("", "");
    this.health = new StoreHealth(stores, options.lagMax(), options.nanoTime());
    this.leaderLog = new LeaderLog(memberList.log(), this);
  }

  /**
   * Starts appending heartbeats.
   *
   * @param name must be unique in the cluster
   * @param address the address where other servers reach the query port, as {@code
   *     http://HOST:PORT}
   * @param details called for each heartbeat
   */
  public void start(String name, String address, Supplier<ServerDetails> details) {
    introduce(name, address, details);
    thread.start();
  }

  void introduce(String name, String address, Supplier<ServerDetails> details) {
    this.details = details;
    identity = identity(name, address);
  }

  private ServerReport.Identity identity(String name, String address) {
    return new ServerReport.Identity(name, address, options.version(), options.startUnixNanos());
  }

  /** The server's name; empty until it is started. */
  @Override
  public String name() {
    return identity.name();
  }

  @Override
  public long epoch() {
    return candidate.epoch();
  }

  @Override
  public boolean isHeldWithAllStores() {
    return candidate.isHeldWithAllStores();
  }

  @Override
  public long lastEpoch() {
    return candidate.lastEpoch();
  }

  @Override
  public Duration logUnavailableFor() {
    long now = options.nanoTime().getAsLong();
    return Duration.ofNanos(Math.max(0, now - unacknowledgedSince.orElse(now)));
  }

  @Override
  public IngestLog log() {
    return leaderLog;
  }

  /** All servers, sorted by name: the others as of their last heartbeat, and this one as of now. */
  public List<Member> members() {
    ServerReport report = report();
    Member self =
        new Member(
            report,
            UnixNanos.of(options.clock().instant()),
            report.isReady() ? Member.State.READY : Member.State.BEHIND,
            details.get());
    return Stream.concat(Stream.of(self), others().stream())
        .sorted(Comparator.comparing(Member::name))
        .toList();
  }

  /** The other servers, as of their last heartbeat. */
  public List<Member> others() {
    return memberList.members().stream().filter(other -> !other.name().equals(name())).toList();
  }

  /** Whether the cluster has reached this server's version. */
  public boolean isUpgraded() {
    return memberList.version() == ClusterVersion.CURRENT;
  }

  /**
   * The servers of this log that hold back the cluster version; empty once it has risen. This
   * server lists itself until it knows the others.
   */
  public List<String> olderServers() {
    if (isUpgraded()) {
      return List.of();
    } else if (!knowsOthers()) {
      return List.of(name());
    }
    Instant now = options.clock().instant();
    return others().stream().filter(one -> one.holdsBackVersion(now)).map(Member::name).toList();
  }

  /** A frame that raises the cluster version of the log to which it is appended. */
  public IngestFrame versionFrame() {
    return Heartbeat.frame(ClusterVersion.CURRENT, new ByteOutput(0), options.clock().instant());
  }

  /** Whether this server has read one of its own heartbeats, and so all earlier ones of others. */
  private boolean knowsOthers() {
    return memberList.members().stream()
        .anyMatch(member -> member.report().identity().equals(identity));
  }

  /**
   * How far one store is behind the log. Like the server's lag, it grows while the log is
   * unreachable. Measured from the first call; the caller must then call regularly.
   */
  public Duration lagOf(String store, long appliedOffset) {
    return health.lagOf(store, appliedOffset);
  }

  /** Returns a reason if the stores lag too far or the log has been unreachable for too long. */
  public Optional<String> lagFailure() {
    return health.describe(health.lag());
  }

  /** The lag, rounded down to a multiple of the maximum; empty unless it exceeds the maximum. */
  public Optional<Duration> roundedExcessiveLag() {
    Duration lag = health.lag();
    return health.isExcessive(lag)
        ? Optional.of(options.lagMax().multipliedBy(lag.dividedBy(options.lagMax())))
        : Optional.empty();
  }

  /**
   * Whether this server should leave queries to others, given that it lags. It should if another
   * replica is ready, or if it cannot tell because the log is unreachable.
   *
   * <p>Two replicas that pass the maximum lag together each still see the other as ready, and would
   * both step back. So the other's reported lag must be lower by more than the report's age.
   */
  public boolean yieldsQueries() {
    Duration clearlyLower = health.lag().minus(REPORT_AGE_MAX);
    return !health.isMemberListCurrent(memberList.appliedOffset())
        || memberList.replicasExcept(name()).stream()
            .anyMatch(other -> other.isReady() && other.report().lag().compareTo(clearlyLower) < 0);
  }

  /** Why no server runs the leader's tasks that need all stores; empty if one is known to. */
  public Optional<String> leaderProblem() {
    LeaseState lease = memberList.lease();
    if (lease.isFree() || memberList.leaseSilence().compareTo(Candidate.SILENCE) >= 0) {
      return Optional.of("the cluster has no leader");
    }
    return members().stream()
        .filter(member -> member.name().equals(lease.holder()) && !member.isReady())
        .findFirst()
        .map(leader -> "the stores of the leader " + leader.name() + " are not current");
  }

  /** This server's current status. */
  public ServerReport report() {
    return health.report(identity);
  }

  private void run() {
    ServerClock clock = ServerClock.of(options.clock());
    try {
      long startNanos;
      do {
        startNanos = clock.nanoTime();
        beatOrWarn();
      } while (clock.awaitNextRound(INTERVAL.minusNanos(clock.nanoTime() - startNanos)));
    } catch (InterruptedException e) {
      // Closing.
    }
  }

  private void beatOrWarn() throws InterruptedException {
    try {
      beat();
    } catch (RuntimeException | ExecutionException e) {
      // Keep the thread running: without heartbeats, this server loses the lease.
      LOG.warn("cannot send heartbeat; retrying at the next interval", e);
    }
  }

  /** Appends a heartbeat and waits for the result. */
  void beat() throws InterruptedException, ExecutionException {
    long sentNanos = options.nanoTime().getAsLong();
    warnOfDuplicateName();
    Heartbeat beat = next(false);
    unacknowledgedSince = OptionalLong.of(unacknowledgedSince.orElse(sentNanos));
    if (append(beat).get() instanceof AppendResult.Appended(LogPosition position, _)) {
      unacknowledgedSince = OptionalLong.empty();
      health.sent(position.offset(), sentNanos, memberList.appliedOffset());
      candidate.appended(beat, position.offset());
      if (beat.leaseRequest() != Heartbeat.LeaseRequest.RELEASE
          && memberList.awaitApplied(position.offset() + 1, TIMEOUT)) {
        holdIfGranted(beat.report(), sentNanos);
      }
    }
    logChange();
  }

  private Heartbeat next(boolean isLast) {
    ServerDetails appended = details.get();
    ServerReport report = report();
    Fitness fitness = health.fitness(report);
    Heartbeat beat =
        appended.isReceiver()
            ? new Heartbeat(Heartbeat.LeaseRequest.NONE, 0, isLast, report)
            : candidate.next(report, fitness, isLast);
    return beat.with(appended.with(!appended.isReceiver() && fitness.canLead(), olderServers()));
  }

  private CompletableFuture<AppendResult> append(Heartbeat beat) {
    return memberList.log().append(beat.toFrame(memberList.version(), options.clock().instant()));
  }

  /** Earlier leaders' frames precede the claim, and the epoch is the offset after the claim. */
  private void holdIfGranted(ServerReport report, long sentNanos) throws InterruptedException {
    long granted = candidate.granted();
    if (granted == 0) {
      return;
    }
    for (String store : stores.alertingStores()) {
      if (!stores.awaitApplied(store, granted, TIMEOUT)) {
        return;
      }
    }
    candidate.hold(sentNanos, hasAllStores(report, granted));
  }

  private boolean hasAllStores(ServerReport report, long epoch) throws InterruptedException {
    if (!report.isReady() && memberList.replicasExcept(name()).stream().anyMatch(Member::isReady)) {
      return false;
    }
    for (ServerReport.Store store : report.stores()) {
      if (!stores.awaitApplied(store.name(), epoch, INDEXING_TIMEOUT)) {
        return false;
      }
    }
    return true;
  }

  /** Warns of a duplicate name. The lease ignores names, but operators and new servers use them. */
  private void warnOfDuplicateName() {
    if (!hasWarnedOfDuplicateName
        && memberList.members().stream().anyMatch(this::hasDuplicateName)) {
      hasWarnedOfDuplicateName = true;
      LOG.atWarn()
          .addKeyValue("name", name())
          .log("another server in the cluster has the same name");
    }
  }

  private boolean hasDuplicateName(Member member) {
    return member.name().equals(name())
        && member.state() == Member.State.READY
        && !member.report().identity().equals(identity);
  }

  private void logChange() {
    long epoch = epoch();
    if (epoch != loggedEpoch) {
      LOG.atInfo()
          .addKeyValue("epoch", epoch == 0 ? loggedEpoch : epoch)
          .log(
              epoch == 0
                  ? "no longer the leader: lease ended"
                  : "became the leader: lease acquired");
      loggedEpoch = epoch;
    }
  }

  /** Announces the shutdown, so that another server takes the lease immediately. */
  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
    if (!name().isEmpty()) {
      // Closing the log waits for this append.
      var _ = append(next(true));
    }
  }
}
