package io.heliograph.client;

import io.grpc.Context;
import java.util.Iterator;
import java.util.function.Supplier;

/**
 * An answer that comes part by part; each is fetched when it is asked for. An answer that is not
 * read to its end must be closed, which cancels the call: the server then stops working on it.
 *
 * <p>One thread reads. Any thread may close; a reader that waits is then told CANCELLED.
 */
public final class Parts<T> implements Iterator<T>, AutoCloseable {

  private final Context.CancellableContext context = Context.current().withCancellation();
  private final Iterator<T> parts;

  /**
   * @param call gives the answers; its calls, made now or when it is read, end with this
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
