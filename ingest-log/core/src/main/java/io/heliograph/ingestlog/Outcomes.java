package io.heliograph.ingestlog;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the outcomes of changes to the callers that requested them through the log. A caller
 * registers before it appends the change. Thread-safe.
 *
 * @param <T> a consumer's report on a change that it has applied or rejected
 */
public final class Outcomes<T> {

  private final Map<UUID, CompletableFuture<T>> awaited = new ConcurrentHashMap<>();

  /**
   * Returns a future that completes when the consumer has processed this request's change.
   * Completing or cancelling the future removes the registration.
   */
  public CompletableFuture<T> await(UUID requestId) {
    CompletableFuture<T> outcome = new CompletableFuture<>();
    awaited.put(requestId, outcome);
    var _ = outcome.whenComplete((_, _) -> awaited.remove(requestId, outcome));
    return outcome;
  }

  /** Whether a caller is still waiting for a request's outcome. */
  public boolean isAwaited(@Nullable UUID requestId) {
    return requestId != null && awaited.containsKey(requestId);
  }

  /**
   * Passes the outcome to the waiting caller, if there is one.
   *
   * @param requestId the frame's request ID
   */
  public void complete(@Nullable UUID requestId, T outcome) {
    report(requestId, future -> future.complete(outcome));
  }

  /** Passes the cause of a failed change to the waiting caller, if there is one. */
  public void fail(@Nullable UUID requestId, Throwable cause) {
    report(requestId, future -> future.completeExceptionally(cause));
  }

  private void report(@Nullable UUID requestId, Consumer<CompletableFuture<T>> action) {
    CompletableFuture<T> outcome = requestId == null ? null : awaited.get(requestId);
    if (outcome != null) {
      action.accept(outcome);
    }
  }

  /** Cancels all pending futures, because the consumer has stopped. */
  public void cancel() {
    awaited.values().forEach(outcome -> outcome.cancel(false));
  }
}
