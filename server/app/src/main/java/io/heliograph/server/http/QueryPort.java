package io.heliograph.server.http;

import static java.util.Objects.requireNonNull;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.metric.NoopMeterRegistry;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.RequestTimeoutException;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceBindingBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Status;
import io.heliograph.base.process.CpuPriority;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.ResponseCompression;
import io.heliograph.receiver.connection.EventLoops;
import io.heliograph.receiver.connection.PortGuard;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The port for the UI and all query clients. Thread-safe.
 *
 * <p>It also receives telemetry, such as Prometheus remote write, and serves the health checks.
 * These must not wait for queries under overload, but any connection may carry both. So the event
 * loops of the connections have the priority of acknowledgements, and run only those urgent routes
 * themselves. Other HTTP routes, with the encoding and compression of their responses, run on a
 * second group of loops with a lower priority.
 *
 * <p>gRPC routes stay on the first group, and hand their work to the query threads. A gRPC call can
 * end while its request still arrives. If another thread closes a request just then, Armeria fails
 * the whole connection. Prometheus's query routes stay there too, for speed (ADR 94).
 */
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

  /**
   * A request fails if it is sent while the server closes its idle connection. Armeria's default of
   * 15 s equals the usual interval of scrapes and page refreshes. With this timeout, the client
   * closes first: many proxies do so after 60 s, and Go programs after 90 s.
   */
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(100);

  private static final MediaType PROMETHEUS_TEXT =
      MediaType.parse("text/plain; version=0.0.4; charset=utf-8");

  /** Adds services to the port. */
  @FunctionalInterface
  public interface Routes {

    /**
     * @param urgent starts a route with the priority of acknowledgements. Its service must not
     *     block
     */
    void install(ServerBuilder builder, Supplier<ServiceBindingBuilder> urgent);
  }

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
      Routes api,
      Readiness readiness,
      Supplier<String> metrics,
      Optional<Path> ui,
      Duration requestTimeout,
      Duration drainTimeout)
      throws IOException {
    BasePath base = new BasePath(basePath);
    ServerBuilder builder = builder(address, guard, base, requestTimeout, drainTimeout);
    Supplier<ServiceBindingBuilder> urgent = startLoops(builder);
    api.install(builder, urgent);
    HealthPaths health = new HealthPaths(readiness);
    health.install(builder, urgent);
    health.installAliases(urgent);
    installMetrics(builder, metrics);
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
      Routes routes,
      Readiness readiness,
      Supplier<String> metrics,
      String notFoundMessage,
      Duration requestTimeout,
      Duration drainTimeout)
      throws IOException {
    BasePath base = new BasePath(basePath);
    ServerBuilder builder = builder(address, guard, base, requestTimeout, drainTimeout);
    Supplier<ServiceBindingBuilder> urgent = startLoops(builder);
    routes.install(builder, urgent);
    new HealthPaths(readiness).install(builder, urgent);
    installMetrics(builder, metrics);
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
            .meterRegistry(NoopMeterRegistry.get())
            .requestTimeout(requestTimeout)
            .errorHandler(QueryPort::timeoutError)
            .idleTimeout(IDLE_TIMEOUT)
            .maxRequestLength(REQUEST_BYTES_MAX)
            .http1MaxInitialLineLength(REQUEST_LINE_BYTES_MAX)
            .http2MaxResetFramesPerWindow(CANCELLATIONS_PER_MINUTE_MAX, 60)
            .childChannelPipelineCustomizer(pipeline -> pipeline.addFirst(new DeclinedUpgrades()))
            .gracefulShutdownTimeout(Duration.ofMillis(1), drainTimeout)
            .decorator(ResponseCompression::ofText);
    guard.listen(builder, address);
    base.install(builder);
    return builder;
  }

  /** A query usually ends at its own time limit. This is the error of one that could not. */
  private static @Nullable HttpResponse timeoutError(
      ServiceRequestContext context, Throwable cause) {
    return cause instanceof RequestTimeoutException
        ? GrpcErrors.toResponse(
            Status.DEADLINE_EXCEEDED.withDescription(
                "no response within %d s: the server is overloaded; retry, or narrow the query"
                    .formatted(context.config().requestTimeoutMillis() / 1_000)))
        : null;
  }

  /** A scrape reads the JVM's files in /proc, and waits for any other collection of the metrics. */
  private static void installMetrics(ServerBuilder builder, Supplier<String> metrics) {
    builder.service(
        "/metrics",
        (context, _) ->
            HttpResponse.of(
                CompletableFuture.supplyAsync(
                    () -> HttpResponse.of(HttpStatus.OK, PROMETHEUS_TEXT, metrics.get()),
                    context.blockingTaskExecutor())));
  }

  private static QueryPort start(ServerBuilder builder, InetSocketAddress address, BasePath base)
      throws IOException {
    // The last decorator runs first.
    Server server = builder.decorator(QueryPort::readOnConnectionLoop).build();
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

  /**
   * Takes a request's body from its connection's loop, and passes it on to the route's loop.
   *
   * <p>Armeria's flow control is not safe with two loops. Above 128 KiB of unread body, the
   * connection's loop pauses reading. If the route's loop consumes the body just before that, it
   * resumes first, and the connection then stays paused. That hit about one of 10,000 large
   * requests.
   */
  private static HttpResponse readOnConnectionLoop(
      HttpService route, ServiceRequestContext context, HttpRequest request) throws Exception {
    EventLoop routeLoop = context.eventLoop().withoutContext();
    EventLoop connectionLoop = requireNonNull(context.log().partial().channel()).eventLoop();
    return route.serve(
        context,
        routeLoop.equals(connectionLoop) || request.isEmpty()
            ? request
            // Unlike the argument, the context's request is not yet bound to the route's loop.
            : context.request().subscribeOn(connectionLoop).subscribeOn(routeLoop));
  }

  /** Gives the server both groups of event loops, and returns the source of urgent routes. */
  private static Supplier<ServiceBindingBuilder> startLoops(ServerBuilder builder) {
    int threads = ProcessBudget.OF_THIS_PROCESS.threads();
    EventLoopGroup connections = EventLoops.start(threads, "query-io");
    // This work is not part of the queries' share, so it must not come before indexing.
    EventLoopGroup services =
        EventLoops.start(threads, "query-http", CpuPriority.INDEXING::threads);
    builder.workerGroup(connections, true).serviceWorkerGroup(services, true);
    return () -> builder.route().serviceWorkerGroup(connections, false);
  }

  public int port() {
    return server.activeLocalPort();
  }

  @Override
  public void close() {
    server.stop().join();
  }
}
