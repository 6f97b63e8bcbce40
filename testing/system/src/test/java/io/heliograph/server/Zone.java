package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A host with a broker and a server, in a network namespace that {@code testing/runner/zones.sh}
 * has made. Its processes are confined to the soak's thread; the addresses are for any.
 */
final class Zone implements AutoCloseable {

  static final int COUNT = 3;
  static final String TOPIC = "heliograph";

  private static final String BROKER = "broker";
  private static final String SERVER = "server";

  private final int number;
  private final String namespaces;
  private final Path directory;
  private final Map<String, Process> running = new HashMap<>();

  /**
   * @param number the zone's number, counting from 1; also the ID of its broker
   * @param namespaces the prefix of the namespace names
   * @param directory has the files {@code broker-command} and {@code server-command}, a word a line
   */
  Zone(int number, String namespaces, Path directory) {
    this.number = number;
    this.namespaces = namespaces;
    this.directory = directory;
  }

  int number() {
    return number;
  }

  /** Also that of its server. */
  String name() {
    return "zone-" + number;
  }

  /** Its address on the switch. */
  String host() {
    return host(number);
  }

  private static String host(int number) {
    return "10.77.0." + number;
  }

  /** Its address on a link that is never cut: what a client inside the zone would reach. */
  String insideHost() {
    return "10.77." + number + ".1";
  }

  static String brokers() {
    return IntStream.rangeClosed(1, COUNT)
        .mapToObj(zone -> host(zone) + ":9092")
        .collect(Collectors.joining(","));
  }

  void startBroker() throws IOException {
    String voters =
        IntStream.rangeClosed(1, COUNT)
            .mapToObj(zone -> zone + "@" + host(zone) + ":9093")
            .collect(Collectors.joining(","));
    start(
        BROKER,
        "node.id=" + number,
        "broker.rack=" + name(),
        "listeners=CLIENT://" + host() + ":9092,CONTROLLER://" + host() + ":9093",
        "controller.quorum.voters=" + voters,
        "log.dirs=" + data(BROKER),
        // The soak says where the leader is.
        "auto.leader.rebalance.enable=false");
  }

  void startServer() throws IOException {
    start(
        SERVER,
        "--data-dir=" + data(SERVER),
        "--otlp-grpc-address=0.0.0.0:4317",
        "--otlp-http-address=0.0.0.0:4318",
        "--query-address=0.0.0.0:4319",
        "--set=ingest-log.kafka.brokers=" + brokers(),
        "--set=ingest-log.kafka.topic=" + TOPIC,
        "--set=cluster.server-name=" + name(),
        "--set=cluster.address=http://" + host() + ":4319");
  }

  private Path data(String program) {
    return directory.resolve(program + "-" + number);
  }

  private void start(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespaces + number));
    command.addAll(Files.readAllLines(directory.resolve(program + "-command")));
    command.addAll(List.of(arguments));
    Path output = Path.of(data(program) + ".log");
    running.put(
        program,
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
            .start());
  }

  /** Fails if a process has ended that was not killed. */
  void requireRunning() {
    running.forEach((program, process) -> {
      if (!process.isAlive()) {
        throw new IllegalStateException("ended by itself: see " + data(program) + ".log");
      }
    });
  }

  void killBroker() {
    kill(BROKER);
  }

  void killServer() {
    kill(SERVER);
  }

  private void kill(String program) {
    var _ = Objects.requireNonNull(running.remove(program)).destroyForcibly().onExit().join();
  }

  void emptyServer() throws IOException {
    MoreFiles.deleteRecursively(data(SERVER), RecursiveDeleteOption.ALLOW_INSECURE);
  }

  /** Sends the server a signal, such as STOP. */
  void signalServer(String signal) throws IOException, InterruptedException {
    run("sh", "-c", "kill -" + signal + " " + Objects.requireNonNull(running.get(SERVER)).pid());
  }

  /** Disconnects the zone from the switch: packets are silently dropped. */
  void cutOff() throws IOException, InterruptedException {
    run("ip", "-n", namespaces + "switch", "link", "set", "port" + number, "nomaster");
  }

  void connect() throws IOException, InterruptedException {
    run("ip", "-n", namespaces + "switch", "link", "set", "port" + number, "master", "switch");
  }

  private static void run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + ": " + output);
    }
  }

  @Override
  public void close() {
    List.copyOf(running.keySet()).forEach(this::kill);
  }
}
