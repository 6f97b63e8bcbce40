package io.heliograph.server.spanmetrics;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.metricstore.span.StoredSpans;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.catalogue.OperationSeriesRequest;
import io.heliograph.tracestore.catalogue.SpanChoice;
import io.heliograph.tracestore.red.DurationBuckets;
import io.heliograph.tracestore.red.DurationHistogram;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Computes span metrics from stored spans. The stored aggregates have durations accurate to 4.4%,
 * and do not record which durations belong to failed spans, so errors are spread evenly. A span is
 * counted at its start time. Confined to one thread.
 */
final class StepsOfSpans {

  private static final long MEMORY_BYTES = 64L << 20;

  private final TraceStore traces;
  private final MemoryBudget memory = ProcessBudget.MEMORY.part(MEMORY_BYTES);

  StepsOfSpans(TraceStore traces) {
    this.traces = traces;
  }

  /** An OTLP metrics request with a tenant's steps in a range; empty if there are no spans. */
  byte[] metrics(String tenant, TimeRange range) {
    Map<Long, StoredSpans> steps = new TreeMap<>();
    Steps grid = new Steps(range, SpanSteps.STEP_NANOS);
    for (String environment : environments(tenant, range)) {
      for (OperationSeries operation : read(tenant, environment, grid)) {
        for (OperationSeries.Step step : operation.steps()) {
          StoredSpans.Operation target =
              steps
                  .computeIfAbsent(step.startUnixNanos(), StoredSpans::new)
                  .operation(
                      environment,
                      traces.serviceNames(tenant).idOf(operation.service()),
                      operation.name(),
                      operation.kind());
          add(step.red(), target);
        }
      }
    }
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    steps.values().forEach(step -> request.writeBytes(step.metrics()));
    return request.toByteArray();
  }

  /** The range's environments, and the empty string for spans without one. */
  private List<String> environments(String tenant, TimeRange range) {
    try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
      List<String> named =
          traces
              .red(TenantScope.all(tenant), budget)
              .serviceOverview(Optional.empty(), new Steps(range, 0))
              .environments();
      return Stream.concat(Stream.of(""), named.stream()).toList();
    }
  }

  private List<OperationSeries> read(String tenant, String environment, Steps steps) {
    OperationSeriesRequest request =
        new OperationSeriesRequest(
            SpanChoice.of(Optional.of(environment), Optional.empty()),
            steps,
            OperationSeriesRequest.LIMIT_MAX);
    try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
      return traces.red(TenantScope.all(tenant), budget).operationSeries(request).entries();
    }
  }

  private static void add(Red red, StoredSpans.Operation target) {
    DurationHistogram durations = red.durations();
    long[] counts = durations.counts();
    long spans = 0;
    long failed = 0;
    for (int i = -1; i < counts.length; i++) {
      long count = i < 0 ? durations.zeroCount() : counts[i];
      long nanos = i < 0 ? 0 : DurationBuckets.nanos(durations.offset() + i);
      spans += count;
      long failedHere = Math.round((double) red.errorCount() * spans / red.spanCount()) - failed;
      failed += failedHere;
      target.add(true, failedHere, nanos);
      target.add(false, count - failedHere, nanos);
    }
  }
}
