package io.heliograph.bench.server;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.load.GrpcTarget;
import io.heliograph.bench.load.HttpTarget;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.client.HeliographClient;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Heliograph in a process of its own. Confined to one thread. */
public final class ServerUnderTest implements AutoCloseable {

  /**
   * Long timeouts, because the driver uses strong reads to wait for stores that may lag far behind.
   */
  public static final List<String> LONG_TIMEOUTS =
      List.of("--set=query.strong-read-timeout=30m", "--set=query.timeout=30m");

  /** Leaves the server's own telemetry on, which is otherwise off so that only the load counts. */
  public static final String SELF_TELEMETRY = "--set=self-telemetry=true";

  /**
   * An empty range. Any other read would build pages from live spans and inflate the ingest cost.
   */
  private static final TimeRange NO_DATA = TimeRanges.of(1, 2);

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(30);

  private MeasuredProcess process;
  private final Path dataDirectory;
  private final int grpcPort;
  private final int httpPort;
  private final String queryAddress;

  private ServerUnderTest(
      MeasuredProcess process, Path dataDirectory, int grpcPort, int httpPort, int queryPort) {
    this.process = process;
    this.dataDirectory = dataDirectory;
    this.grpcPort = grpcPort;
    this.httpPort = httpPort;
    this.queryAddress = address(queryPort);
  }

  /**
   * Starts a server with long query timeouts and waits until it is ready.
   *
   * @param directory the directory for new or existing data
   */
  public static ServerUnderTest start(ServerCommandLine command, Path directory)
      throws IOException, InterruptedException {
    return start(command, directory, LONG_TIMEOUTS);
  }

  /**
   * Starts a server and waits until it is ready.
   *
   * @param directory the directory for new or existing data
   * @param settings options in addition to the directory and the addresses
   */
  public static ServerUnderTest start(
      ServerCommandLine command, Path directory, List<String> settings)
      throws IOException, InterruptedException {
    return start(command, directory, directory.resolve("data"), settings);
  }

  /** Starts a server whose output goes to {@code directory}, on a data directory elsewhere. */
  public static ServerUnderTest start(
      ServerCommandLine command, Path directory, Path data, List<String> settings)
      throws IOException, InterruptedException {
    Files.createDirectories(directory);
    int grpcPort = ReservedPorts.next();
    int httpPort = ReservedPorts.next();
    int queryPort = ReservedPorts.next();
    List<String> options =
        new ArrayList<>(
            List.of(
                "--data-dir=" + data,
                "--otlp-grpc-address=" + address(grpcPort),
                "--otlp-http-address=" + address(httpPort),
                "--query-address=" + address(queryPort)));
    if (!settings.contains(SELF_TELEMETRY)) {
      options.add("--set=self-telemetry=false");
    }
    options.addAll(settings);
    MeasuredProcess process =
        MeasuredProcess.start(command.with(options), directory.resolve("server.out"));
    try {
      Ports.awaitOk(process, queryPort, "/readyz");
    } catch (IOException | InterruptedException | RuntimeException e) {
      process.close();
      throw e;
    }
    return new ServerUnderTest(process, data, grpcPort, httpPort, queryPort);
  }

  /** Starts a stopped server on the same ports, and does not wait for it. */
  public void startAgain() throws IOException {
    process = process.startAgain();
  }

  private static String address(int port) {
    return "127.0.0.1:" + port;
  }

  public MeasuredProcess process() {
    return process;
  }

  public OtlpTarget httpTarget() {
    return new HttpTarget(otlpHttp(), Optional.empty());
  }

  public OtlpTarget httpTarget(String tenant) {
    return new HttpTarget(otlpHttp(), Optional.of(tenant));
  }

  public GrpcTarget grpcTarget(int connections) {
    return new GrpcTarget(grpcPort, connections);
  }

  /** Returns the base URL of OTLP/HTTP. */
  public URI otlpHttp() {
    return URI.create("http://" + address(httpPort));
  }

  public int grpcPort() {
    return grpcPort;
  }

  /** Returns the query port's URL. */
  public String queryPort() {
    return "http://" + queryAddress;
  }

  /** Returns the base URL of the native API. */
  public String api() {
    return "http://" + queryAddress + "/api/heliograph/v1";
  }

  /** Returns the base URL of the Prometheus API. */
  public String prometheusApi() {
    return "http://" + queryAddress + "/prometheus/api/v1";
  }

  /** Opens a channel to the query port, which the caller must close. */
  public ManagedChannel channel() {
    return NettyChannelBuilder.forTarget(queryAddress)
        .usePlaintext()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }

  /** Creates a client, which the caller must close. */
  public HeliographClient client() {
    return HeliographClient.on(channel(), HeliographClient.Options.DEFAULT);
  }

  /** Creates a client for strong reads, which the caller must close. */
  HeliographClient strongClient() {
    return HeliographClient.on(channel(), new HeliographClient.Options(Optional.empty(), true));
  }

  /** Waits until a restarted server has replayed its log. */
  public void awaitCaughtUp() throws IOException, InterruptedException {
    Ports.awaitCaughtUp(process, URI.create(queryPort()).getPort());
  }

  /** Waits until all acknowledged data is searchable. */
  public void awaitApplied(Signal signal) {
    try (HeliographClient strong = strongClient()) {
      switch (signal) {
        case TRACES -> {
          var _ =
              strong
                  .traceService()
                  .listServices(ListServicesRequest.newBuilder().setRange(NO_DATA).build());
        }
        case LOGS ->
            strong
                .searchLogs(SearchLogsRequest.newBuilder().setLimit(1).build())
                .forEachRemaining(part -> {});
        case METRICS -> {
          var _ =
              strong
                  .metricService()
                  .listMetrics(ListMetricsRequest.newBuilder().setLimit(1).build());
        }
      }
    }
  }

  /**
   * Waits until all signals are searchable. It repeats the strong reads, which time out with
   * default settings while a store is far behind.
   */
  public void awaitAllApplied() throws IOException, InterruptedException {
    Instant deadline = Instant.now().plus(CATCH_UP_TIMEOUT);
    while (true) {
      try {
        for (Signal signal : Signal.values()) {
          awaitApplied(signal);
        }
        return;
      } catch (StatusRuntimeException e) {
        process.requireAlive();
        if (Instant.now().isAfter(deadline)) {
          throw new IOException(
              "the stores did not catch up in " + CATCH_UP_TIMEOUT.toMinutes() + " minutes", e);
        }
        Thread.sleep(Duration.ofSeconds(1));
      }
    }
  }

  /** Makes everything durable in the stores. */
  public void flush() {
    try (HeliographClient client = client()) {
      client.flush();
    }
  }

  /** Waits until the signal's store has applied all data, then makes the data durable. */
  public void settle(Signal signal) {
    awaitApplied(signal);
    flush();
  }

  /** Returns the directory of the signal's store. */
  public Path store(Signal signal) {
    return dataDirectory.resolve(DataSet.nameOf(signal));
  }

  /** Stops the server and returns the disk usage of the signal's store. */
  public long stopAndMeasure(Signal signal) throws IOException, InterruptedException {
    process.stop();
    return DirectoryTree.sizeBytes(store(signal)) + (signal == Signal.TRACES ? rollupBytes() : 0);
  }

  /** Returns the disk usage of the trace store's rollups, which are outside its directory. */
  private long rollupBytes() throws IOException {
    Path rollups = dataDirectory.resolve("traces-rollups");
    return Files.exists(rollups) ? DirectoryTree.sizeBytes(rollups) : 0;
  }

  @Override
  public void close() {
    process.close();
  }
}
