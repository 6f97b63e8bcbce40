package io.heliograph.demo;

import io.heliograph.demo.fleet.Fault;
import io.heliograph.demo.fleet.FaultCycle;
import io.heliograph.demo.fleet.FaultKind;
import io.heliograph.demo.fleet.Fleet;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.otlp.ExceptionSignal;
import io.heliograph.demo.fleet.otlp.FleetExporter;
import io.heliograph.demo.trading.Scenarios;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Runs the large fleet. While the fault scenario is on, its faults rotate, and each is announced.
 */
final class FleetLoad implements Workload {
  private static final int BURST_LOAD = 10;

  private final Fleet fleet;
  private final List<URI> endpoints;
  private final double load;
  private final Scenarios scenarios;
  private final PrintWriter out;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private FleetSimulation simulation;

  FleetLoad(
      Fleet fleet,
      List<URI> endpoints,
      double tracesPerSecond,
      Scenarios scenarios,
      PrintWriter out) {
    this.fleet = fleet;
    this.endpoints = List.copyOf(endpoints);
    this.load = tracesPerSecond / fleet.tracesPerSecond();
    this.scenarios = scenarios;
    this.out = out;
    this.simulation = FleetSimulation.startingAt(fleet, Instant.now());
  }

  @Override
  public long sendHistory(Duration length) throws ExportFailedException, InterruptedException {
    simulation = FleetSimulation.startingAt(fleet, Instant.now().minus(length));
    try (FleetExporter exporter = connect()) {
      while (stopped.getCount() > 0 && exporter.untilNext().isNegative()) {
        exporter.exportNext(load);
      }
      return exporter.spanCount();
    } catch (IOException e) {
      throw new ExportFailedException(e);
    }
  }

  @Override
  public void run(Duration duration) throws ExportFailedException, InterruptedException {
    long endUnixNanos = simulation.nowUnixNanos() + duration.toNanos();
    // The failure of a core service is the most visible fault, so it comes first.
    FaultCycle cycle = new FaultCycle(simulation, List.of(FaultKind.values()).reversed());
    try (FleetExporter exporter = connect()) {
      while (simulation.nowUnixNanos() < endUnixNanos
          && !stopped.await(exporter.untilNext().toNanos(), TimeUnit.NANOSECONDS)) {
        updateFaults(cycle);
        exporter.exportNext(scenarios.burst().isOn() ? BURST_LOAD * load : load);
      }
    } catch (IOException e) {
      throw new ExportFailedException(e);
    }
  }

  @Override
  public void stop() {
    stopped.countDown();
  }

  private FleetExporter connect() {
    return new FleetExporter(simulation, ExceptionSignal.SPAN_EVENTS, endpoints, Optional.empty());
  }

  private void updateFaults(FaultCycle cycle) {
    List<Fault> before = simulation.faults();
    cycle.update(scenarios.fault().isOn());
    if (!before.equals(simulation.faults())) {
      before.forEach(fault -> announce(fault, "ended"));
      simulation.faults().forEach(fault -> announce(fault, "started"));
    }
  }

  private void announce(Fault fault, String event) {
    out.println(
        "demo: the %s fault has %s in %s".formatted(fault.kind().label(), event, fault.cause()));
    out.flush();
  }
}
