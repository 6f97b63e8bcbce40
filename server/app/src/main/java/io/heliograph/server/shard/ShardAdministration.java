package io.heliograph.server.shard;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.base.shard.Route;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.cluster.Peers;
import io.heliograph.cluster.ServerReport;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.kafkalog.TopicException;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a requested change of the shard map, and writes it. Thread-safe. */
final class ShardAdministration {

  private static final Logger LOG = LoggerFactory.getLogger(ShardAdministration.class);

  private static final int ADDRESS_LENGTH_MAX = 300;

  private final Settings settings;
  private final Sharding sharding;
  private final Sharding.Dependencies dependencies;
  private final ShardDiscovery discovery;
  private final DocumentChanges changes;

  ShardAdministration(Settings settings, Sharding sharding, DocumentChanges changes) {
    this.settings = settings;
    this.sharding = sharding;
    this.dependencies = sharding.dependencies();
    this.discovery = new ShardDiscovery(sharding);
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
    ShardMap map = currentMap();
    boolean isNow = request.getNow() && map.version() == 0;
    if (isNow
        && !dependencies.agents().awaitApplied(settings.duration(ConfigKey.STRONG_READ_TIMEOUT))) {
      throw failure(
          Status.UNAVAILABLE,
          "the stores lag, so it is unknown whether the cluster has data; retry later");
    }
    ShardMapChange change = new ShardMapChange(added, removed);
    ShardMap changed = change.applyTo(map, starts(isNow));
    ShardMap next = request.getDiscardData() ? change.discardFrom(changed) : changed;
    for (Shard shard : added) {
      if (shard.number() != 0) {
        acceptTopic(shard);
      }
    }
    if (request.getDiscardData()) {
      discard(removed, next, principal);
    } else if (!next.equals(map) && !(map.isSingle() && next.isSingle())) {
      write(withFrontServers(next), principal);
    }
  }

  /** Records the loss first, so that no result lacks the data without a warning. */
  private void discard(Set<Integer> shards, ShardMap next, String principal)
      throws InterruptedException {
    long now = UnixNanos.of(dependencies.clock().instant());
    try {
      for (int shard : shards) {
        sharding.topics().declareDiscarded(ShardMapChange.successor(next).topic(), shard, now);
      }
    } catch (TopicException e) {
      throw failure(Status.UNAVAILABLE, e.getMessage() + "; the shard map is unchanged");
    }
    write(withFrontServers(next), principal);
    for (int shard : shards) {
      sharding.histories().recordDiscarded(shard, changes);
    }
  }

  private void acceptTopic(Shard shard) throws InterruptedException {
    long now = UnixNanos.of(dependencies.clock().instant());
    try {
      if (!sharding.histories().accept(shard, sharding.topics(), changes, now)) {
        throw failure(
            Status.ABORTED,
            "shard %d was changed at the same time; repeat the call".formatted(shard.number()));
      }
    } catch (TopicException e) {
      throw failure(Status.UNAVAILABLE, e.getMessage() + "; the shard map is unchanged");
    }
  }

  /** A shard's topic and addresses are empty unless the request names them. */
  private List<Shard> requested(ChangeShardsRequest request, Set<Integer> removed) {
    Set<Integer> numbers = new HashSet<>(removed);
    List<Shard> shards = new ArrayList<>();
    for (ShardSpec spec : request.getAddList()) {
      int number = spec.getNumber();
      checkArgument(
          numbers.add(number), "shard %s is named twice", Integer.toUnsignedString(number));
      checkArgument(
          spec.getAddressesCount() <= ShardDiscovery.ADDRESSES_MAX,
          "shard %s has too many addresses (expected: at most %s)",
          number,
          ShardDiscovery.ADDRESSES_MAX);
      if (!spec.getTopic().isEmpty()) {
        checkTopic(number, spec.getTopic());
      }
      List<String> addresses = List.copyOf(spec.getAddressesList());
      shards.add(
          new Shard(
              number,
              spec.getTopic(),
              addresses.stream().map(ShardAdministration::address).toList()));
    }
    return shards;
  }

  private void checkTopic(int shard, String topic) {
    checkArgument(
        topic.equals(discovery.frontTopic()) == (shard == 0),
        "invalid topic of shard %s (expected: %s for shard 0, and for no other)",
        shard,
        discovery.frontTopic());
    var _ = dependencies.log().topic().config().withTopic(topic);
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
    List<Future<Shard>> checks = ShardDiscovery.forEach(shards, this::locate);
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

  /**
   * Finds the topic with a ready server of the shard. Heartbeats in it prove that the shard's
   * servers consume what this server would write.
   */
  private Shard locate(Shard shard) throws InterruptedException, IOException {
    if (shard.number() == 0) {
      return discovery.front();
    }
    List<String> reasons = new ArrayList<>();
    for (String topic : candidateTopics(shard)) {
      try {
        List<IngestFrame> heartbeats = sharding.topics().heartbeats(topic, Peers.ROUND);
        requireUpgraded(shard, heartbeats);
        List<ServerReport> servers = Peers.of(heartbeats);
        if (!servers.isEmpty() && servers.getFirst().isReady()) {
          List<String> advertised = ShardDiscovery.addresses(servers.stream());
          return new Shard(
              shard.number(), topic, shard.addresses().isEmpty() ? advertised : shard.addresses());
        }
        reasons.add(
            servers.isEmpty() ? "no heartbeat in topic " + topic : servers.getFirst().failure());
      } catch (TopicException e) {
        reasons.add(String.valueOf(e.getMessage()));
      }
    }
    throw new IOException(
        "shard %d has no ready server; start one with %s=%d (%s)"
            .formatted(
                shard.number(),
                ConfigKey.CLUSTER_SHARD.key(),
                shard.number(),
                String.join("; ", reasons)));
  }

  /** An older server would reject the calls of this one. */
  private static void requireUpgraded(Shard shard, List<IngestFrame> heartbeats)
      throws IOException {
    List<String> older = Peers.below(ClusterVersion.CURRENT, heartbeats);
    if (!older.isEmpty()) {
      throw new IOException(
          "shard %d has servers of an older release; upgrade or stop them first: %s"
              .formatted(shard.number(), String.join(", ", older)));
    }
  }

  /**
   * The requested topic. If there is none: the topic in the map, then the default one, which the
   * shard uses after all servers have moved to a new topic.
   */
  private List<String> candidateTopics(Shard shard) {
    if (!shard.topic().isEmpty()) {
      return List.of(shard.topic());
    }
    return Stream.concat(
            sharding.map().shard(shard.number()).map(Shard::topic).stream(),
            Stream.of(Shard.topicOf(shard.number(), discovery.frontTopic())))
        .distinct()
        .toList();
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
    return new ShardMapChange.Starts(
        start(isNow && isEmpty(Route.SPANS), ConfigKey.CLUSTER_SHARD_DELAY),
        start(isNow && isEmpty(Route.LOGS), ConfigKey.CLUSTER_SHARD_DELAY),
        start(isNow && isEmpty(Route.POINTS), ConfigKey.CLUSTER_SHARD_POINT_DELAY));
  }

  private boolean isEmpty(Route route) {
    return Signal.on(route)
        .flatMap(signal -> dependencies.storage().store(signal).tenants().stream())
        .noneMatch(ShardMap::isRouted);
  }

  private long start(boolean isAllTime, ConfigKey delay) {
    return isAllTime
        ? ShardMapChange.Starts.ALL_TIME
        : UnixNanos.of(dependencies.clock().instant().plus(settings.duration(delay)));
  }

  private ShardMap withFrontServers(ShardMap map) {
    List<Shard> shards =
        Stream.concat(Stream.of(discovery.front()), map.shards().stream().skip(1)).toList();
    return new ShardMap(map.version(), shards, map.spans(), map.logs(), map.points());
  }

  private void write(ShardMap next, String principal) throws InterruptedException {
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
