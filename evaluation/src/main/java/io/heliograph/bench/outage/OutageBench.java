package io.heliograph.bench.outage;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.bench.pages.LiveFleet;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import io.heliograph.demo.fleet.Fleet;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.otlp.ExceptionSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Backfills a server with a fleet's healthy time, and then runs outages. Confined to one thread,
 * and used once.
 *
 * <p>A server does not analyse the causes of past incidents, so backfilled outages would have none.
 * They are therefore sent as live data, to a server whose clock skips ahead.
 */
public final class OutageBench {
  /** Shorter than the hour after which {@link LiveFleet#backfill} injects faults of its own. */
  private static final Duration HEALTHY = Duration.ofMinutes(45);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int INCIDENTS_MAX = 1_000;

  private final Path directory;
  private final Path clockFile;
  private final SkippingServer clock;
  private final FleetSimulation simulation;
  private final int speed;

  /**
   * @param directory an empty directory for the server
   * @param speed the most simulated seconds per real second
   */
  public OutageBench(Fleet fleet, Path directory, int speed) throws IOException {
    if (speed < 1) {
      throw new IllegalArgumentException("--speed: " + speed + " (expected: at least 1)");
    }
    this.directory = directory;
    this.clockFile = directory.resolve("clock-offset");
    this.clock = new SkippingServer(clockFile);
    this.simulation = FleetSimulation.startingAt(fleet, Instant.now().minus(HEALTHY));
    this.speed = speed;
  }

  /** The simulation that the outages must act on. */
  public FleetSimulation simulation() {
    return simulation;
  }

  public OutageScores run(ServerCommandLine command, List<Outage> outages)
      throws IOException, InterruptedException {
    TimeRange range = TimeRange.newBuilder().setStartUnixNano(simulation.nowUnixNanos()).build();
    try (ServerUnderTest server = start(command)) {
      String token = Files.readString(directory.resolve("data/admin.token")).strip();
      List<Trial> trials = new ArrayList<>();
      try (LiveFleet live = new LiveFleet(server, token, simulation, ExceptionSignal.SPAN_EVENTS)) {
        System.err.println("sending " + HEALTHY.toMinutes() + " healthy minutes");
        var _ = live.backfill();
        for (Outage outage : outages) {
          trials.add(inject(outage, live));
        }
      }
      return new OutageScores(trials, incidents(server, token, range));
    }
  }

  private ServerUnderTest start(ServerCommandLine command)
      throws IOException, InterruptedException {
    return ServerUnderTest.start(
        new ServerCommandLine(command.hosting(SkippingServer.class, List.of(clockFile.toString()))),
        directory,
        Stream.concat(Stream.of("--set=auth.enabled=true"), ServerUnderTest.LONG_TIMEOUTS.stream())
            .toList());
  }

  private Trial inject(Outage outage, LiveFleet live) throws IOException, InterruptedException {
    System.err.println("outage: " + outage.label());
    Trial trial =
        new Trial(outage.label(), outage.begin().get(), simulation.nowUnixNanos(), List.of());
    send(live, Trial.LENGTH);
    outage.end().run();
    send(live, Trial.PAUSE);
    return trial;
  }

  /** Slows down to real time while the server lags. Any slower, and the data would be late. */
  private void send(LiveFleet live, Duration length) throws IOException, InterruptedException {
    for (long left = length.dividedBy(FleetSimulation.INTERVAL); left > 0; left--) {
      Instant due =
          Instant.EPOCH.plusNanos(simulation.nowUnixNanos()).plus(FleetSimulation.INTERVAL);
      Thread.sleep(Duration.between(clock.instant(), due).dividedBy(speed));
      while (clock.instant().isBefore(due) && live.isLagging()) {
        Thread.sleep(POLL_INTERVAL);
      }
      clock.skipTo(due);
      live.sendAhead();
    }
  }

  private static List<Incident> incidents(ServerUnderTest server, String token, TimeRange range) {
    try (HeliographClient client = server.client()) {
      return client
          .withAuthorization("Bearer " + token)
          .detectionService()
          .listIncidents(
              ListIncidentsRequest.newBuilder().setRange(range).setLimit(INCIDENTS_MAX).build())
          .getIncidentsList();
    }
  }
}
