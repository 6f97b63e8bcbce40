package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.heliograph.access.TestRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A gRPC call through a gate. The test acts as both the client and the service. */
final class TestCall extends ServerCall<Message, Message> {
  /** The requests that reached the service, and then "half-close" or "cancel". */
  final List<Object> received = new ArrayList<>();

  /** The responses that reached the client. */
  final List<Message> responses = new ArrayList<>();

  /** The status that reached the client. */
  volatile Optional<Status> status = Optional.empty();

  /** The context in which the service started. */
  Context context = Context.ROOT;

  private final String method;
  private final Attributes attributes;
  private final Metadata headers;
  private Optional<ServerCall<Message, Message>> service = Optional.empty();
  private Listener<Message> client = new Listener<>() {};

  private TestCall(String method, Attributes attributes, String... headers) {
    this.method = method.indexOf('.') < 0 ? "heliograph.v1." + method : method;
    this.attributes = attributes;
    this.headers = TestRequests.metadata(headers);
  }

  /**
   * @param method without a package for the native API
   */
  static TestCall start(ServerInterceptor gate, String method, String... headers) {
    Attributes remote =
        Attributes.newBuilder().set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, TestRequests.PEER).build();
    return new TestCall(method, remote, headers).through(gate);
  }

  /** A call of the gateway, which has no network address. */
  static TestCall startInProcess(ServerInterceptor gate, String method, String... headers) {
    return new TestCall(method, Attributes.EMPTY, headers).through(gate);
  }

  private TestCall through(ServerInterceptor gate) {
    client = gate.interceptCall(this, headers, (call, _) -> startService(call));
    return this;
  }

  private Listener<Message> startService(ServerCall<Message, Message> call) {
    service = Optional.of(call);
    context = Context.current();
    return new Listener<>() {
      @Override
      public void onMessage(Message request) {
        received.add(request);
      }

      @Override
      public void onHalfClose() {
        received.add("half-close");
      }

      @Override
      public void onCancel() {
        received.add("cancel");
      }
    };
  }

  /** Sends the client's only request. */
  @CanIgnoreReturnValue
  TestCall send(Message request) {
    client.onMessage(request);
    client.onHalfClose();
    return this;
  }

  void cancel() {
    client.onCancel();
  }

  /** Sends a response of the service, and returns what the client receives. */
  @CanIgnoreReturnValue
  Message respond(Message response) {
    service.orElseThrow().sendMessage(response);
    return responses.getLast();
  }

  /** Ends the call as the service. */
  void end(Status result) {
    service.orElseThrow().close(result, new Metadata());
  }

  /** Whether the service has the call, and the gate has not closed it. */
  boolean isAdmitted() {
    return service.isPresent() && status.isEmpty();
  }

  /** The code and description of the status. */
  String error() {
    return status.orElseThrow().getCode() + ": " + status.orElseThrow().getDescription();
  }

  /** The values of a header, as the service received them. */
  List<String> passedOn(String header) {
    assertThat(service).isPresent();
    Iterable<String> values = headers.getAll(GrpcGate.key(header));
    return values == null ? List.of() : ImmutableList.copyOf(values);
  }

  @Override
  public MethodDescriptor<Message, Message> getMethodDescriptor() {
    MethodDescriptor.Marshaller<Message> unused = ProtoUtils.marshaller(Empty.getDefaultInstance());
    return MethodDescriptor.newBuilder(unused, unused)
        .setType(MethodDescriptor.MethodType.UNKNOWN)
        .setFullMethodName(method)
        .build();
  }

  @Override
  public Attributes getAttributes() {
    return attributes;
  }

  @Override
  public void sendMessage(Message response) {
    responses.add(response);
  }

  @Override
  public void close(Status result, Metadata trailers) {
    status = Optional.of(result);
  }

  @Override
  public void request(int count) {}

  @Override
  public void sendHeaders(Metadata ignored) {}

  @Override
  public boolean isCancelled() {
    return false;
  }
}
