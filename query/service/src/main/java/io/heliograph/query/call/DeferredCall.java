package io.heliograph.query.call;

import com.google.protobuf.Message;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A unary call whose method does not start when its request arrives. It later either runs, or gets
 * the response of another call. Thread-safe.
 */
final class DeferredCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {

  private final CompletableFuture<Optional<Message>> response = new CompletableFuture<>();
  private volatile Optional<Message> sent = Optional.empty();
  private volatile Runnable method = () -> {};

  DeferredCall(ServerCall<ReqT, RespT> call) {
    super(call);
  }

  /**
   * @param received gets the request, unless an interceptor has rejected it
   */
  ServerCall.Listener<ReqT> start(
      ServerCallHandler<ReqT, RespT> next, Metadata headers, Consumer<ReqT> received) {
    ServerCall.Listener<ReqT> listener = next.startCall(this, headers);
    method = listener::onHalfClose;
    return new SimpleForwardingServerCallListener<>(listener) {
      private @Nullable ReqT request;

      @Override
      public void onMessage(ReqT message) {
        request = message;
        super.onMessage(message);
      }

      @Override
      public void onHalfClose() {
        if (request == null || response.isDone()) {
          super.onHalfClose();
        } else {
          received.accept(request);
        }
      }

      @Override
      public void onCancel() {
        // A cancelled query may still send a partial result.
        response.complete(Optional.empty());
        super.onCancel();
      }
    };
  }

  /** Completes when the call ends; empty unless it has succeeded. */
  CompletableFuture<Optional<Message>> response() {
    return response;
  }

  void run() {
    try {
      if (!response.isDone()) {
        method.run();
      }
    } catch (RuntimeException e) {
      // No transport is above this thread to end the call.
      close(CallFailure.of(e).getStatus(), new Metadata());
    }
  }

  @SuppressWarnings("unchecked") // The other call has the same method.
  void respond(Message shared) {
    if (!response.isDone()) {
      sendHeaders(new Metadata());
      sendMessage((RespT) shared);
      close(Status.OK, new Metadata());
    }
  }

  @Override
  public void sendMessage(RespT message) {
    sent = message instanceof Message parsed ? Optional.of(parsed) : Optional.empty();
    super.sendMessage(message);
  }

  @Override
  public void close(Status status, Metadata trailers) {
    response.complete(status.isOk() && !isCancelled() ? sent : Optional.empty());
    super.close(status, trailers);
  }
}
