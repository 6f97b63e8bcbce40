package io.heliograph.query.shard.transport;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCalls;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.query.shard.transport.Replica.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProbingDirectoryTest implements ProbingDirectory.Owner {

  private static final long TICK_NANOS = 100_000_000;

  private final String network = UUID.randomUUID().toString();
  private final AtomicLong nanos = new AtomicLong();
  private final Map<String, Server> servers = new HashMap<>();

  /** A server without an entry does not respond. */
  private final Map<String, ReplicaReport> reports = new ConcurrentHashMap<>();

  private final ProbingDirectory directory =
      new ProbingDirectory(
          this,
          address -> InProcessChannelBuilder.forName(network + address).directExecutor().build(),
          nanos::get);

  @Override
  public int shard() {
    return 0;
  }

  @Override
  public ShardMap map() {
    return ShardMap.of(
        1, List.of(new Shard(0, "t", List.of()), new Shard(1, "t1", List.of("a"))), List.of(1));
  }

  @Override
  public ReplicaReport report() {
    return new ReplicaReport(0, "east", true, List.of(), "");
  }

  @Override
  public Optional<String> lagWarning(String awaitedStore) {
    return Optional.empty();
  }

  @Override
  public Map<Integer, String> untrustedTopics() {
    return Map.of();
  }

  @Override
  public Optional<String> topicIdOf(int shard) {
    return Optional.of("id-" + shard);
  }

  @AfterEach
  void stop() {
    directory.close();
    servers.values().forEach(Server::shutdownNow);
  }

  private void start(String address, ReplicaReport report) throws IOException {
    reports.put(address, report);
    ServerServiceDefinition service =
        ServerServiceDefinition.builder(ShardProtocol.SERVICE)
            .addMethod(
                ShardProtocol.PROBE,
                ServerCalls.asyncUnaryCall((_, response) -> {
                  ReplicaReport now = reports.get(address);
                  if (now != null) {
                    response.onNext(now);
                    response.onCompleted();
                  }
                }))
            .build();
    servers.put(
        address,
        InProcessServerBuilder.forName(network + address)
            .directExecutor()
            .addService(service)
            .build()
            .start());
  }

  private void tickUntil(BooleanSupplier condition) {
    Awaitility.await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          nanos.addAndGet(TICK_NANOS);
          directory.tick();
          return condition.getAsBoolean();
        });
  }

  private List<Health> health() {
    return directory.replicas(1).stream().map(Replica::health).toList();
  }

  @Test
  void shard_is_untrusted_while_a_replica_consumes_another_topic() throws Exception {
    start("a", new ReplicaReport(1, "", true, List.of("a", "old"), "id-1"));
    start("old", new ReplicaReport(1, "", true, List.of("a", "old"), ""));
    tickUntil(() -> health().equals(List.of(Health.READY, Health.READY)));
    assertThat(directory.untrusted()).isEmpty();

    reports.put("a", new ReplicaReport(1, "", true, List.of("a", "old"), "other"));
    tickUntil(() -> !directory.untrusted().isEmpty());
    assertThat(directory.untrusted().get(1)).startsWith("a consumes another topic");

    reports.remove("a");
    requireNonNull(servers.get("a")).shutdownNow();
    tickUntil(() -> directory.untrusted().isEmpty());
  }

  @Test
  void replicas_are_discovered_from_a_seed_and_the_one_in_the_zone_comes_first() throws Exception {
    start("a", new ReplicaReport(1, "west", true, List.of("a", "b", "c"), ""));
    start("b", new ReplicaReport(1, "east", true, List.of("a", "b", "c"), ""));
    start("c", new ReplicaReport(1, "east", false, List.of(), ""));

    tickUntil(() -> health().equals(List.of(Health.READY, Health.READY, Health.BEHIND)));

    assertThat(new ShardClient(directory, true, nanos::get).candidates(1, ""))
        .extracting(Replica::name)
        .containsExactly("b", "a", "c");
  }

  @Test
  void silent_replica_is_suspect_within_three_seconds() throws Exception {
    start("a", new ReplicaReport(1, "", true, List.of("a"), ""));
    tickUntil(() -> health().equals(List.of(Health.READY)));

    reports.clear();
    long silentNanos = nanos.get();
    tickUntil(() -> health().equals(List.of(Health.SUSPECT)));

    assertThat(nanos.get() - silentNanos).isLessThan(3_000_000_000L);
  }

  @Test
  void replica_is_down_until_a_server_of_its_shard_responds() throws Exception {
    tickUntil(() -> health().equals(List.of(Health.DOWN)));

    start("a", new ReplicaReport(2, "", true, List.of("x"), ""));
    tickUntil(() -> directory.replicas(1).getFirst().failure().equals("it belongs to shard 2"));
    assertThat(health()).containsExactly(Health.DOWN);

    reports.put("a", new ReplicaReport(1, "", true, List.of("a"), ""));
    tickUntil(() -> health().equals(List.of(Health.READY)));
  }
}
