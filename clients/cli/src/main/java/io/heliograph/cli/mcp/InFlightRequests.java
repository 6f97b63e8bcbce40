package io.heliograph.cli.mcp;

import io.grpc.Context;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * One client's in-flight requests. Each runs in its own gRPC context, so cancelling a request
 * cancels its calls to the server. Thread-safe.
 */
final class InFlightRequests {

  private final Map<Object, Context.CancellableContext> contextsById = new ConcurrentHashMap<>();

  /**
   * Registers a request so that it can be cancelled.
   *
   * @return a task that computes the reply; its result is empty if the request was cancelled
   */
  Supplier<Optional<Reply>> add(Object id, Supplier<Reply> work) {
    Context.CancellableContext context = Context.current().withCancellation();
    contextsById.put(id, context);
    return () -> {
      Context outer = context.attach();
      try {
        Optional<Reply> reply = context.isCancelled() ? Optional.empty() : Optional.of(work.get());
        return context.isCancelled() ? Optional.empty() : reply;
      } finally {
        contextsById.remove(id, context);
        context.detachAndCancel(outer, null);
      }
    };
  }

  /** Cancels a request. Does nothing if the request is unknown or has finished. */
  void cancel(Object id) {
    Context.CancellableContext context = contextsById.get(id);
    if (context != null) {
      context.cancel(null);
    }
  }

  void cancelAll() {
    contextsById.values().forEach(context -> context.cancel(null));
  }
}
