package io.heliograph.receiver.http;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpObject;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.receiver.ingest.RequestLimits;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/**
 * Reads a request's body chunk by chunk into a {@link RequestBuffer}. Stops at the first chunk that
 * exceeds a limit, or when the client is too slow.
 *
 * <p>With HTTP/2, the rest of a rejected body is read and discarded. Otherwise the server would
 * cancel the stream, and a client that is still sending would lose the response.
 *
 * <p>Confined to the request's event loop.
 */
final class BodyCollector implements Subscriber<HttpObject> {

  /** The grace period after which a body must meet the minimum average rate. */
  private static final long GRACE_NANOS = 5_000_000_000L;

  private static final long MIN_BYTES_PER_SECOND = 1_024;

  /** The outcome of collecting the body. */
  enum Result {
    COMPLETE,
    TOO_LARGE,
    OVERLOADED,
    /** The client disconnected, was too slow, or sent less than it announced. */
    BROKEN
  }

  private final RequestBuffer buffer;
  private final CompletableFuture<Result> result = new CompletableFuture<>();
  private final boolean dropsRest;
  private @Nullable Subscription subscription;
  private long arrivedBytes;
  private boolean isCancelled;

  /**
   * @param dropsRest whether a rejected body is read to its end
   */
  BodyCollector(RequestBuffer buffer, boolean dropsRest) {
    this.buffer = buffer;
    this.dropsRest = dropsRest;
  }

  CompletableFuture<Result> result() {
    return result;
  }

  /** Whether a body that has been arriving for {@code nanos} is too slow. */
  boolean isTooSlow(long nanos, RequestLimits limits) {
    long expected = (nanos - GRACE_NANOS) / 1_000_000_000L * MIN_BYTES_PER_SECOND;
    return nanos > limits.timeout().toNanos() || (nanos > GRACE_NANOS && arrivedBytes < expected);
  }

  /** Rejects the body and stops buffering it. */
  void reject(Result reason) {
    result.complete(reason);
    if (!dropsRest) {
      cancel();
    }
  }

  /** Stops reading the body. */
  void cancel() {
    result.complete(Result.BROKEN);
    isCancelled = true;
    if (subscription != null) {
      subscription.cancel();
    }
  }

  @Override
  public void onSubscribe(Subscription newSubscription) {
    subscription = newSubscription;
    if (isCancelled) {
      newSubscription.cancel();
    } else {
      newSubscription.request(1);
    }
  }

  @Override
  public void onNext(HttpObject object) {
    if (object instanceof HttpData data) {
      arrivedBytes += data.length();
      if (!result.isDone()) {
        bufferChunk(data.array());
      }
    }
    if (subscription != null && !isCancelled) {
      subscription.request(1);
    }
  }

  private void bufferChunk(byte[] chunk) {
    Fill fill = buffer.append(chunk, 0, chunk.length);
    if (fill != Fill.COMPLETE) {
      reject(fill == Fill.TOO_LARGE ? Result.TOO_LARGE : Result.OVERLOADED);
    }
  }

  @Override
  public void onError(Throwable cause) {
    result.complete(Result.BROKEN);
  }

  @Override
  public void onComplete() {
    result.complete(Result.COMPLETE);
  }
}
