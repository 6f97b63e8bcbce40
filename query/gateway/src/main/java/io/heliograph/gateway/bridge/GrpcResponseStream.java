package io.heliograph.gateway.bridge;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Semaphore;

/**
 * Sends the response to one gRPC call on Armeria's server, with backpressure. Confined to the
 * call's thread, except for gRPC's callbacks.
 */
public final class GrpcResponseStream<T> {

  /** A call's work. Its exception becomes the call's status. */
  @FunctionalInterface
  public interface Work<T> {
    void run(ApiCalls calls, GrpcResponseStream<T> response);
  }

  private final ServerCallStreamObserver<T> observer;

  /** Gets a permit each time the client becomes ready or disconnects. */
  private final Semaphore changes = new Semaphore(0);

  private GrpcResponseStream(ServerCallStreamObserver<T> observer) {
    this.observer = observer;
    observer.setOnReadyHandler(changes::release);
    observer.setOnCancelHandler(changes::release);
  }

  /** Starts the work. Must be called on the thread that gRPC calls the service method on. */
  public static <T> void start(Channel channel, StreamObserver<T> observer, Work<T> work) {
    GrpcResponseStream<T> response =
        new GrpcResponseStream<>((ServerCallStreamObserver<T>) observer);
    ApiCalls.start(channel, ServiceRequestContext.current(), calls -> response.run(calls, work));
  }

  private void run(ApiCalls calls, Work<T> work) {
    try {
      work.run(calls, this);
      observer.onCompleted();
    } catch (RuntimeException | Error e) {
      if (!observer.isCancelled()) {
        observer.onError(e);
      }
    }
  }

  /**
   * Sends a message when the client is ready for it.
   *
   * @throws io.grpc.StatusRuntimeException CANCELLED if the client has disconnected
   */
  public void send(T message) {
    while (!observer.isReady() && !observer.isCancelled()) {
      changes.acquireUninterruptibly();
    }
    if (observer.isCancelled()) {
      throw Status.CANCELLED.withDescription("client disconnected").asRuntimeException();
    }
    observer.onNext(message);
  }
}
