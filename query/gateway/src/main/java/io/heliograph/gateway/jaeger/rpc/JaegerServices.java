package io.heliograph.gateway.jaeger.rpc;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Message;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.heliograph.gateway.bridge.GrpcResponseStream;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.gateway.jaeger.apiv3.QueryServiceGrpc;
import io.heliograph.gateway.jaeger.storagev2.CapabilitiesGrpc;
import io.heliograph.gateway.jaeger.storagev2.DependencyReaderGrpc;
import io.heliograph.gateway.jaeger.storagev2.TraceReaderGrpc;
import io.heliograph.gateway.jaeger.traces.StoredTraces;
import java.util.List;
import java.util.function.Consumer;

/** Jaeger's gRPC services. Methods with the same name share a handler. Thread-safe. */
public record JaegerServices(Channel channel) {

  /** The services for an Armeria server. */
  public List<BindableService> all() {
    return List.of(
        () -> bind(JaegerApiVersion.API_V3, QueryServiceGrpc.getServiceDescriptor()),
        () ->
            bind(
                JaegerApiVersion.API_V2,
                io.heliograph.gateway.jaeger.apiv2.QueryServiceGrpc.getServiceDescriptor()),
        () -> bind(JaegerApiVersion.STORAGE, TraceReaderGrpc.getServiceDescriptor()),
        () -> bind(JaegerApiVersion.STORAGE, DependencyReaderGrpc.getServiceDescriptor()),
        () -> bind(JaegerApiVersion.STORAGE, CapabilitiesGrpc.getServiceDescriptor()));
  }

  @SuppressWarnings("unchecked") // generated services use only protobuf messages
  private ServerServiceDefinition bind(JaegerApiVersion apiVersion, ServiceDescriptor service) {
    ServerServiceDefinition.Builder bound = ServerServiceDefinition.builder(service);
    for (MethodDescriptor<?, ?> each : service.getMethods()) {
      MethodDescriptor<Message, Message> method = (MethodDescriptor<Message, Message>) each;
      bound.addMethod(method, handler(apiVersion, method));
    }
    return bound.build();
  }

  /**
   * A unary call is a stream with one message. The responses have no field for warnings, so an
   * incomplete result has a trailer.
   */
  private ServerCallHandler<Message, Message> handler(
      JaegerApiVersion apiVersion, MethodDescriptor<Message, Message> method) {
    Consumer<JaegerCall> work = JaegerCall.method(String.valueOf(method.getBareMethodName()));
    var responses = (MethodDescriptor.PrototypeMarshaller<Message>) method.getResponseMarshaller();
    Message empty = requireNonNull(responses.getMessagePrototype(), "prototype");
    return ServerCalls.asyncServerStreamingCall((request, observer) ->
        GrpcResponseStream.start(
            channel,
            observer,
            (calls, result) -> {
              work.accept(
                  new JaegerCall(
                      apiVersion, new StoredTraces(calls), new Fields(request), empty, result));
              ServiceRequestContext.current()
                  .mutateAdditionalResponseTrailers(
                      trailers -> trailers.add(IncompleteHeader.of(calls.warnings())));
            }));
  }
}
