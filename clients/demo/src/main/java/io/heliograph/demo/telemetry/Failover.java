package io.heliograph.demo.telemetry;

import io.opentelemetry.sdk.common.CompletableResultCode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * One signal's exporters for several endpoints. The current exporter is used until an export fails;
 * that batch and later batches then go to the next exporter. Thread-safe.
 */
final class Failover<E> {
  private final List<E> exporters;
  private final AtomicInteger current = new AtomicInteger();

  Failover(List<String> endpoints, Function<String, E> exporterTo) {
    this.exporters = endpoints.stream().map(exporterTo).toList();
  }

  E current() {
    return exporters.get(current.get());
  }

  /** Tries each exporter at most once. If all fail, the result has the last exporter's error. */
  CompletableResultCode export(Function<E, CompletableResultCode> export) {
    CompletableResultCode outcome = new CompletableResultCode();
    attempt(export, current.get(), exporters.size(), outcome);
    return outcome;
  }

  private void attempt(
      Function<E, CompletableResultCode> export,
      int index,
      int attemptsLeft,
      CompletableResultCode outcome) {
    CompletableResultCode result = export.apply(exporters.get(index));
    result.whenComplete(() -> {
      if (result.isSuccess()) {
        current.set(index);
        outcome.succeed();
      } else if (attemptsLeft > 1) {
        attempt(export, (index + 1) % exporters.size(), attemptsLeft - 1, outcome);
      } else {
        outcome.failExceptionally(result.getFailureThrowable());
      }
    });
  }

  CompletableResultCode toAll(Function<E, CompletableResultCode> action) {
    return CompletableResultCode.ofAll(exporters.stream().map(action).toList());
  }
}
