package io.heliograph.client;

import io.grpc.Context;
import java.util.Iterator;
import java.util.function.Supplier;

/**
 * A streamed response whose messages are fetched on demand. A response that is not read to the end
 * must be closed, which cancels the call and stops the query on the server.
 *
 * <p>Only one thread may read. Any thread may close; a blocked reader then fails with CANCELLED.
 */
public final class Parts<T> implements Iterator<T>, AutoCloseable {

  private final Context.CancellableContext context = Context.current().withCancellation();
  private final Iterator<T> parts;

  /**
   * @param call supplies the messages; closing this object cancels all its gRPC calls, including
   *     those made later during iteration
   */
  Parts(Supplier<Iterator<T>> call) {
    this.parts = inContext(call);
  }

  private <V> V inContext(Supplier<V> work) {
    Context previous = context.attach();
    try {
      return work.get();
    } finally {
      context.detach(previous);
    }
  }

  @Override
  public boolean hasNext() {
    return inContext(parts::hasNext);
  }

  @Override
  public T next() {
    return inContext(parts::next);
  }

  @Override
  public void close() {
    var _ = context.cancel(null);
  }
}
