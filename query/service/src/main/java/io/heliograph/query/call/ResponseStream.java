package io.heliograph.query.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import com.linecorp.armeria.common.util.SafeCloseable;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.heliograph.base.process.MemoryBudget;
import java.time.Duration;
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

  /** Memory per serialized byte of a message that is being sent. */
  private static final long MEMORY_PER_BYTE = 2;

  /** Surrounds each wait for the client. */
  @FunctionalInterface
  interface Pause {
    void during(QueryThreads.Work wait) throws InterruptedException;
  }

  private final ServerCallStreamObserver<T> observer;
  private final @Nullable ServiceRequestContext request = ServiceRequestContext.currentOrNull();
  private final boolean isInProcess;
  private final ResponseMemory sending;

  /** The message in the transport's buffer. The gateway counts the messages that it receives. */
  private final ResponseMemory unread;

  private Pause pause = QueryThreads.Work::run;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile @Nullable Runnable onCancel;
  private volatile boolean hasEnded;

  /** Must be created on the thread that gRPC calls the method on: callbacks cannot be set later. */
  ResponseStream(ServerCallStreamObserver<T> observer, CallContext call) {
    this(observer, call.memory(), call.isInProcess());
  }

  /** The same for a stream to another server. The caller reserves the memory of its messages. */
  public ResponseStream(ServerCallStreamObserver<T> observer) {
    this(observer, null, false);
  }

  private ResponseStream(
      ServerCallStreamObserver<T> observer, @Nullable MemoryBudget tenant, boolean isInProcess) {
    this.observer = observer;
    this.isInProcess = isInProcess || request == null;
    this.sending = new ResponseMemory(tenant, null);
    this.unread = new ResponseMemory(tenant, request);
    observer.setOnReadyHandler(this::signal);
    observer.setOnCancelHandler(this::cancelled);
  }

  /** Runs {@code next} around each wait, and restarts the request's timeout after it. */
  void pauseWith(Pause next) {
    pause =
        wait ->
            next.during(() -> {
              wait.run();
              ClientTimeouts.restart(request);
            });
  }

  /** Ends a subscription if its client takes no message for this long. */
  public void limitStalls(Duration stall) {
    pause =
        wait -> {
          try (SafeCloseable _ = ClientTimeouts.limit(request, stall)) {
            wait.run();
          }
        };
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
   * @throws io.grpc.StatusRuntimeException CANCELLED if the client has disconnected,
   *     RESOURCE_EXHAUSTED if the tenant has no memory for the message
   */
  public void send(T message) throws InterruptedException {
    long sizeBytes =
        switch (message) {
          case MessageLite objects -> objects.getSerializedSize();
          case ByteString encoded -> encoded.size();
          default -> 0;
        };
    sending.reserve(MEMORY_PER_BYTE * sizeBytes);
    try {
      awaitReady();
      observer.onNext(message);
      unread.charge(isInProcess ? 0 : sizeBytes);
    } finally {
      sending.release();
    }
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

  /**
   * Waits until the client has taken the last message.
   *
   * @throws io.grpc.StatusRuntimeException CANCELLED if the client has disconnected
   */
  public void awaitReady() throws InterruptedException {
    if (!observer.isReady() && !observer.isCancelled()) {
      pause.during(this::awaitClient);
    }
    requireClient();
    unread.release();
  }

  private void awaitClient() throws InterruptedException {
    lock.lock();
    try {
      while (!observer.isReady() && !observer.isCancelled()) {
        changed.await();
      }
    } finally {
      lock.unlock();
    }
    requireClient();
  }

  private void requireClient() {
    if (observer.isCancelled()) {
      throw Status.CANCELLED.withDescription("client disconnected").asRuntimeException();
    }
  }
}
