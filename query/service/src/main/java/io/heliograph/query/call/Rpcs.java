package io.heliograph.query.call;

import static com.google.common.base.Preconditions.checkState;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The methods of a gRPC service, each with the body that answers it and the way in which the {@link
 * CallRunner} runs that. Confined to the thread that sets the service up.
 */
public final class Rpcs {

  private static final MethodDescriptor.Marshaller<ByteString> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString message) {
          return message.newInput();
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

  /** Answers with one message. */
  @FunctionalInterface
  public interface Unary<C, Q, A> {
    A answer(C caller, Q request) throws InterruptedException;
  }

  /** Answers with a stream. */
  @FunctionalInterface
  public interface Streaming<C, Q, A> {
    void answer(C caller, Q request, AnswerStream<A> answers) throws InterruptedException;
  }

  private final CallRunner calls;
  private final ServiceDescriptor generated;
  private final List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();

  public Rpcs(CallRunner calls, ServiceDescriptor generated) {
    this.calls = calls;
    this.generated = generated;
  }

  /**
   * A method that is answered with the bytes of its messages, as a store gives them out. Clients
   * see no difference.
   */
  public static <Q> MethodDescriptor<Q, ByteString> encoded(MethodDescriptor<Q, ?> method) {
    return method.toBuilder(method.getRequestMarshaller(), BYTES).build();
  }

  /** A query that waits for its turn, and answers with one message. */
  public <Q, A> Rpcs unary(MethodDescriptor<Q, A> method, Unary<Call, Q, A> body) {
    return unary(method, request -> Precondition.NONE, body);
  }

  /** The same once a precondition holds, which is waited for as long as a strong read. */
  public <Q, A> Rpcs unary(
      MethodDescriptor<Q, A> method, Function<Q, Precondition> first, Unary<Call, Q, A> body) {
    return add(
        method,
        (request, observer) ->
            calls.unary(observer, first.apply(request), call -> body.answer(call, request)));
  }

  /** A query that waits for its turn, and answers with a stream. */
  public <Q, A> Rpcs stream(MethodDescriptor<Q, A> method, Streaming<Call, Q, A> body) {
    return stream(method, request -> Precondition.NONE, body);
  }

  /** The same once a precondition holds. */
  public <Q, A> Rpcs stream(
      MethodDescriptor<Q, A> method, Function<Q, Precondition> first, Streaming<Call, Q, A> body) {
    return add(
        method,
        (request, observer) ->
            calls.stream(
                observer,
                first.apply(request),
                (call, answers) -> body.answer(call, request, answers)));
  }

  /**
   * A call of a tenant that takes no turn and lasts as long as its client listens; it must mostly
   * wait.
   */
  public <Q, A> Rpcs subscription(MethodDescriptor<Q, A> method, Streaming<String, Q, A> body) {
    return subscription(method, request -> Precondition.NONE, body);
  }

  /** The same once a precondition holds. */
  public <Q, A> Rpcs subscription(
      MethodDescriptor<Q, A> method,
      Function<Q, Precondition> first,
      Streaming<String, Q, A> body) {
    return add(
        method,
        (request, observer) ->
            calls.subscription(
                observer,
                first.apply(request),
                (tenant, answers) -> body.answer(tenant, request, answers)));
  }

  /** A subscription with one answer: a change, or something else that is waited for. */
  public <Q, A> Rpcs awaited(MethodDescriptor<Q, A> method, Unary<String, Q, A> body) {
    return subscription(
        method, (tenant, request, answers) -> answers.send(body.answer(tenant, request)));
  }

  /** A call of a tenant that costs next to nothing, and so takes no turn. */
  public <Q, A> Rpcs light(MethodDescriptor<Q, A> method, BiFunction<String, Q, A> body) {
    return add(
        method,
        (request, observer) -> calls.light(observer, tenant -> body.apply(tenant, request)));
  }

  /** A method whose handler chooses for each request how it is run. */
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
   * The service.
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
