package io.heliograph.query.shard;

import com.google.common.base.Suppliers;
import com.linecorp.armeria.common.grpc.GrpcSerializationFormats;
import com.linecorp.armeria.common.grpc.protocol.GrpcHeaderNames;
import com.linecorp.armeria.server.ServiceBindingBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import com.linecorp.armeria.server.grpc.GrpcService;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.heliograph.query.call.PartRunner;
import io.heliograph.query.shard.transport.ShardProtocol;
import io.heliograph.query.shard.transport.ShardRequest;
import io.heliograph.query.shard.transport.ShardResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The internal service that runs parts of other servers' queries on this shard. Thread-safe. */
public final class ShardService implements BindableService {

  private final Shards shards;
  private final PartRunner runner;
  private final Supplier<Map<String, ShardMethod>> methods;

  /**
   * @param methods called on the first request
   */
  public ShardService(Shards shards, PartRunner runner, Supplier<List<ShardMethod>> methods) {
    this.shards = shards;
    this.runner = runner;
    this.methods = Suppliers.memoize(() -> ServedMethods.byName(methods.get()));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return ServerServiceDefinition.builder(ShardProtocol.SERVICE)
        .addMethod(ShardProtocol.CALL, ServerCalls.asyncBidiStreamingCall(this::serve))
        .addMethod(
            ShardProtocol.PROBE,
            ServerCalls.asyncUnaryCall((callerReport, response) -> {
              response.onNext(shards.directory().exchange(callerReport));
              response.onCompleted();
            }))
        .build();
  }

  /**
   * Adds the service to an HTTP server. The caller must authenticate its requests.
   *
   * @param routes starts a route that runs on the event loop of its connection
   */
  public void install(Supplier<ServiceBindingBuilder> routes) {
    GrpcService service =
        GrpcService.builder()
            .addService(this)
            .supportedSerializationFormats(GrpcSerializationFormats.PROTO)
            .maxRequestMessageLength(ShardProtocol.MESSAGE_BYTES_MAX)
            .build();
    service.routes().forEach(route -> routes.get().addRoute(route).build(service));
  }

  private StreamObserver<ShardRequest> serve(StreamObserver<ShardResponse> responses) {
    ServiceRequestContext http = ServiceRequestContext.currentOrNull();
    if (http != null) {
      http.setMaxRequestLength(0);
      // Callers cancel hedged and unneeded calls, and report real failures themselves.
      http.setShouldReportUnloggedExceptions(false);
      if (!http.request().headers().contains(GrpcHeaderNames.GRPC_TIMEOUT)) {
        http.clearRequestTimeout();
      }
    }
    ServedStream stream = new ServedStream((ServerCallStreamObserver<ShardResponse>) responses);
    Fanout.THREADS.newThread(() -> serve(stream)).start();
    return stream;
  }

  private void serve(ServedStream stream) {
    try {
      ServedCall.run(shards, runner, methods.get(), stream);
      stream.complete();
    } catch (InterruptedException | RuntimeException | Error e) {
      stream.fail(ShardProtocol.failure(e));
    }
  }
}
