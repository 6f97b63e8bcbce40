package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import io.heliograph.kafkabrokers.BrokerProgram;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;

/**
 * Three Kafka brokers, each in its own process so that it can be paused and killed. Confined to one
 * thread.
 */
final class BrokerProcesses implements AutoCloseable {

  private record Node(int id, String clientAddress, String controllerAddress) {}

  private final List<Node> nodes =
      IntStream.range(0, 3).mapToObj(id -> new Node(id, freeAddress(), freeAddress())).toList();
  private final Map<Integer, Process> running = new HashMap<>();
  private final QuickJava java;
  private final Path directory;

  BrokerProcesses(QuickJava java, Path directory) {
    this.java = java;
    this.directory = directory;
  }

  private static String freeAddress() {
    return "127.0.0.1:" + ReservedPorts.next();
  }

  /** HOST:PORT of every broker. */
  List<String> addresses() {
    return nodes.stream().map(Node::clientAddress).toList();
  }

  /** Starts the brokers that are not running, and waits until all are ready. */
  void start() throws IOException {
    Files.createDirectories(directory);
    for (Node node : nodes) {
      if (!running.containsKey(node.id())) {
        running.put(node.id(), launch(node));
      }
    }
    for (Node node : nodes) {
      await()
          .atMost(TIMEOUT.multipliedBy(2))
          .until(() -> Files.readString(output(node)), log -> log.contains("ready at"));
    }
  }

  private Process launch(Node node) throws IOException {
    String voters =
        nodes.stream().map(one -> one.id() + "@" + one.controllerAddress()).collect(joining(","));
    return new ProcessBuilder(
            java.command(
                BrokerProgram.class,
                "node.id=" + node.id(),
                "listeners=CLIENT://%s,CONTROLLER://%s"
                    .formatted(node.clientAddress(), node.controllerAddress()),
                "controller.quorum.voters=" + voters,
                // Longer than the defaults, so that a busy machine causes no elections.
                "broker.session.timeout.ms=18000",
                "controller.quorum.fetch.timeout.ms=8000",
                "controller.quorum.election.timeout.ms=4000",
                "log.dirs=" + directory.resolve("node-" + node.id())))
        .redirectErrorStream(true)
        .redirectOutput(output(node).toFile())
        .start();
  }

  private Path output(Node node) {
    return directory.resolve("node-" + node.id() + ".out");
  }

  /** Sends all brokers a signal such as STOP or CONT. */
  void signal(String name) throws IOException, InterruptedException {
    for (Process process : running.values()) {
      Programs.signal(process, name);
    }
  }

  /** Kills the broker that leads the topic's only partition. */
  void killLeader(String topic) {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", String.join(",", addresses())))) {
      kill(
          await()
              .atMost(TIMEOUT)
              .until(
                  () ->
                      requireNonNull(
                              admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic))
                          .partitions()
                          .getFirst()
                          .leader(),
                  Objects::nonNull)
              .id());
    }
  }

  private void kill(int id) {
    var _ = requireNonNull(running.remove(id)).destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::kill);
  }
}
