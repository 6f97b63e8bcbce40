package io.heliograph.query.call;

import static com.google.common.base.Preconditions.checkState;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.heliograph.base.tenant.TenantScope;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Builds a gRPC service: binds each method to a body and to the way that the {@link CallRunner}
 * runs it. Confined to the thread that sets up the service.
 */
public final class Rpcs {

  private static final MethodDescriptor.Marshaller<ByteString> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString message) {
          return new EncodedResponse(message);
        }

        @Override
        public ByteString parse(InputStream stream) {
          try {
            return ByteString.readFrom(stream);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      };

  /** Returns a single response. */
  @FunctionalInterface
  public interface Unary<C, Q, A> {
    A handle(C caller, Q request) throws InterruptedException;
  }

  /** Streams responses. */
  @FunctionalInterface
  public interface Streaming<C, Q, A> {
    void handle(C caller, Q request, ResponseStream<A> responses) throws InterruptedException;
  }

  private final CallRunner calls;
  private final ServiceDescriptor generated;
  private final List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();

  public Rpcs(CallRunner calls, ServiceDescriptor generated) {
    this.calls = calls;
    this.generated = generated;
  }

  /**
   * Adapts a method to respond with already serialized messages, as a store returns them. Clients
   * see no difference.
   */
  public static <Q> MethodDescriptor<Q, ByteString> encoded(MethodDescriptor<Q, ?> method) {
    return method.toBuilder(method.getRequestMarshaller(), BYTES).build();
  }

  /** Adds a unary query, which waits for a query slot. */
  public <Q, A> Rpcs unary(MethodDescriptor<Q, A> method, Unary<Call, Q, A> body) {
    return unary(method, request -> Precondition.NONE, body);
  }

  /** Adds a unary query that first waits for a precondition, with the timeout of a strong read. */
  public <Q, A> Rpcs unary(
      MethodDescriptor<Q, A> method,
      Function<Q, Precondition> precondition,
      Unary<Call, Q, A> body) {
    return add(
        method,
        (request, observer) ->
            calls.unary(
                observer,
                precondition.apply(request),
                call -> {
                  A response = WeightedResponses.finish(body.handle(call, request));
                  return TruncatedResponses.finish(request, response, call.shards().warnings());
                }));
  }

  /** Adds a streaming query, which waits for a query slot. */
  public <Q, A> Rpcs stream(MethodDescriptor<Q, A> method, Streaming<Call, Q, A> body) {
    return stream(method, request -> Precondition.NONE, body);
  }

  /** Adds a streaming query that first waits for a precondition. */
  public <Q, A> Rpcs stream(
      MethodDescriptor<Q, A> method,
      Function<Q, Precondition> precondition,
      Streaming<Call, Q, A> body) {
    return add(
        method,
        (request, observer) ->
            calls.stream(
                observer,
                precondition.apply(request),
                (call, responses) -> body.handle(call, request, responses)));
  }

  /**
   * Adds a subscription, which takes no query slot and lasts until its client disconnects. The body
   * must be idle most of the time.
   */
  public <Q, A> Rpcs subscription(
      MethodDescriptor<Q, A> method, Streaming<TenantScope, Q, A> body) {
    return subscription(method, request -> Precondition.NONE, body);
  }

  /** Adds a subscription that first waits for a precondition. */
  public <Q, A> Rpcs subscription(
      MethodDescriptor<Q, A> method,
      Function<Q, Precondition> precondition,
      Streaming<TenantScope, Q, A> body) {
    return add(
        method,
        (request, observer) ->
            calls.subscription(
                observer,
                precondition.apply(request),
                (scope, responses) -> body.handle(scope, request, responses)));
  }

  /** Adds a subscription with a single response, for updates and other calls that mostly wait. */
  public <Q, A> Rpcs awaited(MethodDescriptor<Q, A> method, Unary<String, Q, A> body) {
    return subscription(
        method,
        (scope, request, responses) -> responses.send(body.handle(scope.tenant(), request)));
  }

  /** Adds a call with negligible cost, which takes no query slot. */
  public <Q, A> Rpcs light(MethodDescriptor<Q, A> method, BiFunction<String, Q, A> body) {
    return add(
        method,
        (request, observer) -> calls.light(observer, tenant -> body.apply(tenant, request)));
  }

  /** Adds a method whose handler chooses how to run each request. */
  public <Q, A> Rpcs add(MethodDescriptor<Q, A> method, BiConsumer<Q, StreamObserver<A>> handler) {
    methods.add(
        ServerMethodDefinition.create(
            method,
            method.getType().serverSendsOneMessage()
                ? ServerCalls.asyncUnaryCall(handler::accept)
                : ServerCalls.asyncServerStreamingCall(handler::accept)));
    return this;
  }

  /**
   * Builds the service.
   *
   * @throws IllegalStateException if a method has no body
   */
  public ServerServiceDefinition build() {
    ServerServiceDefinition service = service(generated, methods);
    for (MethodDescriptor<?, ?> method : generated.getMethods()) {
      String name = method.getFullMethodName();
      checkState(service.getMethod(name) != null, "method: %s (expected: one with a body)", name);
    }
    return service;
  }

  /**
   * Builds a service that reads a store which does not flag its own results as incomplete.
   * Responses get a warning while the store lags.
   */
  public ServerServiceDefinition buildReading(String store) {
    return ServerInterceptors.intercept(
        build(), new LaggingStoreInterceptor(calls.watermark(), store));
  }

  /** A service whose methods may have other marshallers than the generated ones. */
  static ServerServiceDefinition service(
      ServiceDescriptor generated, List<ServerMethodDefinition<?, ?>> methods) {
    ServiceDescriptor.Builder descriptor =
        ServiceDescriptor.newBuilder(generated.getName())
            .setSchemaDescriptor(generated.getSchemaDescriptor());
    methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
    ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(descriptor.build());
    methods.forEach(service::addMethod);
    return service.build();
  }
}
