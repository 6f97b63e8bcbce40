package io.heliograph.server.simulation;

import io.heliograph.ingestlog.Signal;
import io.heliograph.server.ProbeAlerts;
import io.heliograph.server.simulation.ServerOperations.StopReplica;
import java.io.IOException;
import java.time.Duration;

/**
 * Lets a signal's store fall behind on all servers, as in a spike. An alert on a metric then fires,
 * and must be notified before the store continues.
 *
 * @param signal traces or logs
 * @param failsOver whether the older of two front servers stops meanwhile
 */
record StoreLags(Signal signal, boolean failsOver) implements Operation {

  /** More than cluster.max-lag. */
  private static final Duration LAG = Duration.ofSeconds(45);

  @Override
  public void apply(World world) throws Exception {
    int number = ++world.alertsTriggered;
    OnCall documents = new OnCall(world, "probe-" + number);
    documents.putReceiver();
    documents.put(
        "alert-rule",
        """
        {"title": "Probe", "expression": "%s", "intervalNanos": "1000000000"}\
        """
            .formatted(ProbeAlerts.EXPRESSION));
    world.servers.hold(signal);
    try {
      world.clock.skip(LAG);
      world.clock.runHeartbeats();
      if (failsOver) {
        new StopReplica().apply(world);
      }
      if (world.servers.isCluster()) {
        world.servers.clients().forEach(StoreLags::awaitServingWhileLagging);
      }
      documents.client().send(ProbeAlerts.trigger(number, world.now()));
      Waits.until(
          Invariant.ALERT_NOTIFIED, "a notification", () -> world.probes.isNotified(number));
    } finally {
      world.servers.release();
    }
    documents.close();
    world.runRounds(1);
  }

  private static void awaitServingWhileLagging(Client front) {
    Waits.until(
        "a lagging server that serves queries",
        () -> {
          try {
            return front.get("/readyz/queries").body().startsWith("ready\nlagging: ");
          } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("cannot probe port " + front.port(), e);
          }
        });
  }
}
