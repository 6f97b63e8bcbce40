package io.heliograph.alertingruntime.detection.incident;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the checks of lasting states that could not run. Thread-safe. */
public final class SkippedChecks {

  private static final Logger log = LoggerFactory.getLogger(SkippedChecks.class);

  private final Map<String, Long> skipped = new ConcurrentHashMap<>();

  /** The tenants whose last check was skipped. */
  private final Set<String> paused = ConcurrentHashMap.newKeySet();

  /** Registers the metric of skipped checks. */
  public void register(Meter meter) {
    meter
        .counterBuilder("heliograph.detection.state_checks.skipped")
        .setDescription("Checks of lasting states that were skipped because spans were unreadable")
        .setUnit("{check}")
        .buildWithCallback(measurement ->
            counts()
                .forEach((tenant, count) ->
                    measurement.record(
                        count, Attributes.of(AttributeKey.stringKey("tenant"), tenant))));
  }

  /** By tenant, since this server started. */
  public Map<String, Long> counts() {
    return Map.copyOf(skipped);
  }

  /** Counts a check that cannot run, and logs the first of a series. */
  public void skip(String tenant, String reason) {
    skipped.merge(tenant, 1L, Long::sum);
    if (paused.add(tenant)) {
      log.warn("incidents of lasting states are paused for tenant {}: {}", tenant, reason);
    }
  }

  /** Ends a series of skipped checks. */
  void resume(String tenant) {
    if (paused.remove(tenant)) {
      log.info("incidents of lasting states have resumed for tenant {}", tenant);
    }
  }
}
