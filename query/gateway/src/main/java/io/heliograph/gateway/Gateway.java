package io.heliograph.gateway;

import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.encoding.EncodingService;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ServiceDescriptor;
import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.AlertServiceGrpc;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.NoteServiceGrpc;
import io.heliograph.api.v1.SecretServiceGrpc;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.api.ApiGateway;
import io.heliograph.gateway.api.ApiPaths;
import io.heliograph.gateway.jaeger.JaegerApi;
import io.heliograph.gateway.loki.LokiPaths;
import io.heliograph.gateway.prometheus.PrometheusPaths;
import io.heliograph.gateway.prometheus.RuleEngine;
import io.heliograph.gateway.tempo.TempoPaths;
import io.heliograph.gateway.zipkin.ZipkinPaths;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** Everything that is answered over HTTP and is a client of the gRPC API. Thread-safe. */
public final class Gateway {

  private static final String API_ROOT = "/api/heliograph/v1";

  /** The API as its clients know it. */
  private static final List<ServiceDescriptor> API =
      List.of(
          TraceServiceGrpc.getServiceDescriptor(),
          LogServiceGrpc.getServiceDescriptor(),
          MetricServiceGrpc.getServiceDescriptor(),
          CorrelationServiceGrpc.getServiceDescriptor(),
          DetectionServiceGrpc.getServiceDescriptor(),
          DocumentServiceGrpc.getServiceDescriptor(),
          NoteServiceGrpc.getServiceDescriptor(),
          SecretServiceGrpc.getServiceDescriptor(),
          AlertServiceGrpc.getServiceDescriptor(),
          AccessServiceGrpc.getServiceDescriptor(),
          AdminServiceGrpc.getServiceDescriptor());

  private final Channel channel;
  private final InstantSource clock;

  /**
   * @param channel reaches the API, best within the process
   * @param clock tells what recent is
   */
  public Gateway(Channel channel, InstantSource clock) {
    this.channel = channel;
    this.clock = clock;
  }

  /**
   * Adds all paths to a server.
   *
   * @param readiness answers whether queries find all that was acknowledged
   */
  public void install(ServerBuilder builder, RuleEngine rules, HttpService readiness) {
    new ApiPaths(channel).install(builder);
    builder.serviceUnder(API_ROOT, new ApiGateway(channel, API));
    // Lines of JSON and the skeleton's columns compress well, and are no types that are by default.
    builder.decoratorUnder(
        API_ROOT, EncodingService.builder().encodableContentTypes(type -> true).newDecorator());
    new JaegerApi(channel, clock).install(builder);
    new LokiPaths(channel, clock).install(builder);
    new PrometheusPaths(channel, clock, rules, readiness).install(builder);
    new TempoPaths(channel, clock).install(builder);
    new ZipkinPaths(channel, clock).install(builder);
  }

  /** The gRPC services of other systems' APIs, for the server that has these paths. */
  public List<BindableService> grpcServices() {
    return Stream.concat(
            new JaegerApi(channel, clock).grpcServices().stream(),
            Stream.of(new TempoPaths(channel, clock).grpcService()))
        .toList();
  }
}
