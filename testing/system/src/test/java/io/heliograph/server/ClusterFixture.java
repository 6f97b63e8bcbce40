package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;

/** Shared setup for cluster tests, each with its own topic. */
public record ClusterFixture(List<String> brokers, String topic, Path directory) {

  static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final AtomicInteger TOPICS = new AtomicInteger();

  public ClusterFixture(LocalBrokers brokers, Path directory) {
    this(brokers.addresses(), "log-" + TOPICS.incrementAndGet(), directory);
  }

  Map<String, String> settings(String name, Map<String, String> others) {
    Map<String, String> settings = new HashMap<>(others);
    settings.put("ingest-log.kafka.brokers", String.join(",", brokers));
    settings.put("ingest-log.kafka.topic", topic);
    settings.put("cluster.server-name", name);
    return settings;
  }

  /** The settings of a server of a sharded cluster, with the keys that all its servers share. */
  public Map<String, String> settings(String name, int shard, Map<String, String> others) {
    Map<String, String> settings = settings(name, others);
    settings.put("cluster.shard", Integer.toString(shard));
    settings.put("cluster.token-file", keyFile("cluster.token", "c"));
    settings.put("secrets.key-file", keyFile("secrets.key", "5"));
    return settings;
  }

  private String keyFile(String name, String digit) {
    try {
      Path file = Files.createDirectories(directory).resolve(name);
      return (Files.exists(file) ? file : Files.writeString(file, digit.repeat(64))).toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Changes the shard map once the added shards are ready, and waits until all are reachable. */
  static void changeShards(ServerClient client, ChangeShardsRequest change) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(
            e -> Status.fromThrowable(e).getCode() == Status.Code.FAILED_PRECONDITION)
        .until(() -> client.cluster().changeShards(change).hasMap());
    awaitAllShards(client);
  }

  /** Waits until a strong read of all shards is complete. */
  static void awaitAllShards(ServerClient client) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(e -> Status.fromThrowable(e).getCode() == Status.Code.UNAVAILABLE)
        .until(() ->
            client
                .logs()
                .listLogFields(ListLogFieldsRequest.getDefaultInstance())
                .getStatistics()
                .getComplete());
  }

  /** A server in this process, whose data is in the directory of its name. */
  HeliographServer start(String name, Map<String, String> others) {
    return RunningServer.start(directory.resolve(name), settings(name, others));
  }

  /** Deletes topics, and waits until they are gone. */
  public void deleteTopics(Predicate<String> names)
      throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", String.join(",", brokers)))) {
      admin
          .deleteTopics(admin.listTopics().names().get().stream().filter(names).toList())
          .all()
          .get();
      await()
          .atMost(TIMEOUT)
          .until(() -> admin.listTopics().names().get().stream().noneMatch(names));
    }
  }

  /** Does what retention would, to all that the topic has now. */
  void dropAllRecords() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", String.join(",", brokers)))) {
      admin
          .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(-1)))
          .all()
          .get();
    }
  }

  /** Waits until a server says this of the cluster, and returns what it says. */
  static ClusterStatus awaitStatus(ServerClient client, Predicate<ClusterStatus> wanted) {
    return await().atMost(TIMEOUT).until(() -> client.status().getCluster(), wanted);
  }

  static Map<String, ClusterServer.State> states(ClusterStatus cluster) {
    return cluster.getServersList().stream()
        .collect(Collectors.toMap(ClusterServer::getName, ClusterServer::getState));
  }

  /** Sends requests that must all be acknowledged. */
  static void send(ServedItems items, ServerClient client, int requests) {
    for (int i = 0; i < requests; i++) {
      assertThat(items.sendNext(client)).as("acknowledged").isTrue();
    }
  }
}
