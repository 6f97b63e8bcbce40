package io.heliograph.ingestlog;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of changes, for the callers that requested them through the log. A caller registers
 * before the change is appended. Thread-safe.
 *
 * @param <T> a consumer's report on a change that it has made, or has refused
 */
public final class Outcomes<T> {

  private final Map<UUID, CompletableFuture<T>> awaited = new ConcurrentHashMap<>();

  /**
   * Completes when the consumer has dealt with the change of this request. Nobody waits any more
   * once it is completed or cancelled.
   */
  public CompletableFuture<T> await(UUID requestId) {
    CompletableFuture<T> outcome = new CompletableFuture<>();
    awaited.put(requestId, outcome);
    var _ = outcome.whenComplete((_, _) -> awaited.remove(requestId, outcome));
    return outcome;
  }

  /**
   * Tells the waiting caller, if there is one.
   *
   * @param requestId of the frame
   */
  public void complete(@Nullable UUID requestId, T outcome) {
    tell(requestId, future -> future.complete(outcome));
  }

  /** Tells the waiting caller why the change could not be made. */
  public void fail(@Nullable UUID requestId, Throwable cause) {
    tell(requestId, future -> future.completeExceptionally(cause));
  }

  private void tell(@Nullable UUID requestId, Consumer<CompletableFuture<T>> told) {
    CompletableFuture<T> outcome = requestId == null ? null : awaited.get(requestId);
    if (outcome != null) {
      told.accept(outcome);
    }
  }

  /** Cancels what is still waited for: the consumer has ended. */
  public void cancel() {
    awaited.values().forEach(outcome -> outcome.cancel(false));
  }
}
