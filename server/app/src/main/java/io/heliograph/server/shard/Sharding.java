package io.heliograph.server.shard;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.shard.Route;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.time.ServerClock;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.cluster.Member;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.ShardWriter;
import io.heliograph.ingestlog.Signal;
import io.heliograph.kafkalog.ShardTopics;
import io.heliograph.kafkalog.TopicOrigin;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.heliograph.receiver.routing.ShardRouter;
import io.heliograph.server.config.Settings;
import io.heliograph.server.mode.Mode;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.Storage;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a cluster's front server or receiver to the shards. Until a map is written, it creates
 * no Kafka client and writes nothing. Thread-safe.
 */
public final class Sharding implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Sharding.class);

  /**
   * A period of points starts 75 minutes after it is written, and points may be an hour in the
   * future. A server that lags less than this therefore knows the period of every point that it
   * accepts.
   */
  private static final Duration MAP_LAG_MAX = Duration.ofMinutes(10);

  /** Above this lag, the map may lack a shard that already receives spans and log records. */
  private static final Duration MAP_LAG_WARNING_THRESHOLD = Duration.ofMinutes(1);

  /** Demand is measured once per heartbeat. */
  private static final int STEPS_PER_DEMAND = 2;

  private static final Duration START_WAIT = Duration.ofSeconds(3);

  private static final AttributeKey<Long> SHARD = AttributeKey.longKey("shard");

  private final Dependencies dependencies;
  private final StoredShardMap map;
  private final ShardHistories histories;
  private final ClusterTenants tenants;
  private final ScheduledThreadPoolExecutor joinTimers;
  private final ShardMetricStores metricStores;
  private final IngestLog router;
  private final SharedRates rates = new SharedRates();
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("shard-map").unstarted(this::run);
  private final Object topicsLock = new Object();
  private volatile @Nullable ShardTopics topics;
  private volatile Duration mapLag = Duration.ZERO;

  /** The running front servers and receivers. */
  private volatile int receivingServers = 1;

  /**
   * The parts of the server that sharding uses. They must stay open until it is closed.
   *
   * @param receivedTime corrects the receive times of frames, as for shard 0
   */
  public record Dependencies(
      Storage storage,
      ConsumerAgents agents,
      Mode.SharedLog log,
      LongUnaryOperator receivedTime,
      ServerClock clock) {}

  private Sharding(Settings settings, Dependencies dependencies) {
    this.dependencies = dependencies;
    this.map =
        new StoredShardMap(
            dependencies.storage().documents(), dependencies.log().topic().config().topic());
    this.histories = new ShardHistories(dependencies.storage().documents(), map);
    this.tenants = new ClusterTenants(dependencies.storage().documents());
    this.joinTimers =
        new ScheduledThreadPoolExecutor(
            Math.max(1, ProcessBudget.OF_THIS_PROCESS.threads() / 2),
            Thread.ofPlatform().name("shard-join-", 0).daemon().factory());
    this.metricStores = new ShardMetricStores(settings, this, dependencies.storage().metrics());
    this.router =
        new ShardRouter(
            dependencies.storage().ingestLog(),
            map,
            this::writer,
            this::isMapStale,
            this::afterJoinDelay,
            new SeriesAdmission(metricStores, () -> receivingServers));
  }

  /** Starts to follow the map, and to connect to the topics that it lists. */
  public static Sharding start(Settings settings, Dependencies dependencies) {
    awaitDocuments(dependencies.agents());
    Sharding sharding = new Sharding(settings, dependencies);
    sharding.step(0);
    sharding.thread.start();
    return sharding;
  }

  /** Usually takes milliseconds, and keeps the first requests from using an outdated map. */
  private static void awaitDocuments(ConsumerAgents agents) {
    try {
      var _ = agents.of(DocumentStore.NAME).awaitApplied(agents.acknowledged(), START_WAIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The current map. */
  public ShardMap map() {
    return map.get();
  }

  /** The log to which the receiver appends. */
  public IngestLog router() {
    return router;
  }

  /** The rate limits, which are shared with the other servers once a map is written. */
  public SharedRates rates() {
    return rates;
  }

  /** Why this server's map cannot be read, if it cannot. */
  public Optional<String> failure() {
    return map.failure();
  }

  /**
   * Why this server rejects exports that its own topic would accept, by component; empty if it
   * accepts them. A topic counts only while its shard receives new data, and only once its writes
   * have failed, not during backpressure. No error needs an export to end: the topics are probed.
   */
  public Map<String, Blocker> exportErrors() {
    Map<String, Blocker> errors = new LinkedHashMap<>();
    if (isMapStale()) {
      errors.put(
          "shard map",
          unreadableMap()
              .orElse(
                  new Blocker(
                      "the document store lags behind Kafka, so data points are rejected",
                      Remedy.CHECK_LAG)));
    }
    ShardMap current = map();
    long now = UnixNanos.of(dependencies.clock().instant());
    Stream.of(Route.values())
        .map(route -> route.in(current))
        .flatMap(periods -> periods.at(now).shards().stream())
        .filter(shard -> shard != 0)
        .distinct()
        .forEach(shard ->
            writeFailure(shard)
                .ifPresent(failure ->
                    errors.put("shard " + shard, new Blocker(failure, remedyOf(shard)))));
    return errors;
  }

  private Remedy remedyOf(int shard) {
    return map().shard(shard).filter(known -> topics().hasAdmissionError(known.topic())).isPresent()
        ? Remedy.RESTORE_SHARD
        : Remedy.CHECK_SHARD_TOPIC;
  }

  /** Why this server cannot write to a shard of the map; empty if it can. */
  public Optional<String> writeFailure(int shard) {
    return map().shard(shard).flatMap(this::writeFailure);
  }

  /** A warning for query results if this server's map may lack a shard that has data. */
  public Optional<String> warning() {
    return mapError().map(Blocker::problem);
  }

  /** The problem of {@link #warning}, with its remedy. */
  public Optional<Blocker> mapError() {
    Duration lag = mapLag;
    return unreadableMap()
        .or(() ->
            lag.compareTo(MAP_LAG_WARNING_THRESHOLD) > 0 && !map().isSingle()
                ? Optional.of(
                    new Blocker(
                        "this server's shard map is %d s old, so a new shard may be missing"
                            .formatted(lag.toSeconds()),
                        Remedy.CHECK_LAG))
                : Optional.empty());
  }

  private Optional<Blocker> unreadableMap() {
    return failure().map(error -> new Blocker(error, Remedy.REPAIR_SHARD_MAP));
  }

  /** Registers the gauge of the shards' topics. */
  public void register(Meter meter) {
    meter
        .gaugeBuilder("heliograph.cluster.shard.writable")
        .ofLongs()
        .setDescription("1 while this server can write to the shard's topic")
        .buildWithCallback(measurement -> {
          ShardMap current = map();
          for (Shard shard : current.isSingle() ? List.<Shard>of() : current.shards()) {
            measurement.record(
                writeFailure(shard).isEmpty() ? 1 : 0, Attributes.of(SHARD, (long) shard.number()));
          }
        });
  }

  /** Why this server cannot write to a shard; empty if it can. */
  Optional<String> writeFailure(Shard shard) {
    return shard.number() == 0
        ? dependencies.log().topic().failure().map(Blocker::message)
        : topics().failure(shard.topic());
  }

  /** The shards that lack their history, or whose topics could not be read to check that. */
  Map<Integer, String> untrustedTopics() {
    Map<Integer, String> reasons = new TreeMap<>();
    for (Shard shard : map().shards()) {
      if (shard.number() != 0) {
        topics().admissionFailure(shard.topic()).ifPresent(why -> reasons.put(shard.number(), why));
      }
    }
    return reasons;
  }

  /** The ID of another shard's topic; empty until it has been read. */
  Optional<UUID> topicIdOf(int shard) {
    Optional<Shard> other = shard == 0 ? Optional.empty() : map().shard(shard);
    return other.flatMap(known -> topics().knownOrigin(known.topic())).map(TopicOrigin::id);
  }

  /** The tenants that have data of a signal on any shard, as of the leader's last round. */
  public List<String> tenantsOf(Signal signal) {
    return tenants.of(signal);
  }

  ClusterTenants tenants() {
    return tenants;
  }

  ShardHistories histories() {
    return histories;
  }

  Dependencies dependencies() {
    return dependencies;
  }

  /** The other shards' topics. The first call creates the Kafka clients. */
  ShardTopics topics() {
    ShardTopics open = topics;
    if (open != null) {
      return open;
    }
    synchronized (topicsLock) {
      topics =
          topics == null
              ? ShardTopics.open(dependencies.log().topic().config(), histories::admissionError)
              : topics;
      return topics;
    }
  }

  /** Appends a frame that concerns a whole shard. */
  CompletableFuture<AppendResult> append(Shard shard, IngestFrame frame) {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    (shard.number() == 0 ? dependencies.storage().ingestLog() : writer(shard))
        .append(frame, result::complete);
    return result;
  }

  private ShardWriter writer(Shard shard) {
    ShardWriter topic = topics().writer(shard.topic());
    return new ShardWriter() {
      @Override
      public void append(IngestFrame frame, AppendListener listener) {
        topic.append(
            frame.receivedAt(dependencies.receivedTime().applyAsLong(frame.receivedUnixNanos())),
            listener);
      }

      @Override
      public Optional<AppendResult.Rejected> rejection() {
        return topic.rejection();
      }
    };
  }

  private void afterJoinDelay(Runnable task) {
    try {
      var _ = joinTimers.schedule(task, ShardRouter.JOIN_DELAY.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      // Closing.
      task.run();
    }
  }

  /** A high lag is measured again, because a store can catch up within milliseconds. */
  private boolean isMapStale() {
    return (mapLag.compareTo(MAP_LAG_MAX) > 0 && measureMapLag().compareTo(MAP_LAG_MAX) > 0)
        || failure().isPresent();
  }

  /**
   * Heartbeats measure the lag only since startup. Until the document store has caught up with the
   * frames from before, the time of its last frame is used too.
   */
  private Duration measureMapLag() {
    long applied =
        dependencies.agents().stores().stream()
            .filter(store -> store.signal().equals(DocumentStore.NAME))
            .mapToLong(store -> store.applied().end(0))
            .sum();
    Duration lag = dependencies.log().membership().lagOf(DocumentStore.NAME, applied);
    if (!dependencies.agents().behind().containsKey(DocumentStore.NAME)) {
      return lag;
    }
    Instant lastFrame = Instant.EPOCH.plusNanos(dependencies.storage().documents().logUnixNanos());
    return Comparators.max(lag, Duration.between(lastFrame, dependencies.clock().instant()));
  }

  private void run() {
    for (long steps = 1;
        dependencies.clock().awaitNextRound(closing, Duration.ofSeconds(1));
        steps++) {
      try {
        step(steps);
      } catch (RuntimeException e) {
        LOG.warn("cannot follow the shard map; retrying in 1 s", e);
      }
    }
  }

  private void step(long steps) {
    mapLag = measureMapLag();
    receivingServers =
        1
            + (int)
                dependencies.log().membership().others().stream().filter(Member::isRunning).count();
    metricStores.refresh();
    ShardMap current = map();
    if (!current.isSingle() || topics != null) {
      topics()
          .retain(current.shards().stream().skip(1).map(Shard::topic).collect(Collectors.toSet()));
    }
    if (current.version() > 0 && steps % STEPS_PER_DEMAND == 0) {
      rates.step(dependencies.log().membership().others());
    }
  }

  /** Writes the parts that wait to be joined, then closes the connections. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
    joinTimers.close();
    metricStores.close();
    Optional.ofNullable(topics).ifPresent(ShardTopics::close);
  }
}
