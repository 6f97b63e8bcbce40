package io.heliograph.server.simulation;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.Signal;

/** The operations that copy the text of telemetry into documents. */
final class AlertOperations {

  private AlertOperations() {}

  /** From now on, the leader stores an alert with the message of each new error. */
  record AlertOnNewErrors() implements Operation {
    @Override
    public void apply(World world) {
      var _ =
          world
              .client(world.tenant)
              .call("ErrorService/UpdateErrorNotifications", "notifications {on_new: true}");
    }
  }

  /**
   * Stores an incident about a batch's error, as anomaly detection would after days of traffic. A
   * second one with the same text has merged into it.
   */
  record OpenIncident(int batch) implements Operation {
    @Override
    public void apply(World world) {
      world
          .model
          .stored(batch, Signal.LOGS)
          .ifPresent(item -> {
            long now = UnixNanos.of(world.now());
            put(
                world,
                item.tenant(),
                now,
                item.batch.message(),
                "\"mergedIds\": [\"%d\"]".formatted(now + 1));
            put(
                world,
                item.tenant(),
                now + 1,
                item.batch.message(),
                "\"mergedInto\": \"%1$d\", \"closedUnixNano\": \"%1$d\"".formatted(now));
          });
    }

    private static void put(World world, String tenant, long id, String message, String fields) {
      String json =
          """
          {"incident": {"id": "%1$d", "startUnixNano": "%1$d", "openedUnixNano": "%1$d", %3$s, \
          "summary": "error pattern \\'%2$s\\' is new", "findings": [{"service": "zebra-shop", \
          "signal": "DETECTED_SIGNAL_ERROR_PATTERN", "subject": "%2$s"}]}}\
          """
              .formatted(id, message.replace("42", "*"), fields);
      var _ =
          world
              .client(tenant)
              .call(
                  "DocumentService/PutDocument",
                  "key {kind: 'incident' name: '%d'} json: '%s'",
                  id,
                  json);
    }
  }
}
