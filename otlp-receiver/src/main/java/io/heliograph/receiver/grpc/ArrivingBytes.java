package io.heliograph.receiver.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.receiver.ingest.RequestMemory;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for one call's message while it arrives.
 *
 * <p>grpc-java buffers a whole message before delivering it, and its flow control does not count
 * the buffered bytes. Without this class, many nearly complete messages could use unlimited memory.
 * Guarded by its own lock, because messages are read and calls are closed on several threads.
 */
final class ArrivingBytes extends ServerStreamTracer {

  private static final Context.Key<ArrivingBytes> KEY = Context.key("arriving-bytes");

  private final RequestMemory memory;
  private final Object lock = new Object();
  private long reserved;
  private boolean ended;
  private @Nullable Runnable onRejection;
  private @Nullable Runnable onTooLarge;

  private ArrivingBytes(RequestMemory memory) {
    this.memory = memory;
  }

  /** Counts the messages of the methods of {@code packagePrefix}; other messages are small. */
  static Factory tracers(InFlightBytes inFlight, String packagePrefix) {
    return new Factory() {
      @Override
      public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
        return fullMethodName.startsWith(packagePrefix)
            ? new ArrivingBytes(new RequestMemory(inFlight))
            : new ServerStreamTracer() {};
      }
    };
  }

  /** The instance for the current thread's call. */
  static ArrivingBytes current() {
    return KEY.get();
  }

  @Override
  public Context filterContext(Context context) {
    return context.withValue(KEY, this);
  }

  /**
   * Sets the callbacks, which run on the connection's event loop.
   *
   * @param rejection runs when there is no memory for more of the message
   * @param tooLarge runs when grpc-java or the call's owner has rejected the message for its size
   */
  void setCallbacks(Runnable rejection, Runnable tooLarge) {
    synchronized (lock) {
      onRejection = rejection;
      onTooLarge = tooLarge;
    }
  }

  @Override
  public void inboundWireSize(long bytes) {
    Runnable rejection;
    synchronized (lock) {
      if (ended || memory.reserve(bytes) == Fill.COMPLETE) {
        reserved += ended ? 0 : bytes;
        return;
      }
      rejection = onRejection;
      onRejection = null;
    }
    if (rejection != null) {
      rejection.run();
    }
  }

  /** Transfers the reservation of the complete message to its reader, who releases the surplus. */
  RequestMemory handOver() {
    synchronized (lock) {
      memory.keep(reserved);
      reserved = 0;
    }
    return memory;
  }

  @Override
  public void streamClosed(Status status) {
    Runnable tooLarge;
    synchronized (lock) {
      ended = true;
      memory.release(reserved);
      reserved = 0;
      tooLarge = onTooLarge;
    }
    if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED && tooLarge != null) {
      tooLarge.run();
    }
  }
}
