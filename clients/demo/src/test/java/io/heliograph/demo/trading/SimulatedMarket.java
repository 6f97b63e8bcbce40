package io.heliograph.demo.trading;

import io.heliograph.demo.platform.Platform;
import io.heliograph.demo.simulation.Pace;
import io.heliograph.demo.simulation.Simulation;
import io.heliograph.demo.telemetry.RecordedTelemetry;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs the trading system without a network or delays, and records its telemetry. */
final class SimulatedMarket {
  private static final long START_UNIX_NANOS = 1_790_000_000_000_000_000L;
  private static final double TRACES_PER_SECOND = 20;

  final Scenarios scenarios;
  final RecordedTelemetry telemetry = new RecordedTelemetry();
  private final TradingSystem system;

  SimulatedMarket(long seed, boolean isFaultOn) {
    scenarios = Scenarios.of(isFaultOn, false);
    Simulation simulation = new Simulation(START_UNIX_NANOS, Pace.immediate());
    Platform platform = new Platform(simulation, telemetry, seed, 1);
    system =
        TradingSystem.start(platform, scenarios, Demand.all(TRACES_PER_SECOND, START_UNIX_NANOS));
  }

  /** Trades for a time. */
  SimulatedMarket trade(Duration time) {
    system.advance(time);
    return this;
  }

  /** Stops new orders and waits for those in progress. */
  SimulatedMarket close() {
    system.stop();
    while (!system.isIdle()) {
      system.advance(Duration.ofMillis(100));
    }
    return this;
  }

  List<SpanData> spans() {
    return telemetry.finishedSpans();
  }

  Map<String, List<SpanData>> traces() {
    return spans().stream().collect(Collectors.groupingBy(SpanData::getTraceId));
  }

  List<LogRecordData> logRecords() {
    return telemetry.emittedLogRecords();
  }

  List<MetricData> metrics() {
    return telemetry.collectMetrics();
  }
}
