package io.heliograph.bench;

import io.heliograph.demo.fleet.FleetShape;
import io.heliograph.demo.fleet.otlp.ExceptionSignal;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that choose a simulated fleet. Filled by picocli. */
final class FleetOptions {
  @Option(
      names = "--fleet",
      required = true,
      arity = "0..1",
      fallbackValue = "600",
      paramLabel = "SERVICES",
      description = "measure a live fleet of 60 to 600 services (600) during a fault")
  private int services;

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "the length of the fleet's history (150; 10 with --quick)")
  private @Nullable Integer minutes;

  @Option(
      names = "--exception-events",
      description = "record the fleet's exceptions as span events instead of log records")
  private boolean usesEvents;

  FleetShape shape(BenchOptions options) {
    return FleetShape.of(options.seed(), services);
  }

  Duration history(BenchOptions options) {
    if (minutes != null && minutes < 1) {
      throw new IllegalArgumentException("--minutes: " + minutes + " (expected: at least 1)");
    }
    return Duration.ofMinutes(Objects.requireNonNullElse(minutes, options.isQuick() ? 10 : 150));
  }

  ExceptionSignal exceptions() {
    return usesEvents ? ExceptionSignal.SPAN_EVENTS : ExceptionSignal.LOG_RECORDS;
  }

  boolean isFullSize() {
    return services == FleetShape.SERVICES_MAX && minutes == null;
  }
}
