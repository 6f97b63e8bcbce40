package io.heliograph.bench.firm;

import io.heliograph.demo.fleet.FaultKind;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.otlp.ExceptionSignal;
import io.heliograph.demo.fleet.otlp.FleetExporter;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Sends all telemetry of a firm. One thread sends at a time, and others may set the flags. */
final class FirmLoad implements AutoCloseable {
  /** Each series gets a point every four minutes, which is within PromQL's lookback. */
  static final int TURNS = 48;

  /** The series of the rule that opens the stored incidents. */
  enum Batches {
    ABSENT,
    FAILING,
    RECOVERED
  }

  volatile Batches batches = Batches.ABSENT;
  volatile Instant outageStart = Instant.MAX;
  volatile boolean isProbeSet;

  /** The service that fails; empty before the outage. */
  volatile String cause = "";

  private final FleetSimulation simulation;
  private final FirmSize size;
  private final FleetExporter exporter;
  private final FirmMetrics metrics;
  private final FirmEvents events;
  private int intervals;

  FirmLoad(FleetSimulation simulation, FirmSize size, URI otlpHttp, String token) {
    this.simulation = simulation;
    this.size = size;
    this.exporter =
        new FleetExporter(
            simulation, ExceptionSignal.LOG_RECORDS, List.of(otlpHttp), Optional.of(token));
    this.metrics = new FirmMetrics(simulation, size);
    this.events = new FirmEvents(simulation, size);
  }

  /** The end of the last interval. */
  Instant time() {
    return Instant.EPOCH.plusNanos(simulation.nowUnixNanos());
  }

  /** Waits for the end of the next interval, and sends it. */
  void sendWhenDue() throws IOException, InterruptedException {
    Thread.sleep(exporter.untilNext());
    send(true);
  }

  /** Sends the next interval, with one of {@link #TURNS} parts of the series and streams. */
  void send(boolean withSeries) throws IOException, InterruptedException {
    if (cause.isEmpty() && !time().isBefore(outageStart)) {
      cause = simulation.begin(FaultKind.CORE).getFirst().cause();
    }
    Turn turn = new Turn(intervals++ % TURNS, TURNS);
    exporter.exportNow(1);
    exporter.export("traces", events.spans());
    exporter.export("logs", events.logs(turn));
    if (withSeries) {
      exporter.export("metrics", metrics.series(turn));
    }
    sendFlags("app.connection.down", size.count(Dimension.ALERTS), !cause.isEmpty());
    sendFlags("app.probe", 1, isProbeSet);
    if (batches != Batches.ABSENT) {
      sendFlags("app.batch.failed", size.count(Dimension.INCIDENTS), batches == Batches.FAILING);
    }
  }

  private void sendFlags(String name, int count, boolean isSet)
      throws IOException, InterruptedException {
    exporter.export("metrics", metrics.flags(name, count, isSet));
  }

  long spanCount() {
    return exporter.spanCount() + events.spanCount();
  }

  long recordCount() {
    return exporter.recordCount() + events.recordCount();
  }

  /** The points of {@code app.connection.down}. */
  long flagCount() {
    return (long) intervals * size.count(Dimension.ALERTS);
  }

  @Override
  public void close() {
    exporter.close();
  }
}
