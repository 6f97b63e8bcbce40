package io.heliograph.query.admin;

import io.grpc.Status;
import io.heliograph.base.file.StorageException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/** Waits for a deletion of {@link RowDeletions}, which continues if its client disconnects. */
final class PendingDeletion {

  /** Bounds how long it takes to notice that the client has disconnected. */
  private static final long POLL_MILLIS = 1_000;

  private PendingDeletion() {}

  static <T> T await(CompletableFuture<T> deleted, BooleanSupplier isCancelled)
      throws InterruptedException {
    while (!isCancelled.getAsBoolean()) {
      try {
        return deleted.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        // Check again whether the client has disconnected.
      } catch (CancellationException e) {
        throw stopped();
      } catch (ExecutionException e) {
        throw switch (e.getCause()) {
          case StorageException failure -> failure;
          case IllegalArgumentException malformed -> malformed;
          case null, default -> stopped();
        };
      }
    }
    throw Status.CANCELLED.asRuntimeException();
  }

  private static RuntimeException stopped() {
    return Status.UNAVAILABLE
        .withDescription("deletion did not complete because a store stopped; check the server log")
        .asRuntimeException();
  }
}
