package io.heliograph.client;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A live tail that survives server failures. It reconnects to the given servers in round-robin
 * order and resumes from its cursor, so no record is lost or repeated. The servers must share one
 * ingest log. Confined to one thread.
 *
 * @param <T> the response message type
 */
public final class ResumingTail<T> {

  /** Retryable status codes: a broken connection, or a stopping, lagging or overloaded server. */
  private static final Set<Status.Code> TRANSIENT =
      Set.of(
          Status.Code.UNAVAILABLE,
          Status.Code.CANCELLED,
          Status.Code.INTERNAL,
          Status.Code.UNKNOWN,
          Status.Code.RESOURCE_EXHAUSTED);

  private final BiFunction<HeliographClient, String, Parts<T>> call;
  private final Function<T, String> cursorOf;
  private final Timing timing;

  private String cursor = "";

  /** The number of failed attempts since the last message. */
  private int failures;

  /**
   * @param silence the time without a message after which a server is considered down
   * @param pause the backoff after all servers have failed
   */
  record Timing(Duration silence, Duration pause) {

    /** The timeout allows for three missed heartbeats. */
    static final Timing DEFAULT = new Timing(Duration.ofSeconds(16), Duration.ofSeconds(1));
  }

  /** Receives a callback when the tail is interrupted and when it resumes. */
  public interface Listener {

    /** Called once per interruption, regardless of the number of reconnection attempts. */
    void interrupted(Status reason);

    void resumed();
  }

  private ResumingTail(
      BiFunction<HeliographClient, String, Parts<T>> call,
      Function<T, String> cursorOf,
      Timing timing) {
    this.call = call;
    this.cursorOf = cursorOf;
    this.timing = timing;
  }

  /** Creates a tail of new log records. */
  public static ResumingTail<TailLogsResponse> of(TailLogsRequest request) {
    return of(request, Timing.DEFAULT);
  }

  static ResumingTail<TailLogsResponse> of(TailLogsRequest request, Timing timing) {
    return new ResumingTail<>(
        (client, cursor) ->
            client.tailLogs(request.toBuilder().setCursor(cursor).setHeartbeats(true).build()),
        TailLogsResponse::getCursor,
        timing);
  }

  /** Creates a tail of the new lines of a LogQL query. */
  public static ResumingTail<TailLogLinesResponse> of(TailLogLinesRequest request) {
    return new ResumingTail<>(
        (client, cursor) ->
            client.tailLogLines(request.toBuilder().setCursor(cursor).setHeartbeats(true).build()),
        TailLogLinesResponse::getCursor,
        Timing.DEFAULT);
  }

  /**
   * Passes each message to {@code reader}, including messages without records, until the reader
   * returns false.
   *
   * @param servers each supplier creates a new client, which this method closes; a new connection
   *     lets a load balancer choose another server
   * @throws StatusRuntimeException if the request is rejected, or the tail cannot start on any
   *     server
   */
  public void follow(
      List<Supplier<HeliographClient>> servers, Listener listener, Predicate<T> reader)
      throws InterruptedException {
    for (int serverIndex = 0; ; serverIndex = (serverIndex + 1) % servers.size()) {
      try (HeliographClient client = servers.get(serverIndex).get();
          Parts<T> parts = call.apply(client, cursor)) {
        read(parts, listener, reader);
        return;
      } catch (StatusRuntimeException e) {
        failed(e, servers.size(), listener);
      }
    }
  }

  private void read(Parts<T> parts, Listener listener, Predicate<T> reader) {
    for (Optional<T> part = next(parts); part.isPresent(); part = next(parts)) {
      if (failures > 0 && !cursor.isEmpty()) {
        listener.resumed();
      }
      failures = 0;
      cursor = cursorOf.apply(part.get());
      if (!reader.test(part.get())) {
        return;
      }
    }
    throw Status.UNAVAILABLE.withDescription("the server ended the tail").asRuntimeException();
  }

  /**
   * Waits for the next message. A server sends heartbeats once it has sent a cursor, so a timeout
   * after that means that the connection is lost.
   */
  private Optional<T> next(Parts<T> parts) {
    CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
    if (!cursor.isEmpty()) {
      var _ =
          timedOut
              .completeOnTimeout(true, timing.silence().toNanos(), TimeUnit.NANOSECONDS)
              .thenRun(parts::close);
    }
    try {
      return parts.hasNext() ? Optional.of(parts.next()) : Optional.empty();
    } catch (StatusRuntimeException e) {
      throw timedOut.isDone()
          ? Status.UNAVAILABLE.withDescription("the server stopped responding").asRuntimeException()
          : e;
    } finally {
      timedOut.cancel(false);
    }
  }

  private void failed(StatusRuntimeException failure, int servers, Listener listener)
      throws InterruptedException {
    failures++;
    boolean hasStarted = !cursor.isEmpty();
    if (!TRANSIENT.contains(failure.getStatus().getCode())
        || (!hasStarted && failures >= servers)) {
      throw failure;
    }
    if (hasStarted && failures == 1) {
      listener.interrupted(failure.getStatus());
    }
    if (failures % servers == 0) {
      Thread.sleep(timing.pause());
    }
  }
}
