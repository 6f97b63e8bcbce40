package io.heliograph.receiver;

import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceBindingBuilder;
import io.grpc.BindableService;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.connection.PortGuard;
import io.heliograph.receiver.grpc.GrpcIngestServer;
import io.heliograph.receiver.http.HttpIngestServer;
import io.heliograph.receiver.http.OtlpGrpcService;
import io.heliograph.receiver.http.OtlpHttpService;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestListener;
import io.heliograph.receiver.ingest.Ingestion;
import io.heliograph.receiver.ingest.RequestLimits;
import io.heliograph.receiver.loki.LokiProtocol;
import io.heliograph.receiver.prometheus.RemoteWriteProtocol;
import io.heliograph.receiver.pyroscope.Pyroscope;
import io.heliograph.receiver.translation.PushProtocol;
import io.heliograph.receiver.translation.PushService;
import io.heliograph.receiver.zipkin.ZipkinProtocol;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Serves the OTLP/gRPC and OTLP/HTTP ports, which share admission control, workers and the ingest
 * log. Thread-safe.
 *
 * <p>The receiver does not own the log: the caller closes the log after the receiver.
 */
public final class OtlpReceiver implements AutoCloseable {

  private final Ingestion ingestion;
  private final ReceiverThreads threads;
  private final GrpcIngestServer grpc;
  private final HttpIngestServer http;
  private final RemoteWriteProtocol remoteWrite;
  private final Duration drainTimeout;

  private OtlpReceiver(
      Ingestion ingestion,
      ReceiverThreads threads,
      GrpcIngestServer grpc,
      HttpIngestServer http,
      String replicaLabel,
      Duration drainTimeout) {
    this.ingestion = ingestion;
    this.threads = threads;
    this.grpc = grpc;
    this.http = http;
    this.remoteWrite = new RemoteWriteProtocol(ingestion, replicaLabel);
    this.drainTimeout = drainTimeout;
  }

  /**
   * Opens both ports.
   *
   * @param listener notified of the outcome of every request
   * @param drainTimeout how long {@link #close} waits for requests in flight
   * @throws IOException when an address cannot be bound; the message names it
   */
  public static OtlpReceiver open(
      ReceiverConfig config,
      Safeguards safeguards,
      IngestLog log,
      IngestListener listener,
      InstantSource clock,
      Duration drainTimeout)
      throws IOException {
    ProcessBudget budget = ProcessBudget.OF_THIS_PROCESS;
    int requestBytesMax = Math.min(config.maxRequestBytes(), budget.requestBytesMax());
    Ingestion ingestion =
        new Ingestion(
            log,
            new RequestLimits(requestBytesMax, config.requestTimeout()),
            new InFlightBytes(
                config.maxInFlightBytes(), ProcessBudget.MEMORY.priorityPart(budget.exportBytes())),
            safeguards.policy(),
            listener,
            clock);
    ReceiverThreads threads = ReceiverThreads.start(config.workerThreads());
    GrpcIngestServer grpc = null;
    boolean opened = false;
    try {
      grpc = openGrpc(config.grpcAddress(), safeguards.grpc(), ingestion, threads);
      HttpIngestServer http = openHttp(config, safeguards.http(), ingestion, threads, drainTimeout);
      opened = true;
      return new OtlpReceiver(
          ingestion, threads, grpc, http, safeguards.replicaLabel(), drainTimeout);
    } finally {
      if (!opened) {
        if (grpc != null) {
          grpc.close();
        }
        threads.end();
      }
    }
  }

  private static GrpcIngestServer openGrpc(
      InetSocketAddress address, PortGuard guard, Ingestion ingestion, ReceiverThreads threads)
      throws IOException {
    try {
      return GrpcIngestServer.open(
          address,
          guard,
          ingestion,
          threads.acceptors(),
          threads.loops(),
          threads.workers(),
          threads.timer());
    } catch (IOException e) {
      throw cannotBind("otlp-grpc-address", address, e);
    }
  }

  private static HttpIngestServer openHttp(
      ReceiverConfig config,
      PortGuard guard,
      Ingestion ingestion,
      ReceiverThreads threads,
      Duration drainTimeout)
      throws IOException {
    try {
      return HttpIngestServer.open(
          config.httpAddress(),
          guard,
          ingestion,
          threads.loops(),
          threads.workers(),
          Pyroscope.services(ingestion, threads.workers()),
          config.allowedOrigins(),
          drainTimeout);
    } catch (CompletionException e) {
      throw cannotBind("otlp-http-address", config.httpAddress(), e);
    }
  }

  private static IOException cannotBind(String key, InetSocketAddress address, Exception cause) {
    return new IOException(
        key
            + ": cannot listen on "
            + address.getHostString()
            + ":"
            + address.getPort()
            + " (expected: a local address whose port is free)",
        cause);
  }

  /**
   * Adds OTLP/HTTP, OTLP/gRPC and the protocols that are translated into OTLP to another server,
   * for clients that use only that server's port.
   *
   * @param routes starts a route of that server
   */
  public void mount(Supplier<ServiceBindingBuilder> routes) {
    HttpIngestServer.mount(routes, ingestion, threads.workers(), List.of());
    for (Signal signal : Signal.values()) {
      post(
          routes,
          OtlpGrpcService.path(signal),
          new OtlpGrpcService(signal, ingestion, threads.workers()));
    }
    mount(routes, "/prometheus/api/v1/otlp", Signal.METRICS);
    mount(routes, "/loki/otlp", Signal.LOGS);
    mount(routes, RemoteWriteProtocol.PATH, remoteWrite);
    mount(routes, ZipkinProtocol.PATH_2, ZipkinProtocol.version2(ingestion::nowUnixNanos));
    mount(routes, ZipkinProtocol.PATH_1, ZipkinProtocol.version1(ingestion::nowUnixNanos));
    mount(routes, LokiProtocol.PATH, new LokiProtocol());
    Pyroscope.services(ingestion, threads.workers())
        .forEach((path, service) -> post(routes, path, service));
  }

  /** Describes the gRPC services of {@link #mount} to that server's reflection; adds no route. */
  public static List<BindableService> mountedServices() {
    return Stream.of(Signal.values()).map(GrpcIngestServer::description).toList();
  }

  /** Adds OTLP/HTTP under the path that another backend uses for it. */
  private void mount(Supplier<ServiceBindingBuilder> routes, String root, Signal signal) {
    post(
        routes,
        root + OtlpHttpService.path(signal),
        new OtlpHttpService(signal, ingestion, threads.workers()));
  }

  private void mount(Supplier<ServiceBindingBuilder> routes, String path, PushProtocol protocol) {
    post(routes, path, new PushService(protocol, ingestion, threads.workers()));
  }

  /** Routes only {@code POST}, because another service may handle {@code GET} on the same path. */
  private static void post(
      Supplier<ServiceBindingBuilder> routes, String path, HttpService service) {
    HttpIngestServer.route(routes).post(path).build(service);
  }

  /** The port that OTLP/gRPC is received on. */
  public int grpcPort() {
    return grpc.port();
  }

  /** The port that OTLP/HTTP is received on. */
  public int httpPort() {
    return http.port();
  }

  /** The bytes reserved for requests that have no response yet. */
  public long inFlightBytes() {
    return ingestion.inFlight().reservedBytes();
  }

  /** Stops accepting requests, completes those in flight, and closes the ports. */
  @Override
  public void close() {
    try {
      grpc.drain(drainTimeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      grpc.close();
    }
    http.close();
    threads.end();
  }
}
