package io.heliograph.kafkabrokers;

import static java.util.Objects.requireNonNull;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;

/**
 * Real Kafka brokers in this JVM, on free loopback ports. Brokers are numbered from 1. The
 * controller is a separate node, so any broker can be stopped. Thread-safe.
 */
public final class LocalBrokers implements AutoCloseable {

  private static final String HOST = "127.0.0.1";
  private static final int CONTROLLER_ID = 0;

  private final Path directory;
  private final Map<String, String> settings;

  /** Indexed by node ID. */
  private final List<Integer> ports;

  private final Map<Integer, Broker> running = new ConcurrentHashMap<>();

  private LocalBrokers(Path directory, int count, Map<String, String> settings) {
    this.directory = directory;
    this.settings = Map.copyOf(settings);
    this.ports = Stream.generate(ReservedPorts::next).limit(count + 1L).toList();
  }

  /**
   * Starts {@code count} brokers with their data in {@code directory}, and waits until they are
   * ready.
   */
  public static LocalBrokers start(Path directory, int count) {
    return start(directory, count, Map.of());
  }

  /**
   * Starts brokers with additional Kafka settings. Clients connect to the {@code CLIENT} listener,
   * whose protocol is set by {@code listener.security.protocol.map}.
   */
  public static LocalBrokers start(Path directory, int count, Map<String, String> settings) {
    LocalBrokers brokers = new LocalBrokers(directory, count, settings);
    boolean all = false;
    try {
      for (int id = CONTROLLER_ID; id <= count; id++) {
        brokers.launch(id);
      }
      all = true;
      return brokers;
    } finally {
      if (!all) {
        brokers.close();
      }
    }
  }

  /** Restarts a stopped broker with its existing data. */
  public void start(int id) {
    unregister(id);
    launch(id);
  }

  private void launch(int id) {
    running.put(id, Broker.start(settingsOf(id)));
  }

  /** Otherwise the controller rejects the broker until its previous session has timed out. */
  private void unregister(int id) {
    try (Admin admin = Admin.create(Map.of("bootstrap.controllers", address(CONTROLLER_ID)))) {
      admin.unregisterBroker(id).all().toCompletionStage().toCompletableFuture().join();
    }
  }

  /** Stops a broker. */
  public void stop(int id) {
    requireNonNull(running.remove(id), "broker runs").close();
  }

  /** HOST:PORT of every broker. */
  public List<String> addresses() {
    return IntStream.range(1, ports.size()).mapToObj(this::address).toList();
  }

  private String address(int id) {
    return HOST + ":" + ports.get(id);
  }

  private Map<String, String> settingsOf(int id) {
    Map<String, String> all = new HashMap<>();
    boolean isController = id == CONTROLLER_ID;
    all.put("node.id", Integer.toString(id));
    all.put("process.roles", isController ? "controller" : "broker");
    all.put("listeners", (isController ? Broker.CONTROLLER : "CLIENT") + "://" + address(id));
    all.put("listener.security.protocol.map", "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT");
    all.put("inter.broker.listener.name", "CLIENT");
    all.put("controller.listener.names", Broker.CONTROLLER);
    all.put("controller.quorum.voters", CONTROLLER_ID + "@" + address(CONTROLLER_ID));
    all.put("log.dirs", directory.resolve("node-" + id).toString());
    all.put("broker.rack", "zone-" + id);
    all.put("auto.create.topics.enable", "false");
    all.put("num.network.threads", "1");
    all.put("num.io.threads", "2");
    all.put("background.threads", "2");
    all.put("log.cleaner.dedupe.buffer.size", "2097152");
    // Use a long timeout, so that a busy machine does not cause brokers to be fenced.
    all.put("broker.session.timeout.ms", "30000");
    all.put("broker.heartbeat.interval.ms", "200");
    all.put("initial.broker.registration.timeout.ms", "180000");
    all.putAll(settings);
    return all;
  }

  /** Stops the brokers, then their controller. Idempotent. */
  @Override
  public void close() {
    running.keySet().stream().sorted(Comparator.reverseOrder()).toList().forEach(this::stop);
  }
}
