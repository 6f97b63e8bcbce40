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

  /** Stores an incident about a batch's error, as anomaly detection would after days of traffic. */
  record OpenIncident(int batch) implements Operation {
    @Override
    public void apply(World world) {
      world
          .model
          .stored(batch, Signal.LOGS)
          .ifPresent(item -> {
            long now = UnixNanos.of(world.now());
            String json =
                """
                {"incident": {"id": "%1$d", "startUnixNano": "%1$d", "openedUnixNano": "%1$d", \
                "summary": "error pattern \\'%2$s\\' is new", "findings": [{"service": "zebra-shop", \
                "signal": "DETECTED_SIGNAL_ERROR_PATTERN", "subject": "%2$s"}]}}\
                """
                    .formatted(now, item.batch.message().replace("42", "*"));
            var _ =
                world
                    .client(item.tenant())
                    .call(
                        "DocumentService/PutDocument",
                        "key {kind: 'incident' name: '%d'} json: '%s'",
                        now,
                        json);
          });
    }
  }
}
