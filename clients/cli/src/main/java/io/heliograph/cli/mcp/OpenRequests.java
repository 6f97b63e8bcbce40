package io.heliograph.cli.mcp;

import io.grpc.Context;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The requests of one client that are not answered yet. Each is worked on in a context of gRPC, so
 * that cancelling it ends its calls of the server. Thread-safe.
 */
final class OpenRequests {

  private final Map<Object, Context.CancellableContext> open = new ConcurrentHashMap<>();

  /**
   * From now on the request can be cancelled.
   *
   * @return does the work; empty if the request was cancelled, which is not answered
   */
  Supplier<Optional<Reply>> add(Object id, Supplier<Reply> work) {
    Context.CancellableContext context = Context.current().withCancellation();
    open.put(id, context);
    return () -> {
      Context outer = context.attach();
      try {
        Optional<Reply> reply = context.isCancelled() ? Optional.empty() : Optional.of(work.get());
        return context.isCancelled() ? Optional.empty() : reply;
      } finally {
        open.remove(id, context);
        context.detachAndCancel(outer, null);
      }
    };
  }

  /** Does nothing if the request is unknown or answered. */
  void cancel(Object id) {
    Context.CancellableContext context = open.get(id);
    if (context != null) {
      context.cancel(null);
    }
  }

  void cancelAll() {
    open.values().forEach(context -> context.cancel(null));
  }
}
