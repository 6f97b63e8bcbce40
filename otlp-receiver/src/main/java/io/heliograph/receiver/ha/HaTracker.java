package io.heliograph.receiver.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.wire.metric.LostSamples;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link HaPair}s that send to this server, and the owners of series. Thread-safe. */
public final class HaTracker {

  private static final Logger LOG = LoggerFactory.getLogger(HaTracker.class);

  /** Per tenant. Further pairs share one election, which only makes their failovers slower. */
  private static final int PAIRS_MAX = 1_000;

  private static final int TOTAL_PAIRS_MAX = 10_000;
  private static final Duration IDLE_TIME_MAX = Duration.ofHours(1);

  /** Leaves ten minutes for retries before a held request is dropped. */
  private static final Duration UNDECIDED_TIME_MAX = IDLE_TIME_MAX.minusMinutes(10);

  private static final Duration SERIES_IDLE_TIME_MAX = Duration.ofMinutes(15);
  private static final long SERIES_EXPIRY_INTERVAL_MILLIS = 60_000;

  /**
   * @param heldBytesMax the memory for {@link HeldRequest}s
   * @param seriesBytesMax the memory for the owners of series
   */
  public record Config(
      String replicaLabel,
      List<String> clusterLabels,
      Duration failoverTimeout,
      long heldBytesMax,
      long seriesBytesMax) {}

  /** Writes to the ingest log, and waits for the result. */
  public interface Output {
    /** Stores the released samples of a request. */
    IngestOutcome store(String tenant, HeldRequest request);

    /** Returns whether the report is durable. */
    boolean report(String tenant, LostSamples lost);
  }

  private final Config config;
  private final HaPair.Shared shared;
  private final OwnerTable table;
  private final Map<String, Map<String, HaPair>> byTenant = new HashMap<>();
  private final Queue<ByteOutput> announcements = new ConcurrentLinkedQueue<>();
  private final AtomicLong droppedSamples = new AtomicLong();

  /** By tenant. Its lock is held while held requests are stored. */
  private final Map<String, LostSamples> unreported = new HashMap<>();

  private volatile long seriesExpiredMillis;

  /**
   * @param hasPeers whether the replicas may also send to other servers
   */
  public HaTracker(Config config, Elections elections, boolean hasPeers) {
    this.config = config;
    this.shared =
        new HaPair.Shared(
            elections,
            hasPeers,
            config.failoverTimeout.toMillis(),
            config.heldBytesMax,
            new AtomicLong(config.heldBytesMax));
    this.table = new OwnerTable(config.seriesBytesMax);
  }

  /** The memory of the held requests and of the table of series. */
  public long sizeBytes() {
    long series = table.series().values().stream().mapToLong(Number::longValue).sum();
    return config.heldBytesMax - shared.freeBytes().get() + series * SeriesOwners.SERIES_BYTES;
  }

  public HaLabels newLabels() {
    return new HaLabels(config.replicaLabel, config.clusterLabels);
  }

  /**
   * Begins a sender's part of a request.
   *
   * @param scope the services that the request's token may write
   */
  public ReplicaWrite begin(
      String tenant, ServiceScope scope, HaLabels.Sender sender, long nowMillis)
      throws RetryLaterException {
    HaPair pair = pair(tenant, nameOf(tenant, sender.clusterLabelValues()), nowMillis);
    return new ReplicaWrite(pair, owners(tenant), !shared.hasPeers(), sender, scope, nowMillis);
  }

  /** Stored elections have this name, so its text keeps the empty second line. */
  private static String nameOf(String tenant, List<String> labelValues) {
    String text = tenant + "\n\n" + String.join("\n", labelValues);
    return Hashing.sha256().hashString(text, UTF_8).toString();
  }

  private synchronized HaPair pair(String tenant, String name, long nowMillis) {
    Map<String, HaPair> pairs = byTenant.computeIfAbsent(tenant, _ -> new HashMap<>());
    boolean hasRoom =
        pairs.containsKey(name)
            || (pairs.size() < PAIRS_MAX
                && byTenant.values().stream().mapToInt(Map::size).sum() < TOTAL_PAIRS_MAX);
    return pairs.computeIfAbsent(
        hasRoom ? name : nameOf(tenant, List.of()),
        key -> new HaPair(tenant, key, shared, nowMillis));
  }

  private SeriesOwners owners(String tenant) {
    return table.of(tenant, shared.hasPeers() ? announcements : null);
  }

  public OwnerTable table() {
    return table;
  }

  /** Removes the next announcement for the other servers; null if there is none. */
  public @Nullable ByteOutput nextAnnouncement() {
    return announcements.poll();
  }

  /** Applies another server's announcement. */
  public void announced(ByteInput announcement, long nowMillis) {
    owners(announcement.string()).announced(announcement, shared.timeoutMillis(), nowMillis);
  }

  /** The number of held samples that were no duplicates, but could not be stored. */
  public long droppedSamples() {
    return droppedSamples.get();
  }

  /** The interval at which {@link #publish} must run. */
  public Duration publishInterval() {
    return config.failoverTimeout.dividedBy(3);
  }

  /** Decides on held samples, stores the elected replicas' progress, and forgets what is idle. */
  public void publish(long nowMillis) throws RetryLaterException {
    long idleMillis = ago(IDLE_TIME_MAX, nowMillis);
    Map<String, UnaryOperator<Election>> changes = new HashMap<>();
    for (HaPair pair : usedSince(idleMillis)) {
      Election election = pair.current(shared.elections().read(pair.name), nowMillis);
      pair.decide(_ -> true, election, owners(pair.tenant), nowMillis);
      changes.put(pair.name, stored -> pair.current(stored, nowMillis));
    }
    if (Math.abs(nowMillis - seriesExpiredMillis) >= SERIES_EXPIRY_INTERVAL_MILLIS) {
      seriesExpiredMillis = nowMillis;
      long millis = SERIES_IDLE_TIME_MAX.plus(config.failoverTimeout.multipliedBy(3)).toMillis();
      table.expire(millis, nowMillis);
    }
    shared.elections().updateAll(changes);
    shared.elections().expire(idleMillis);
  }

  /**
   * Stores the released samples that have joined no request, and reports those that are lost. A
   * request that is rejected with a retryable error stays held for up to an hour.
   *
   * @param isStopping whether this is the last attempt for all held samples
   */
  public void storeHeld(Output output, long nowMillis, boolean isStopping) {
    synchronized (unreported) {
      for (HaPair pair : usedSince(Long.MIN_VALUE)) {
        pair.decideNow(isStopping ? Long.MAX_VALUE : ago(UNDECIDED_TIME_MAX, nowMillis));
        for (HeldRequest request : pair.decided()) {
          if (pair.remove(request)) {
            boolean mayWait =
                !isStopping && request.receivedMillis >= ago(IDLE_TIME_MAX, nowMillis);
            complete(pair, request, output.store(pair.tenant, request), mayWait);
          }
        }
      }
      unreported.entrySet().removeIf(lost -> output.report(lost.getKey(), lost.getValue()));
    }
  }

  private long ago(Duration time, long nowMillis) {
    return nowMillis - time.plus(config.failoverTimeout).toMillis();
  }

  private void complete(HaPair pair, HeldRequest request, IngestOutcome outcome, boolean mayWait) {
    if (mayWait
        && (outcome instanceof IngestOutcome.Rejected
            || outcome instanceof IngestOutcome.Limited)) {
      pair.putBack(request);
      return;
    }
    long lost =
        outcome instanceof IngestOutcome.Accepted accepted
            ? accepted.rejected()
            : request.releasedCount();
    if (lost > 0) {
      droppedSamples.addAndGet(lost);
      unreported.merge(pair.tenant, request.lost(lost), LostSamples::plus);
      LOG.warn(
          "tenant {}: dropped {} held samples of Prometheus replicas: {}",
          pair.tenant,
          lost,
          outcome instanceof IngestOutcome.Accepted ? "too old, or in the future" : outcome);
    }
  }

  private synchronized List<HaPair> usedSince(long unixMillis) {
    byTenant
        .values()
        .forEach(pairs -> pairs.values().removeIf(pair -> pair.isIdleSince(unixMillis)));
    byTenant.values().removeIf(Map::isEmpty);
    return byTenant.values().stream().flatMap(pairs -> pairs.values().stream()).toList();
  }
}
