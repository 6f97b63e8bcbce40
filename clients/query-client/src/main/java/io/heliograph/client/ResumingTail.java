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
 * A live tail that outlasts its server: it connects again, to each of some servers on one log in
 * turn, and goes on from its cursor, so that no record is missed or repeated. Confined to one
 * thread.
 *
 * @param <T> its messages
 */
public final class ResumingTail<T> {

  /** The statuses of a broken connection, and of a server that stops, is behind or is full. */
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

  /** Since the last message. */
  private int failures;

  /**
   * @param silence after which a server is taken to be gone
   * @param pause after every server has failed
   */
  record Timing(Duration silence, Duration pause) {

    /** Three heartbeats are missing by then. */
    static final Timing DEFAULT = new Timing(Duration.ofSeconds(16), Duration.ofSeconds(1));
  }

  /** Is told when records stop coming, and when they come again. */
  public interface Listener {

    /** Once for each interruption, however many attempts it takes. */
    void interrupted(Status why);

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

  /** Of log records, from now on. */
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

  /** Of the lines of a LogQL query, from now on. */
  public static ResumingTail<TailLogLinesResponse> of(TailLogLinesRequest request) {
    return new ResumingTail<>(
        (client, cursor) ->
            client.tailLogLines(request.toBuilder().setCursor(cursor).setHeartbeats(true).build()),
        TailLogLinesResponse::getCursor,
        Timing.DEFAULT);
  }

  /**
   * Hands messages to {@code reader}, even ones without records, until it returns false.
   *
   * @param servers each makes a new client, which is closed here: a new connection lets a load
   *     balancer choose another server
   * @throws StatusRuntimeException if the request is refused, or no server lets the tail begin
   */
  public void follow(
      List<Supplier<HeliographClient>> servers, Listener listener, Predicate<T> reader)
      throws InterruptedException {
    for (int turn = 0; ; turn = (turn + 1) % servers.size()) {
      try (HeliographClient client = servers.get(turn).get();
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

  /** A server that has given a cursor sends heartbeats; a network that is cut sends nothing. */
  private Optional<T> next(Parts<T> parts) {
    CompletableFuture<Boolean> isSilent = new CompletableFuture<>();
    if (!cursor.isEmpty()) {
      var _ =
          isSilent
              .completeOnTimeout(true, timing.silence().toNanos(), TimeUnit.NANOSECONDS)
              .thenRun(parts::close);
    }
    try {
      return parts.hasNext() ? Optional.of(parts.next()) : Optional.empty();
    } catch (StatusRuntimeException e) {
      throw isSilent.isDone()
          ? Status.UNAVAILABLE.withDescription("the server has gone silent").asRuntimeException()
          : e;
    } finally {
      isSilent.cancel(false);
    }
  }

  private void failed(StatusRuntimeException failure, int servers, Listener listener)
      throws InterruptedException {
    failures++;
    boolean hasBegun = !cursor.isEmpty();
    if (!TRANSIENT.contains(failure.getStatus().getCode()) || (!hasBegun && failures >= servers)) {
      throw failure;
    }
    if (hasBegun && failures == 1) {
      listener.interrupted(failure.getStatus());
    }
    if (failures % servers == 0) {
      Thread.sleep(timing.pause());
    }
  }
}
