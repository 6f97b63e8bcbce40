package io.heliograph.demo.telemetry;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects when all exports keep failing.
 *
 * <p>Thread-safe.
 */
public final class ExportWatch {
  private final LongSupplier nanoTime;
  private final Object lock = new Object();
  private @Nullable Rejection rejection; // guarded by lock

  /** All exports since {@code sinceNanoTime} have failed, most recently with {@code reason}. */
  private record Rejection(long sinceNanoTime, String reason) {}

  public ExportWatch(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records the outcome of an export when it completes. */
  CompletableResultCode observe(CompletableResultCode export) {
    return export.whenComplete(() -> {
      if (export.isSuccess()) {
        accepted();
      } else {
        rejected(export.getFailureThrowable());
      }
    });
  }

  private void accepted() {
    synchronized (lock) {
      rejection = null;
    }
  }

  private void rejected(@Nullable Throwable cause) {
    synchronized (lock) {
      long since = rejection == null ? nanoTime.getAsLong() : rejection.sinceNanoTime();
      rejection = new Rejection(since, reason(cause));
    }
  }

  private static String reason(@Nullable Throwable failure) {
    if (failure == null) {
      return "the request failed";
    }
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException) {
        return "connection refused";
      }
    }
    return failure.toString();
  }

  /** Returns the latest error if all exports have failed for at least {@code timeout}. */
  public Optional<String> rejectedFor(Duration timeout) {
    synchronized (lock) {
      Rejection current = rejection;
      if (current == null || nanoTime.getAsLong() - current.sinceNanoTime() < timeout.toNanos()) {
        return Optional.empty();
      }
      return Optional.of(current.reason());
    }
  }
}
