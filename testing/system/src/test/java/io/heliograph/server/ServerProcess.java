package io.heliograph.server;

import static org.awaitility.Awaitility.await;

import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A server in a process of its own, always on the same ports and data. Confined to one thread. */
final class ServerProcess implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

  private final Path dataDirectory;
  private final Path output;
  private final Map<String, String> settings;
  private final int grpcPort = ReservedPorts.next();
  private final int httpPort = ReservedPorts.next();
  private final int queryPort = ReservedPorts.next();
  private QuickJava java;
  private @Nullable Process process;
  private long startedNanos;
  private Duration lastStartTime = Duration.ZERO;

  ServerProcess(QuickJava java, Path dataDirectory, Path outputDirectory) {
    this(java, dataDirectory, outputDirectory, Map.of());
  }

  /** With further settings. */
  ServerProcess(
      QuickJava java, Path dataDirectory, Path outputDirectory, Map<String, String> settings) {
    this.settings = settings;
    this.java = java;
    this.dataDirectory = dataDirectory;
    this.output = outputDirectory.resolve("server.out");
  }

  /** Makes the next start use another version. */
  void install(QuickJava version) {
    java = version;
  }

  /** Lets the JVM learn from a start and a stop. */
  void learn() throws IOException, InterruptedException {
    start(java.learning(Heliograph.class, arguments()));
    awaitReady();
    running().destroy();
    int status = running().waitFor();
    if (status != 0) {
      throw new IllegalStateException("exit status " + status + ": " + Files.readString(output));
    }
  }

  /**
   * Starts the process and does not wait for it.
   *
   * @param options the JVM options; they override those of {@link QuickJava}
   */
  void start(String... options) throws IOException {
    List<String> command = new ArrayList<>(java.command(Heliograph.class, arguments()));
    command.addAll(command.indexOf("-cp"), List.of(options));
    start(command);
  }

  private void start(List<String> command) throws IOException {
    startedNanos = System.nanoTime();
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.to(output.toFile()))
            .start();
  }

  private String[] arguments() {
    Stream<String> own =
        Stream.of(
            "--data-dir=" + dataDirectory,
            "--otlp-grpc-address=127.0.0.1:" + grpcPort,
            "--otlp-http-address=127.0.0.1:" + httpPort,
            "--query-address=127.0.0.1:" + queryPort,
            "--set=self-telemetry=false",
            // Segments are so small that the log is truncated by whatever was checkpointed.
            "--set=ingest-log.segment-size=16KiB",
            "--set=query.strong-read-timeout=30s");
    return Stream.concat(own, settings.entrySet().stream().map(setting -> "--set=" + setting))
        .toArray(String[]::new);
  }

  void awaitReady() {
    try (ServerClient client = client()) {
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(50))
          .atMost(START_TIMEOUT)
          .until(() -> isReady(client));
    }
    lastStartTime = Duration.ofNanos(System.nanoTime() - startedNanos);
  }

  /** How long the last start took that {@link #awaitReady} waited for. */
  Duration lastStartTime() {
    return lastStartTime;
  }

  private boolean isReady(ServerClient client) throws IOException, InterruptedException {
    if (!running().isAlive()) {
      throw new IllegalStateException("the server did not start: " + Files.readString(output));
    }
    try {
      return client.get("/readyz").statusCode() == 200;
    } catch (java.net.ConnectException e) {
      return false;
    }
  }

  /** Kills the process after {@code delay}, unless it ends before. */
  void killWithin(Duration delay) throws InterruptedException, IOException {
    if (running().waitFor(delay.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new IllegalStateException("the server ended by itself: " + Files.readString(output));
    }
    kill();
  }

  /** Waits for a process that refuses to start, and returns its exit status. */
  int awaitExit() throws InterruptedException, IOException {
    if (!running().waitFor(START_TIMEOUT)) {
      throw new IllegalStateException("the server still runs: " + Files.readString(output));
    }
    return running().exitValue();
  }

  Path dataDirectory() {
    return dataDirectory;
  }

  /** Signals the process to stop, and kills it if it still runs after {@code delay}. */
  void stopAndKillWithin(Duration delay) throws InterruptedException {
    running().destroy();
    if (!running().waitFor(delay.toMillis(), TimeUnit.MILLISECONDS)) {
      kill();
    }
  }

  void kill() throws InterruptedException {
    var _ = running().destroyForcibly().waitFor();
  }

  /** Sends a signal such as STOP or CONT. */
  void signal(String name) throws IOException, InterruptedException {
    Programs.signal(running(), name);
  }

  /** The log since the last start. */
  String output() throws IOException {
    return Files.readString(output);
  }

  long pid() {
    return running().pid();
  }

  int httpPort() {
    return httpPort;
  }

  int grpcPort() {
    return grpcPort;
  }

  int queryPort() {
    return queryPort;
  }

  ServerClient client() {
    return client("default");
  }

  ServerClient client(String tenant) {
    return new ServerClient(grpcPort, httpPort, queryPort, tenant);
  }

  private Process running() {
    if (process == null) {
      throw new IllegalStateException("not started");
    }
    return process;
  }

  @Override
  public void close() throws InterruptedException {
    if (process != null) {
      kill();
    }
  }
}
