package io.heliograph.server.storage;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Closes resources in reverse order, each once. A failure to close one does not keep the others
 * open. Confined to one thread at a time.
 */
public final class Closeables implements AutoCloseable {

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  /** Returns the result of {@code opening}; if that throws, its resources are closed again. */
  public static <T> T opening(Function<Closeables, T> opening) {
    Closeables open = new Closeables();
    boolean succeeded = false;
    try {
      T opened = opening.apply(open);
      succeeded = true;
      return opened;
    } finally {
      if (!succeeded) {
        open.close();
      }
    }
  }

  /** Remembers {@code resource} and returns it. */
  public <T extends AutoCloseable> T add(T resource) {
    opened.push(resource);
    return resource;
  }

  @Override
  public void close() {
    RuntimeException failure = null;
    while (!opened.isEmpty()) {
      failure = close(opened.pop(), failure);
    }
    if (failure != null) {
      throw failure;
    }
  }

  private static @Nullable RuntimeException close(
      AutoCloseable resource, @Nullable RuntimeException earlier) {
    try {
      resource.close();
      return earlier;
    } catch (Throwable e) {
      // Even an Error must not leave the others open, or their threads would keep running.
      RuntimeException failure =
          earlier == null ? new IllegalStateException("failed to close some resources") : earlier;
      failure.addSuppressed(e);
      return failure;
    }
  }
}
