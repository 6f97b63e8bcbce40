package io.heliograph.demo.telemetry;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.logs.LogRecordProcessor;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Counts spans by operation in ten-second steps, as the server does for anomaly detection, and
 * emits each step when the next begins. Confined to the simulation's threads.
 */
public final class CountedSpans implements TelemetryDestination {
  private static final Set<SpanKind> ENTRIES = Set.of(SpanKind.SERVER, SpanKind.CONSUMER);

  /** The only service without callers. */
  private static final String SETTLEMENT = "settlement";

  private final Consumer<Step> steps;
  private final Map<String, String> callers = new HashMap<>();
  private final Map<String, Set<String>> versions = new HashMap<>();
  private final Map<Operation, Step.Counts> counts = new TreeMap<>();
  private final Set<Step.Call> calls = new HashSet<>();
  private final List<Step.Deploy> deploys = new ArrayList<>();
  private long unixSeconds;
  private long weight = 1;

  public CountedSpans(Consumer<Step> steps) {
    this.steps = steps;
  }

  /** Sets the weight of all later spans. */
  public void weigh(long spans) {
    weight = spans;
  }

  private void add(SpanData span) {
    long step = TimeUnit.NANOSECONDS.toSeconds(span.getEndEpochNanos());
    step -= step % Step.SECONDS;
    if (step > unixSeconds) {
      if (!counts.isEmpty()) {
        steps.accept(
            new Step(unixSeconds, List.copyOf(counts.values()), List.copyOf(calls), deploys));
      }
      unixSeconds = step;
      counts.clear();
      calls.clear();
      deploys.clear();
      callers.clear();
    }
    count(span, String.valueOf(span.getResource().getAttribute(Semconv.SERVICE_NAME)));
  }

  private void count(SpanData span, String service) {
    String version = String.valueOf(span.getResource().getAttribute(Semconv.SERVICE_VERSION));
    Set<String> known = versions.computeIfAbsent(service, name -> new HashSet<>());
    if (known.add(version) && known.size() > 1) {
      deploys.add(new Step.Deploy(service, version));
    }
    if (ENTRIES.contains(span.getKind()) || service.equals(SETTLEMENT)) {
      double millis = (span.getEndEpochNanos() - span.getStartEpochNanos()) / 1e6;
      boolean isError = span.getStatus().getStatusCode() == StatusCode.ERROR;
      Operation operation =
          new Operation(service, span.getName(), "SPAN_KIND_" + span.getKind().name());
      counts.merge(
          operation,
          new Step.Counts(
              operation, weight, isError ? weight : 0, weight * Math.log(Math.max(1e-6, millis))),
          CountedSpans::sum);
    }
    // The other end of a call ends first.
    if (ENTRIES.contains(span.getKind())) {
      callers.put(span.getParentSpanId(), service);
    }
    String callee = callers.remove(span.getSpanId());
    if (callee != null && !callee.equals(service)) {
      calls.add(new Step.Call(service, callee));
    }
  }

  private static Step.Counts sum(Step.Counts a, Step.Counts b) {
    return new Step.Counts(
        a.operation(),
        a.spans() + b.spans(),
        a.errors() + b.errors(),
        a.sumLogMillis() + b.sumLogMillis());
  }

  @Override
  public SpanProcessor spans() {
    return new SpanProcessor() {
      @Override
      public void onStart(Context parentContext, ReadWriteSpan span) {}

      @Override
      public boolean isStartRequired() {
        return false;
      }

      @Override
      public void onEnd(ReadableSpan span) {
        add(span.toSpanData());
      }

      @Override
      public boolean isEndRequired() {
        return true;
      }
    };
  }

  @Override
  public LogRecordProcessor logRecords() {
    return (context, logRecord) -> {};
  }

  @Override
  public Optional<MetricReader> metrics() {
    return Optional.empty();
  }
}
