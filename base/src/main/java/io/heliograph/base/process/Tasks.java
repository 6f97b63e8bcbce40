package io.heliograph.base.process;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;

/**
 * Waits for tasks that use the caller's resources, such as its query budget. An interrupt does not
 * end the wait, because the caller would release them while they are in use.
 */
public final class Tasks {
  private Tasks() {}

  /** Returns a task's result, or throws its unchecked exception as if the caller had run it. */
  public static <T> T resultOf(Future<T> task) {
    try {
      return Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }

  /** Waits for a task, whether it succeeds or fails. */
  public static void awaitEnd(Future<?> task) {
    try {
      var _ = Uninterruptibles.getUninterruptibly(task);
    } catch (ExecutionException e) {
      // A caller that needs the result gets the failure from resultOf.
    }
  }
}
