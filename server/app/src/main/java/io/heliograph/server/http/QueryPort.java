package io.heliograph.server.http;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.metric.NoopMeterRegistry;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.encoding.EncodingService;
import io.heliograph.receiver.connection.EventLoops;
import io.heliograph.receiver.connection.PortGuard;
import io.heliograph.storage.budget.CpuPriority;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The port for the UI and all query clients. Thread-safe. */
public final class QueryPort implements AutoCloseable {

  /** Queries are small. Routes that ingest telemetry set their own limit. */
  private static final long REQUEST_BYTES_MAX = 1 << 20;

  /** Equals the header size limit, so that any URL that works over HTTP/2 works over HTTP/1.1. */
  private static final int REQUEST_LINE_BYTES_MAX = 8 << 10;

  /**
   * The calls that a client may cancel per minute before its connection is closed. Other servers
   * cancel hedged and unneeded shard calls, and all their calls share one connection.
   */
  private static final int CANCELLATIONS_PER_MINUTE_MAX = 60_000;

  private static final MediaType PROMETHEUS_TEXT =
      MediaType.parse("text/plain; version=0.0.4; charset=utf-8");

  private final Server server;

  private QueryPort(Server server) {
    this.server = server;
  }

  /**
   * Listens on {@code address}.
   *
   * @param basePath the path of external-url, without a trailing slash; empty for none
   * @param api adds the services of the API
   * @param metrics the server's own metrics, in the Prometheus text format
   * @param ui folder with the built UI; empty when there is none
   * @param requestTimeout the default for routes that set none
   * @throws IOException when the address cannot be bound
   */
  public static QueryPort open(
      InetSocketAddress address,
      PortGuard guard,
      String basePath,
      Consumer<ServerBuilder> api,
      Readiness readiness,
      Supplier<String> metrics,
      Optional<Path> ui,
      Duration requestTimeout,
      Duration drainTimeout)
      throws IOException {
    BasePath base = new BasePath(basePath);
    ServerBuilder builder = builder(address, guard, base, requestTimeout, drainTimeout);
    api.accept(builder);
    installMonitoring(builder, readiness, metrics);
    UiFiles.install(builder, ui, base);
    return start(builder, address, base);
  }

  /**
   * Like {@link #open}, for a server without the query API and the UI.
   *
   * @param routes adds the few routes that it has
   * @param notFoundMessage the message of the 404 response to all other requests
   */
  public static QueryPort openRestricted(
      InetSocketAddress address,
      PortGuard guard,
      String basePath,
      Consumer<ServerBuilder> routes,
      Readiness readiness,
      Supplier<String> metrics,
      String notFoundMessage,
      Duration requestTimeout,
      Duration drainTimeout)
      throws IOException {
    BasePath base = new BasePath(basePath);
    ServerBuilder builder = builder(address, guard, base, requestTimeout, drainTimeout);
    routes.accept(builder);
    installMonitoring(builder, readiness, metrics);
    builder.serviceUnder(
        "/",
        (context, request) ->
            HttpResponse.of(
                HttpStatus.NOT_FOUND, MediaType.PLAIN_TEXT_UTF_8, notFoundMessage + "\n"));
    return start(builder, address, base);
  }

  private static ServerBuilder builder(
      InetSocketAddress address,
      PortGuard guard,
      BasePath base,
      Duration requestTimeout,
      Duration drainTimeout) {
    ServerBuilder builder =
        Server.builder()
            .bossGroupFactory(name -> EventLoops.start(1, name))
            .workerGroup(loops(), true)
            .meterRegistry(NoopMeterRegistry.get())
            .requestTimeout(requestTimeout)
            .maxRequestLength(REQUEST_BYTES_MAX)
            .http1MaxInitialLineLength(REQUEST_LINE_BYTES_MAX)
            .http2MaxResetFramesPerWindow(CANCELLATIONS_PER_MINUTE_MAX, 60)
            .childChannelPipelineCustomizer(pipeline -> pipeline.addFirst(new DeclinedUpgrades()))
            .gracefulShutdownTimeout(Duration.ofMillis(1), drainTimeout)
            .decorator(EncodingService.newDecorator());
    guard.listen(builder, address);
    base.install(builder);
    return builder;
  }

  private static void installMonitoring(
      ServerBuilder builder, Readiness readiness, Supplier<String> metrics) {
    HealthPaths.install(builder, readiness);
    builder.service(
        "/metrics",
        (context, request) -> HttpResponse.of(HttpStatus.OK, PROMETHEUS_TEXT, metrics.get()));
  }

  private static QueryPort start(ServerBuilder builder, InetSocketAddress address, BasePath base)
      throws IOException {
    Server server = builder.build();
    base.checkRoutes(server);
    try {
      server.start().join();
    } catch (CompletionException e) {
      throw new IOException(
          "query-address: cannot listen on "
              + address.getHostString()
              + ":"
              + address.getPort()
              + " (expected: a local address whose port is free)",
          e);
    }
    return new QueryPort(server);
  }

  /** Their work is not part of the queries' share, so it must not come before indexing. */
  private static EventLoopGroup loops() {
    int cores = Runtime.getRuntime().availableProcessors();
    return EventLoops.start(cores, "query-io", CpuPriority.INDEXING::threads);
  }

  public int port() {
    return server.activeLocalPort();
  }

  @Override
  public void close() {
    server.stop().join();
  }
}
