package io.heliograph.gateway.bridge;

import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.Semaphore;

/**
 * The answer to one gRPC call on Armeria's server: messages that are sent no faster than the client
 * takes them. Confined to the call's thread, but for what gRPC tells of the client.
 */
public final class GrpcAnswer<T> {

  /** A call's work. Its exception becomes the call's status. */
  @FunctionalInterface
  public interface Work<T> {
    void run(ApiCalls calls, GrpcAnswer<T> answer);
  }

  private final ServerCallStreamObserver<T> observer;

  /** Has a permit for each time that the client became ready or went away. */
  private final Semaphore changes = new Semaphore(0);

  private GrpcAnswer(ServerCallStreamObserver<T> observer) {
    this.observer = observer;
    observer.setOnReadyHandler(changes::release);
    observer.setOnCancelHandler(changes::release);
  }

  /** Begins to answer; called where gRPC calls the service's method. */
  public static <T> void start(Channel channel, StreamObserver<T> observer, Work<T> work) {
    GrpcAnswer<T> answer = new GrpcAnswer<>((ServerCallStreamObserver<T>) observer);
    ApiCalls.start(channel, ServiceRequestContext.current(), calls -> answer.run(calls, work));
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
   * @throws io.grpc.StatusRuntimeException CANCELLED if the client has gone
   */
  public void send(T message) {
    while (!observer.isReady() && !observer.isCancelled()) {
      changes.acquireUninterruptibly();
    }
    if (observer.isCancelled()) {
      throw Status.CANCELLED.withDescription("the client went away").asRuntimeException();
    }
    observer.onNext(message);
  }
}
