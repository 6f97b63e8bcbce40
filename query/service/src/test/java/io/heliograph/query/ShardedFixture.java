package io.heliograph.query;

import com.google.protobuf.Message;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.transport.Replica;
import io.heliograph.query.shard.transport.ShardDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Several shards in one JVM, connected by in-process gRPC with the real service and codecs. Shard 0
 * has one server, the front server. The test decides which shard gets a request.
 */
public final class ShardedFixture implements AutoCloseable, ShardDirectory {

  private final List<List<Node>> shards = new ArrayList<>();
  private final List<ShardMethod> methods;
  private volatile ShardMap map;

  /**
   * @param shards the number of shards, including shard 0
   */
  public ShardedFixture(Path directory, int shards) {
    this(directory, shards, 1);
  }

  public ShardedFixture(Path directory, int shards, int replicas) {
    this(directory, shards, replicas, List.of(), (channel, builder) -> {});
  }

  /**
   * @param methods served in addition to the registered ones
   * @param paths adds routes to the front server's port
   */
  public ShardedFixture(
      Path directory,
      int shards,
      int replicas,
      List<ShardMethod> methods,
      BiConsumer<Channel, ServerBuilder> paths) {
    this(directory, shards, replicas, methods, paths, QueryFixture.Setup.DEFAULT);
  }

  public ShardedFixture(Path directory, int shards, QueryFixture.Setup setup) {
    this(directory, shards, 1, setup);
  }

  public ShardedFixture(Path directory, int shards, int replicas, QueryFixture.Setup setup) {
    this(directory, shards, replicas, List.of(), (channel, builder) -> {}, setup);
  }

  private ShardedFixture(
      Path directory,
      int count,
      int replicas,
      List<ShardMethod> methods,
      BiConsumer<Channel, ServerBuilder> paths,
      QueryFixture.Setup setup) {
    this.methods = methods;
    this.map = ShardMap.ofCount(count);
    for (int shard = 0; shard < count; shard++) {
      List<Node> nodes = new ArrayList<>();
      for (int replica = 0; replica < (shard == 0 ? 1 : replicas); replica++) {
        String name = "shard-" + shard + "-" + replica;
        View view = new View();
        QueryFixture server =
            new QueryFixture(
                made(directory.resolve(name)),
                QueryFixture.TIMEOUT,
                shard == 0 ? paths : (channel, builder) -> {},
                setup,
                shard,
                view);
        nodes.add(new Node(name, server, view));
      }
      shards.add(nodes);
    }
  }

  private static Path made(Path directory) {
    try {
      return Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public QueryFixture front() {
    return replica(0, 0);
  }

  public QueryFixture replica(int shard, int index) {
    return shards.get(shard).get(index).server;
  }

  @Override
  public ShardMap map() {
    return map;
  }

  /** Changes the map on all servers at once. */
  public void map(ShardMap next) {
    map = next;
  }

  @Override
  public List<Replica> replicas(int shard) {
    return shard < shards.size()
        ? shards.get(shard).stream().map(node -> node.replica).toList()
        : List.of();
  }

  /** Hands an export request to all replicas of a shard. */
  public void send(int shard, Signal signal, String tenant, Message request) {
    shards.get(shard).forEach(node -> node.server.send(signal, tenant, request));
  }

  /** Hands spans to the trace stores and the metric stores of a shard. */
  public void sendCounted(int shard, Message spans) {
    shards.get(shard).forEach(node -> node.server.sendCounted(spans));
  }

  /** Applies deletions, and makes everything that was sent visible. */
  public void tick() {
    forEachServer(QueryFixture::tick);
  }

  public void checkpoint() {
    forEachServer(QueryFixture::checkpoint);
  }

  /** Advances the clocks of all servers. */
  public void advance(Duration time) {
    forEachServer(server -> server.clock.advance(time));
  }

  public void forEachServer(Consumer<QueryFixture> action) {
    shards.forEach(nodes -> nodes.forEach(node -> action.accept(node.server)));
  }

  /** Disconnects all replicas of a shard, and marks them as down. */
  public void stop(int shard) {
    for (int index = 0; index < shards.get(shard).size(); index++) {
      stop(shard, index);
      replicas(shard).get(index).health(Replica.Health.DOWN);
    }
  }

  /** Disconnects one replica. Other servers notice it only when their requests fail. */
  public void stop(int shard, int index) {
    shards.get(shard).get(index).stop();
  }

  /** Restarts a shard without some methods, like a server of an older release. */
  public void startWithout(int shard, String... methodNames) {
    shards.get(shard).forEach(node -> node.unknownMethods = Set.of(methodNames));
    start(shard);
  }

  public void start(int shard) {
    shards.get(shard).forEach(Node::start);
  }

  public void start(int shard, int index) {
    shards.get(shard).get(index).start();
  }

  /**
   * Sets whether a server lags behind its log. It then keeps the current map, marks its responses
   * and fails strong reads. The test must hold back its frames.
   */
  public void lag(int shard, int index, boolean isLagging) {
    Node node = shards.get(shard).get(index);
    node.view.staleMap = isLagging ? Optional.of(node.view.map()) : Optional.empty();
    node.server.server.isCaughtUp = !isLagging;
  }

  @Override
  public void close() {
    shards.forEach(nodes -> nodes.forEach(Node::stop));
    forEachServer(QueryFixture::close);
  }

  /** The cluster as one server sees it. */
  private final class View implements ShardDirectory {

    volatile Optional<ShardMap> staleMap = Optional.empty();

    @Override
    public ShardMap map() {
      return staleMap.orElse(map);
    }

    @Override
    public List<Replica> replicas(int shard) {
      return ShardedFixture.this.replicas(shard);
    }

    @Override
    public void learn(ShardMap newer) {
      staleMap = staleMap.map(_ -> newer);
    }

    @Override
    public Optional<String> lagWarning(String awaitedStore) {
      return staleMap.map(_ -> "a server lags behind its log");
    }
  }

  /** A server, and the channel to its shard service. */
  private final class Node extends Channel {

    final QueryFixture server;
    final Replica replica;
    final View view;
    private volatile Set<String> unknownMethods = Set.of();
    private volatile Connection connection;

    Node(String name, QueryFixture server, View view) {
      this.server = server;
      this.view = view;
      this.replica = new Replica(name, this);
      this.connection = connect();
    }

    private Connection connect() {
      String name = UUID.randomUUID().toString();
      try {
        return new Connection(
            InProcessServerBuilder.forName(name)
                .directExecutor()
                .addService(server.shardService(this::served))
                .build()
                .start(),
            InProcessChannelBuilder.forName(name).directExecutor().build());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private List<ShardMethod> served(List<ShardMethod> registered) {
      return Stream.concat(registered.stream(), methods.stream())
          .filter(method -> !unknownMethods.contains(method.signature().name()))
          .toList();
    }

    void start() {
      stop();
      connection = connect();
      replica.health(Replica.Health.READY);
    }

    void stop() {
      connection.channel.shutdownNow();
      connection.port.shutdownNow();
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
      return connection.channel.newCall(method, options);
    }

    @Override
    public String authority() {
      return replica.name();
    }
  }

  private record Connection(Server port, ManagedChannel channel) {}
}
