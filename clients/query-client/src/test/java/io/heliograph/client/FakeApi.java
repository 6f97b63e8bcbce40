package io.heliograph.client;

import com.google.protobuf.Message;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An in-process API with stubbed responses; other calls return UNIMPLEMENTED. Thread-safe. */
public final class FakeApi extends HandlerRegistry implements AutoCloseable {

  private final Map<String, ServerMethodDefinition<?, ?>> methods = new ConcurrentHashMap<>();
  private final BlockingQueue<Message> requests = new LinkedBlockingQueue<>();
  private final BlockingQueue<Metadata> headers = new LinkedBlockingQueue<>();
  private final CountDownLatch cancelled = new CountDownLatch(1);
  private final String name = InProcessServerBuilder.generateName();
  private final Server server;

  public FakeApi() {
    try {
      this.server =
          InProcessServerBuilder.forName(name).fallbackHandlerRegistry(this).build().start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stubs the response of an RPC. */
  public <ReqT extends Message, RespT extends Message> FakeApi answer(
      MethodDescriptor<ReqT, RespT> method, RespT answer) {
    return answerBy(method, request -> List.of(answer));
  }

  /** Stubs responses that depend on the request: one message, or several for a stream. */
  public <ReqT extends Message, RespT extends Message> FakeApi answerBy(
      MethodDescriptor<ReqT, RespT> method, Function<ReqT, List<RespT>> answers) {
    return add(
        method,
        (request, observer) -> {
          answers.apply(request).forEach(observer::onNext);
          observer.onCompleted();
        });
  }

  /** Stubs a response stream that never ends. */
  public <ReqT extends Message, RespT extends Message> FakeApi answerWithoutEnd(
      MethodDescriptor<ReqT, RespT> method, RespT first) {
    return add(
        method,
        (request, observer) -> {
          ((ServerCallStreamObserver<RespT>) observer).setOnCancelHandler(cancelled::countDown);
          observer.onNext(first);
        });
  }

  /** Removes the stub of an RPC. */
  public void forget(MethodDescriptor<?, ?> method) {
    methods.remove(method.getFullMethodName());
  }

  /** Makes a call fail. */
  public FakeApi fail(
      MethodDescriptor<? extends Message, ? extends Message> method, Status status) {
    return add(method, (request, observer) -> observer.onError(status.asRuntimeException()));
  }

  private <ReqT extends Message, RespT extends Message> FakeApi add(
      MethodDescriptor<ReqT, RespT> method, Work<ReqT, RespT> work) {
    ServerServiceDefinition service =
        ServerInterceptors.intercept(
            ServerServiceDefinition.builder(String.valueOf(method.getServiceName()))
                .addMethod(
                    method,
                    ServerCalls.asyncServerStreamingCall((request, observer) -> {
                      requests.add(request);
                      work.answer(request, observer);
                    }))
                .build(),
            new HeaderNotes());
    methods.put(method.getFullMethodName(), service.getMethods().iterator().next());
    return this;
  }

  private interface Work<ReqT, RespT> {
    void answer(ReqT request, StreamObserver<RespT> observer);
  }

  private final class HeaderNotes implements ServerInterceptor {
    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
        ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
      headers.add(metadata);
      return next.startCall(call, metadata);
    }
  }

  @Override
  public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
      String methodName, @Nullable String authority) {
    return methods.get(methodName);
  }

  /** The next request in the order of arrival. */
  public Message takeRequest() throws InterruptedException {
    return requests.take();
  }

  /** A header of the next call; empty where it has none. */
  public String takeHeader(String key) throws InterruptedException {
    String value = headers.take().get(Metadata.Key.of(key, Metadata.ASCII_STRING_MARSHALLER));
    return value == null ? "" : value;
  }

  /** Waits until a client has cancelled an endless response stream. */
  public void awaitCancellation() throws InterruptedException {
    cancelled.await();
  }

  public HeliographClient client(HeliographClient.Options options) {
    ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
    return HeliographClient.on(channel, options);
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
