package io.heliograph.server.simulation;

import static io.heliograph.server.simulation.Exports.TICKS_PER_MINUTE;
import static io.heliograph.server.simulation.Hazard.BATCHED_AGAIN;
import static io.heliograph.server.simulation.Hazard.LATE;
import static io.heliograph.server.simulation.Hazard.PROXIED;
import static io.heliograph.server.simulation.Hazard.RETRIED;
import static io.heliograph.server.simulation.Hazard.SAMPLED;
import static io.heliograph.server.simulation.Hazard.SAMPLED_AT_ROOT;
import static io.heliograph.server.simulation.Hazard.SPLIT;
import static java.util.stream.Collectors.joining;

import io.heliograph.server.simulation.ServerOperations.AddShard;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.heliograph.server.simulation.ServerOperations.Restart;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One request has one count, wherever it is shown. Tenants send random requests whose numbers are
 * known, each with other {@link Hazard}s, while the servers restart. A failure names the tenant,
 * and so the hazards that cause it.
 */
@Timeout(900)
class KnownTruthIT {

  private static final List<Set<Hazard>> TENANTS =
      List.of(
          EnumSet.of(SAMPLED, LATE),
          EnumSet.of(SPLIT, RETRIED, BATCHED_AGAIN),
          EnumSet.of(SPLIT, PROXIED),
          EnumSet.of(SPLIT, SAMPLED_AT_ROOT),
          EnumSet.allOf(Hazard.class));

  private record Tenant(String name, KnownTraffic truth, Exports exports, KnownAlerts alerts) {}

  private final Closeables open = new Closeables();
  private final List<Tenant> tenants = new ArrayList<>();
  private final SoftAssertions softly = new SoftAssertions();

  @AfterEach
  void close() {
    open.close();
  }

  @Test
  void figures_and_alerts_equal_the_truth_on_one_server() throws Exception {
    run(open.add(new World(Optional.empty())), TENANTS, Seeds.random("one server"));
  }

  @Test
  void figures_and_alerts_equal_the_truth_on_two_shards(@TempDir Path directory) throws Exception {
    Kafka kafka = open.add(Kafka.start(directory));
    run(
        open.add(new World(Optional.of(kafka))),
        List.of(TENANTS.getLast()),
        Seeds.random("two shards"));
  }

  private void run(World world, List<Set<Hazard>> ofTenants, SplittableRandom random)
      throws Exception {
    world.servers.set("auth.audit", "false");
    var _ = world.servers.setLanes(random.nextInt(1, 4));
    world.start();
    new AddShard().apply(world);
    Instant start = world.now().plus(Duration.ofMinutes(10)).truncatedTo(ChronoUnit.MINUTES);
    for (Set<Hazard> hazards : ofTenants) {
      addTenant(world, start, hazards, random.split());
    }
    world.runRounds(2);

    int killTick = random.nextInt(Exports.TICKS);
    int restartTick = random.nextInt(KnownTraffic.MINUTES * TICKS_PER_MINUTE);
    for (int tick = 0; tick < Exports.TICKS; tick++) {
      advance(world, start.plus(Exports.TICK.multipliedBy(tick)));
      for (Tenant tenant : tenants) {
        tenant.exports.arrivingIn(tick).forEach(world.client(tenant.name)::send);
      }
      if (tick % TICKS_PER_MINUTE == 0) {
        world.clock.runTasks();
        awaitEvaluations(world);
      }
      if (tick == killTick) {
        new Kill().apply(world);
      }
      if (tick == restartTick) {
        new Restart("0s").apply(world);
      }
    }

    tenants.forEach(tenant -> tenant.alerts.saveBurnRateAlerts());
    softly.check(() -> awaitAlerts(world));
    for (Tenant tenant : tenants) {
      new KnownFigures(world.client(tenant.name), tenant.truth, softly).check();
      tenant.alerts.check(tenant.exports, softly);
    }
    softly.assertAll();
  }

  private void addTenant(World world, Instant start, Set<Hazard> hazards, SplittableRandom random)
      throws IOException {
    String name =
        hazards.size() == Hazard.values().length
            ? "all"
            : hazards.stream().map(World::nameOf).collect(joining("-"));
    KnownTraffic truth = new KnownTraffic(start, hazards, random);
    KnownAlerts alerts = open.add(new KnownAlerts(world, name, truth));
    alerts.saveRules();
    tenants.add(new Tenant(name, truth, new Exports(truth, hazards, random), alerts));
  }

  private static void advance(World world, Instant time) {
    if (time.isAfter(world.now())) {
      world.clock.skip(world.now().until(time));
    }
    world.clock.runHeartbeats();
  }

  private void awaitEvaluations(World world) {
    Instant now = world.now();
    tenants.forEach(tenant -> tenant.alerts.awaitEvaluations(now));
  }

  private void awaitAlerts(World world) {
    Waits.until(
        Invariant.ALERT_NOTIFIED,
        "the last notifications",
        () -> {
          world.clock.runTasks();
          return tenants.stream().allMatch(tenant -> tenant.alerts.isSettled());
        });
  }
}
