package io.heliograph.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.ServerClock;
import io.heliograph.storage.UnixNanos;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This server's cluster membership: it appends heartbeats, and may hold the lease. Thread-safe. */
public final class Membership implements Lease, AutoCloseable {

  static final Duration INTERVAL = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

  /** The timeout for local consumers to reach this server's heartbeat. The next one retries. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final MemberList memberList;
  private final LocalStores stores;
  private final Options options;
  private final Candidate candidate;
  private final Lag lag;
  private final Map<String, Lag> storeLags = new ConcurrentHashMap<>();
  private final IngestLog leaderLog;
  private final Thread thread = Thread.ofVirtual().name("heartbeats").unstarted(this::run);

  /** Known when the query port is open. */
  private volatile ServerReport.Identity identity;

  private volatile Supplier<ShardingReport> sharding = () -> ShardingReport.IDLE;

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
    this.lag = new Lag(options.nanoTime());
    this.leaderLog = new LeaderLog(memberList.log(), this);
  }

  /**
   * Starts appending heartbeats.
   *
   * @param name must be unique in the cluster
   * @param address the address where other servers reach the query port, as {@code
   *     http://HOST:PORT}
   * @param sharding called for each heartbeat
   */
  public void start(String name, String address, Supplier<ShardingReport> sharding) {
    introduce(name, address, sharding);
    thread.start();
  }

  void introduce(String name, String address, Supplier<ShardingReport> sharding) {
    this.sharding = sharding;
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
            Optional.of(sharding.get()));
    return Stream.concat(Stream.of(self), others().stream())
        .sorted(Comparator.comparing(Member::name))
        .toList();
  }

  /** The other servers, as of their last heartbeat. */
  public List<Member> others() {
    return memberList.members().stream().filter(other -> !other.name().equals(name())).toList();
  }

  /**
   * Whether every other running server skips retried requests, as far as this one knows. If one
   * does not, a request with a digest could make the replicas diverge.
   */
  public boolean doOthersRemoveRetries() {
    return others().stream().filter(Member::isRunning).allMatch(this::removesRetries);
  }

  /**
   * The other running servers that are not known to apply retention rules. The versions that do are
   * those that skip retried requests.
   */
  public List<String> othersWithoutRetentionRules() {
    return others().stream()
        .filter(Member::isRunning)
        .filter(member -> member.sharding().filter(ShardingReport::removesRetries).isEmpty())
        .map(Member::name)
        .toList();
  }

  /**
   * A heartbeat from before the start may come from the roster file, which omits its last fields.
   */
  private boolean removesRetries(Member member) {
    return member
        .sharding()
        .map(ShardingReport::removesRetries)
        .orElse(member.heardUnixNanos() < options.startUnixNanos());
  }

  /**
   * How far one store is behind the log. Like the server's lag, it grows while the log is
   * unreachable. Measured from the first call; the caller must then call regularly.
   */
  public Duration lagOf(String store, long appliedOffset) {
    return storeLags.computeIfAbsent(store, _ -> new Lag(options.nanoTime())).at(appliedOffset);
  }

  /** Returns a reason if the stores lag too far or the log has been unreachable for too long. */
  public Optional<String> lagFailure() {
    return failureOf(lagOf(stores.progress()));
  }

  /** This server's current status. */
  public ServerReport report() {
    List<ServerReport.Store> progress = stores.progress();
    Duration behind = lagOf(progress);
    String failure = stores.failure().or(() -> failureOf(behind)).orElse("");
    return new ServerReport(identity, behind, failure, progress);
  }

  private Duration lagOf(List<ServerReport.Store> progress) {
    return lag.at(progress.stream().mapToLong(ServerReport.Store::appliedOffset).min().orElse(0));
  }

  private Optional<String> failureOf(Duration behind) {
    return behind.compareTo(options.lagMax()) <= 0
        ? Optional.empty()
        : Optional.of(
            "%d s behind the shared log (expected: at most %d s)"
                .formatted(behind.toSeconds(), options.lagMax().toSeconds()));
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
    if (append(beat).get() instanceof AppendResult.Appended(LogPosition position)) {
      unacknowledgedSince = OptionalLong.empty();
      lag.sent(position.offset(), sentNanos);
      storeLags.values().forEach(storeLag -> storeLag.sent(position.offset(), sentNanos));
      candidate.appended(beat, position.offset());
      if (beat.leaseRequest() != Heartbeat.LeaseRequest.RELEASE
          && memberList.awaitApplied(position.offset() + 1, TIMEOUT)) {
        holdIfGranted(sentNanos);
      }
    }
    logChange();
  }

  private Heartbeat next(boolean isLast) {
    ShardingReport appended = sharding.get();
    Heartbeat beat =
        appended.isReceiver()
            ? new Heartbeat(Heartbeat.LeaseRequest.NONE, 0, isLast, report())
            : candidate.next(report(), isLast);
    return beat.with(appended);
  }

  private CompletableFuture<AppendResult> append(Heartbeat beat) {
    return memberList.log().append(beat.toFrame(options.clock().instant()));
  }

  /** Earlier leaders' frames precede the claim, and the epoch is the offset after the claim. */
  private void holdIfGranted(long sentNanos) throws InterruptedException {
    long granted = candidate.granted();
    if (granted != 0 && stores.awaitApplied(granted, TIMEOUT)) {
      candidate.hold(sentNanos);
    }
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
