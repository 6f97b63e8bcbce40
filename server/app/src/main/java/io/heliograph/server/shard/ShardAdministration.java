package io.heliograph.server.shard;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.cluster.Member;
import io.heliograph.cluster.Peers;
import io.heliograph.cluster.ServerReport;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.kafkalog.TopicException;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.Storage;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.shard.Shard;
import io.heliograph.storage.shard.ShardMap;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a requested change of the shard map, and writes it. Thread-safe. */
final class ShardAdministration {

  private static final Logger LOG = LoggerFactory.getLogger(ShardAdministration.class);

  private static final int ADDRESSES_MAX = 16;
  private static final int ADDRESS_LENGTH_MAX = 300;

  /** Each shard that is being checked has a Kafka consumer. */
  private static final int CONCURRENT_CHECKS_MAX = 32;

  private final Settings settings;
  private final Sharding sharding;
  private final Sharding.Dependencies dependencies;
  private final DocumentChanges changes;

  ShardAdministration(Settings settings, Sharding sharding, DocumentChanges changes) {
    this.settings = settings;
    this.sharding = sharding;
    this.dependencies = sharding.dependencies();
    this.changes = changes;
  }

  /**
   * Blocks for a round of heartbeats if shards are added.
   *
   * @throws IllegalArgumentException if the request is invalid
   * @throws StatusRuntimeException if the cluster cannot make the change now
   */
  void change(ChangeShardsRequest request, String principal) throws InterruptedException {
    Set<Integer> removed = Set.copyOf(request.getRemoveList());
    List<Shard> requested = requested(request, removed);
    List<Shard> added = withReadyServers(requested);
    requireNoOlderServer();
    ShardMap map = currentMap();
    boolean isNow = request.getNow() && map.version() == 0;
    if (isNow
        && !dependencies.agents().awaitApplied(settings.duration(ConfigKey.STRONG_READ_TIMEOUT))) {
      throw failure(
          Status.UNAVAILABLE,
          "the stores lag, so it is unknown whether the cluster has data; retry later");
    }
    ShardMap next = new ShardMapChange(added, removed).applyTo(map, starts(isNow));
    if (!next.equals(map) && !(map.isSingle() && next.isSingle())) {
      write(withFrontServers(next), principal);
    }
  }

  private List<Shard> requested(ChangeShardsRequest request, Set<Integer> removed) {
    Set<Integer> numbers = new HashSet<>(removed);
    List<Shard> shards = new ArrayList<>();
    for (ShardSpec spec : request.getAddList()) {
      int number = spec.getNumber();
      checkArgument(
          numbers.add(number), "shard %s is named twice", Integer.toUnsignedString(number));
      checkArgument(
          spec.getAddressesCount() <= ADDRESSES_MAX,
          "shard %s has too many addresses (expected: at most %s)",
          number,
          ADDRESSES_MAX);
      String topic =
          spec.getTopic().isEmpty() ? Shard.topicOf(number, frontTopic()) : spec.getTopic();
      checkArgument(
          topic.equals(frontTopic()) == (number == 0),
          "invalid topic of shard %s (expected: %s for shard 0, and for no other)",
          number,
          frontTopic());
      var _ = dependencies.log().topic().config().withTopic(topic);
      List<String> addresses = List.copyOf(spec.getAddressesList());
      shards.add(
          new Shard(number, topic, addresses.stream().map(ShardAdministration::address).toList()));
    }
    return shards;
  }

  private static String address(String text) {
    String address = CharMatcher.is('/').trimTrailingFrom(text);
    checkArgument(
        address.length() <= ADDRESS_LENGTH_MAX,
        "address is too long (expected: at most %s characters)",
        ADDRESS_LENGTH_MAX);
    String message = "invalid address of a shard (expected: a URL such as http://HOST:PORT)";
    try {
      URI uri = new URI(address);
      checkArgument(uri.getHost() != null && address.matches("https?://[^/?#@]+"), "%s", message);
      return address;
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(message, e);
    }
  }

  private List<Shard> withReadyServers(List<Shard> shards) throws InterruptedException {
    try (ExecutorService threads =
        Executors.newFixedThreadPool(
            CONCURRENT_CHECKS_MAX, Thread.ofVirtual().name("shard-check-", 0).factory())) {
      List<Future<Shard>> checks =
          threads.invokeAll(
              shards.stream().<Callable<Shard>>map(shard -> () -> withReadyServer(shard)).toList());
      List<String> errors =
          checks.stream()
              .filter(check -> check.state() == Future.State.FAILED)
              .map(check -> String.valueOf(check.exceptionNow().getMessage()))
              .toList();
      if (!errors.isEmpty()) {
        throw failure(Status.FAILED_PRECONDITION, String.join("; ", errors));
      }
      return checks.stream().map(Future::resultNow).toList();
    }
  }

  /**
   * Heartbeats in the topic prove that the shard's servers consume what this server would write.
   */
  private Shard withReadyServer(Shard shard) throws InterruptedException, IOException {
    if (shard.number() == 0) {
      return front();
    }
    String advice =
        "shard %d has no ready server; start one with %s=%d"
            .formatted(shard.number(), ConfigKey.CLUSTER_SHARD.key(), shard.number());
    List<ServerReport> servers;
    try {
      servers = Peers.of(sharding.topics().heartbeats(shard.topic(), Peers.ROUND));
    } catch (TopicException e) {
      throw new IOException(advice + " (" + e.getMessage() + ")", e);
    }
    if (servers.isEmpty() || !servers.getFirst().isReady()) {
      String reason =
          servers.isEmpty()
              ? "no heartbeat in topic " + shard.topic()
              : servers.getFirst().failure();
      throw new IOException(advice + " (" + reason + ")");
    }
    return shard.addresses().isEmpty()
        ? new Shard(shard.number(), shard.topic(), addresses(servers.stream()))
        : shard;
  }

  private static List<String> addresses(Stream<ServerReport> servers) {
    return servers
        .map(server -> server.identity().address())
        .sorted()
        .limit(ADDRESSES_MAX)
        .toList();
  }

  private void requireNoOlderServer() {
    List<String> older =
        dependencies.log().membership().others().stream()
            .filter(member -> member.isRunning() && member.sharding().isEmpty())
            .map(Member::name)
            .toList();
    if (!older.isEmpty()) {
      throw failure(
          Status.FAILED_PRECONDITION,
          "these servers run a version without shards; upgrade or stop them first: "
              + String.join(", ", older));
    }
  }

  private ShardMap currentMap() {
    sharding
        .failure()
        .ifPresent(reason -> {
          throw failure(Status.FAILED_PRECONDITION, reason);
        });
    return sharding.map();
  }

  /**
   * @param isNow whether a signal without data gets one period for all time
   */
  private ShardMapChange.Starts starts(boolean isNow) {
    Storage storage = dependencies.storage();
    return new ShardMapChange.Starts(
        start(
            isNow && isEmpty(storage.traces().consumer().store().tenants()),
            ConfigKey.CLUSTER_SHARD_DELAY),
        start(
            isNow && isEmpty(storage.logs().consumer().store().tenants()),
            ConfigKey.CLUSTER_SHARD_DELAY),
        start(isNow && isEmpty(storage.metrics().tenants()), ConfigKey.CLUSTER_SHARD_POINT_DELAY));
  }

  private static boolean isEmpty(Collection<String> tenants) {
    return tenants.stream().noneMatch(ShardMap::isRouted);
  }

  private long start(boolean isAllTime, ConfigKey delay) {
    return isAllTime
        ? ShardMapChange.Starts.ALL_TIME
        : UnixNanos.of(dependencies.clock().instant().plus(settings.duration(delay)));
  }

  private ShardMap withFrontServers(ShardMap map) {
    List<Shard> shards = Stream.concat(Stream.of(front()), map.shards().stream().skip(1)).toList();
    return new ShardMap(map.version(), shards, map.spans(), map.logs(), map.points());
  }

  private Shard front() {
    Stream<Member> servers =
        dependencies.log().membership().members().stream()
            .filter(member -> member.isRunning() && !member.isReceiver());
    return new Shard(0, frontTopic(), addresses(servers.map(Member::report)));
  }

  private String frontTopic() {
    return dependencies.log().topic().config().topic();
  }

  /** Marks the topic as sharded first, so that older servers stop before they reach the map. */
  private void write(ShardMap next, String principal) throws InterruptedException {
    if (!dependencies.log().topic().markSharded().join()) {
      throw failure(Status.UNAVAILABLE, "Kafka rejected the write; the shard map is unchanged");
    }
    switch (StoredShardMap.write(next, principal, changes)) {
      case ChangeResult.Done done ->
          LOG.atInfo()
              .addKeyValue("version", done.version().version())
              .addKeyValue("receiving", next.spans().all().getLast().shards())
              .log("changed the shard map");
      case ChangeResult.Conflict _ ->
          throw failure(
              Status.ABORTED,
              "the shard map was changed at the same time; check it and repeat the call");
      case ChangeResult other ->
          throw failure(Status.FAILED_PRECONDITION, "cannot store the shard map: " + other);
    }
  }

  private static StatusRuntimeException failure(Status status, String message) {
    return status.withDescription(message).asRuntimeException();
  }
}
