package io.heliograph.query.call;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of one response with backpressure: it blocks while the client is not ready, so
 * a response of any size uses bounded memory. Confined to one thread at a time, except for gRPC's
 * callbacks.
 */
public final class ResponseStream<T> implements Client {

  private final ServerCallStreamObserver<T> observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile @Nullable Runnable onCancel;
  private volatile boolean hasEnded;

  /** Must be created on the thread that gRPC calls the method on: callbacks cannot be set later. */
  public ResponseStream(ServerCallStreamObserver<T> observer) {
    this.observer = observer;
    observer.setOnReadyHandler(this::signal);
    observer.setOnCancelHandler(this::cancelled);
  }

  private void cancelled() {
    signal();
    Runnable action = onCancel;
    if (action != null) {
      action.run();
    }
  }

  private void signal() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Sends {@code message} when the client is ready for it.
   *
   * @throws io.grpc.StatusRuntimeException CANCELLED if the client has disconnected
   */
  public void send(T message) throws InterruptedException {
    awaitReady();
    observer.onNext(message);
  }

  /**
   * Like {@link #send}, for use inside a store's read: converts an interrupt to a gRPC status.
   *
   * @throws io.grpc.StatusRuntimeException CANCELLED if the client has disconnected, UNAVAILABLE if
   *     the server is stopping
   */
  public void sendWhileReading(T message) {
    try {
      send(message);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Status.UNAVAILABLE
          .withDescription("the server is shutting down")
          .withCause(e)
          .asRuntimeException();
    }
  }

  /** Ends the response. Idempotent. A failure is not sent to a disconnected client. */
  public void end(Optional<StatusRuntimeException> failure) {
    if (hasEnded) {
      return;
    }
    hasEnded = true;
    if (failure.isEmpty()) {
      observer.onCompleted();
    } else if (!observer.isCancelled()) {
      observer.onError(failure.get());
    }
  }

  /** Whether a message could be sent now without waiting. */
  public boolean isReady() {
    return observer.isReady();
  }

  @Override
  public boolean isCancelled() {
    return observer.isCancelled();
  }

  @Override
  public void onCancel(Runnable action) {
    onCancel = action;
    if (isCancelled()) {
      action.run();
    }
  }

  private void awaitReady() throws InterruptedException {
    lock.lock();
    try {
      while (!observer.isReady() && !observer.isCancelled()) {
        changed.await();
      }
    } finally {
      lock.unlock();
    }
    if (observer.isCancelled()) {
      throw Status.CANCELLED.withDescription("client disconnected").asRuntimeException();
    }
  }
}
