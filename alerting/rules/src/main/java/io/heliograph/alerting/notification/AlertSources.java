package io.heliograph.alerting.notification;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The latest state of a tenant's or team's alert sources on this server. Guarded by its own
 * monitor, which also guards the dispatcher and the subscriptions that read it.
 */
final class AlertSources {

  private final Map<String, AlertSource> byKey = new LinkedHashMap<>();
  private long now;

  /** Replaces a source. Its time advances the clock, unless its evaluation lags. */
  void put(AlertSource source) {
    byKey.put(source.key(), source);
    now = Math.max(now, source.unixMillis());
  }

  Optional<AlertSource> find(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  void remove(String key) {
    byKey.remove(key);
  }

  Collection<AlertSource> all() {
    return byKey.values();
  }

  /** Sets the clock, also backwards. */
  void tick(long unixMillis) {
    now = unixMillis;
  }

  /** The time for all decisions about these sources, in unix milliseconds. */
  long now() {
    return now;
  }
}
