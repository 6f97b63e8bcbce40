package io.heliograph.server.simulation;

import static io.heliograph.ingestlog.Signal.LOGS;
import static io.heliograph.ingestlog.Signal.METRICS;
import static io.heliograph.ingestlog.Signal.TRACES;
import static io.heliograph.server.simulation.Batch.Category.AUDIT;
import static io.heliograph.server.simulation.Batch.Category.DEBUG;
import static io.heliograph.server.simulation.Simulation.SINGLE_SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.server.simulation.AlertOperations.AlertOnNewErrors;
import io.heliograph.server.simulation.AlertOperations.OpenIncident;
import io.heliograph.server.simulation.DataOperations.CorrectPoint;
import io.heliograph.server.simulation.DataOperations.Export;
import io.heliograph.server.simulation.DataOperations.Import;
import io.heliograph.server.simulation.DataOperations.Send;
import io.heliograph.server.simulation.DataOperations.SwitchTenant;
import io.heliograph.server.simulation.RemovalOperations.CreateToken;
import io.heliograph.server.simulation.RemovalOperations.Delete;
import io.heliograph.server.simulation.RemovalOperations.RevokeToken;
import io.heliograph.server.simulation.RetentionOperations.ExpectRemoved;
import io.heliograph.server.simulation.RetentionOperations.LimitSize;
import io.heliograph.server.simulation.RetentionOperations.PassTime;
import io.heliograph.server.simulation.RetentionOperations.SaveRule;
import io.heliograph.server.simulation.RetentionOperations.SetRetention;
import io.heliograph.server.simulation.ServerOperations.Disaster;
import io.heliograph.server.simulation.ServerOperations.Kill;
import io.heliograph.server.simulation.ServerOperations.StartCopy;
import io.heliograph.server.simulation.TeamOperations.AddMember;
import io.heliograph.server.simulation.TeamOperations.RemoveMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shortest sequences of the faults that the simulation has found. */
class RegressionIT {

  @Tag("smoke")
  @Test
  void rule_keeps_its_data_when_the_retention_is_lowered() {
    SINGLE_SERVER.run(
        new Send(1, AUDIT, "0s"),
        new PassTime("4d"),
        new SaveRule(LOGS, AUDIT, "30d"),
        new SetRetention("3d"));
  }

  @Test
  void deletion_reaches_the_summaries_of_thinned_data() {
    SINGLE_SERVER.run(
        new Send(1, DEBUG, "0s"),
        new SaveRule(TRACES, DEBUG, "1d"),
        new SaveRule(LOGS, DEBUG, "1d"),
        new PassTime("2d"),
        new Delete(1));
  }

  @Tag("smoke")
  @Test
  void revocation_survives_a_disaster() {
    SINGLE_SERVER.run(new CreateToken(1), new PassTime("7h"), new RevokeToken(1), new Disaster());
  }

  @Test
  void removed_members_of_teams_stay_removed() {
    SINGLE_SERVER.run(
        new AddMember(1),
        new AddMember(2),
        new AddMember(3),
        new PassTime("7h"),
        new RemoveMember(1, true),
        new Kill(),
        new RemoveMember(2, false),
        new Disaster());
  }

  @Test
  void deletion_survives_a_disaster() {
    SINGLE_SERVER.run(new Send(1, AUDIT, "0s"), new PassTime("7h"), new Delete(1), new Disaster());
  }

  @Test
  void loss_is_still_reported_when_all_older_data_has_expired() {
    SINGLE_SERVER.run(
        new Send(1, AUDIT, "0s"),
        new PassTime("29d"),
        new Send(2, AUDIT, "0s"),
        new Disaster(),
        new PassTime("2d"));
  }

  @Tag("smoke")
  @Test
  void restored_copy_does_not_take_over_the_archive() {
    SINGLE_SERVER.run(new StartCopy(false));
  }

  @Test
  void import_fills_the_gap_of_a_recovery() {
    SINGLE_SERVER.run(
        new Send(1, AUDIT, "0s"), new Export(1, METRICS), new Disaster(), new Import());
  }

  @Tag("smoke")
  @Test
  void point_can_be_corrected_back_to_its_first_value() {
    SINGLE_SERVER.run(new Send(1, AUDIT, "0s"), new CorrectPoint(1, 99), new CorrectPoint(1, 10));
  }

  @Test
  void deletion_reaches_alerts_incidents_and_the_error_patterns_of_span_metrics() {
    SINGLE_SERVER.run(
        new AlertOnNewErrors(),
        new Send(1, AUDIT, "0s"),
        new PassTime("1m"),
        new Send(2, AUDIT, "0s"),
        new OpenIncident(2),
        new PassTime("1m"),
        new Send(3, AUDIT, "0s"),
        new Delete(3),
        new Delete(2),
        new PassTime("1m"));
  }

  @Test
  void size_limit_takes_kept_data_last_and_after_an_alert() {
    SINGLE_SERVER.run(
        new SaveRule(LOGS, AUDIT, "90d"),
        new Send(1, AUDIT, "0s"),
        new PassTime("2d"),
        new SwitchTenant(),
        new Send(2, AUDIT, "0s"),
        new PassTime("2d"),
        new LimitSize(LOGS, "100B"),
        new ExpectRemoved(2, LOGS),
        new PassTime("10m"),
        world -> assertThat(world.model.stored(1, LOGS)).isPresent(),
        world ->
            Waits.until("the alert", () -> world.alerts().contains("HeliographKeptDataAtRisk")),
        new PassTime("7h"),
        new ExpectRemoved(1, LOGS));
  }

  @Test
  void data_that_the_original_receives_after_the_restore_is_reported_as_lost() throws Exception {
    try (World world = new World(Optional.empty());
        Deployment copy = world.servers.copy()) {
      world.start();
      copy.restore(Optional.empty());
      new PassTime("7h").apply(world);
      Instant sent = world.now();
      new Send(1, AUDIT, "0s").apply(world);
      world.servers.stop();

      copy.set("object-store.take-over", "true");
      copy.start();
      copy.kill();
      copy.start();
      Checks.requireReport("batch 1", sent, world.read(copy.client(), LOGS).warnings());
    }
  }

  @Test
  void size_limit_alerts_before_it_thins_the_shorter_of_two_long_rules() {
    SINGLE_SERVER.run(
        new LimitSize(LOGS, "8KiB"),
        new SaveRule(LOGS, AUDIT, "60d"),
        new SaveRule(LOGS, DEBUG, "90d"),
        new Send(1, AUDIT, "0s"),
        new PassTime("2d"),
        new Send(2, AUDIT, "0s"),
        new PassTime("2d"),
        world -> {
          Waits.until(
              "the alert",
              () -> {
                world.runRounds(1);
                return world.alerts().contains("HeliographKeptDataAtRisk");
              });
          assertThat(world.read(world.client(), LOGS).values().keySet()).contains(1, 2);
        });
  }

  @Test
  void expiry_pauses_with_an_alert_while_the_rules_are_not_read() {
    String alert = "HeliographExpiryPaused";
    SINGLE_SERVER.run(
        new Send(1, AUDIT, "0s"),
        world -> {
          assertThat(world.alerts()).doesNotContain(alert);
          // Without rounds, no task reads the rules.
          world.clock.skip(Duration.ofDays(35));
          new Send(2, AUDIT, "0s").apply(world);
          Waits.until(alert, () -> world.alerts().contains(alert));
          assertThat(world.read(world.client(), LOGS).values().keySet()).contains(1);
        },
        new ExpectRemoved(1, LOGS),
        world -> Waits.until("the end of " + alert, () -> !world.alerts().contains(alert)));
  }
}
