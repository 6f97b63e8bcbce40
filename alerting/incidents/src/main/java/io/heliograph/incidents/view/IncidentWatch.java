package io.heliograph.incidents.view;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableSet;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.store.IncidentList;
import io.heliograph.incidents.store.Incidents;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Passes incidents to the notifier as their documents have them, whichever server wrote those. The
 * notifier's receipts decide what is news. Different tenants may be polled concurrently.
 */
public final class IncidentWatch {
  /** An older incident was found in a backlog. */
  private static final long ANNOUNCEMENT_AGE_MAX = Duration.ofMinutes(10).toNanos();

  /**
   * How long a receiver may still await the resolution of an incident that closed before startup.
   */
  private static final long RESOLUTION_AGE_MAX = Duration.ofDays(1).toNanos();

  private final Incidents incidents;
  private final BiConsumer<String, Incident> notifier;
  private final boolean isShared;
  private final InstantSource clock;

  /** The incidents that were passed on, by tenant and ID, as of the last poll. */
  private final Map<String, Map<String, Incident>> polled = new ConcurrentHashMap<>();

  /** The tenants at the first poll, whose incidents may predate startup. */
  private final Supplier<Set<String>> initialTenants;

  /**
   * @param notifier takes a tenant and its incident
   * @param isShared whether this is a cluster. Its incidents may have waited for a leader, so it
   *     also announces those that are old or just closed
   */
  public IncidentWatch(
      Incidents incidents,
      BiConsumer<String, Incident> notifier,
      boolean isShared,
      InstantSource clock) {
    this.incidents = incidents;
    this.notifier = notifier;
    this.isShared = isShared;
    this.clock = clock;
    this.initialTenants = Suppliers.memoize(() -> ImmutableSet.copyOf(incidents.tenants()));
  }

  /**
   * Passes on a tenant's open incidents, and those that have closed since the last call. Must be
   * called every second.
   */
  public void poll(String tenant) {
    long now = UnixNanos.of(clock.instant());
    boolean isFirst = initialTenants.get().contains(tenant) && !polled.containsKey(tenant);
    Map<String, Incident> before = polled.getOrDefault(tenant, Map.of());
    Map<String, Incident> current = new LinkedHashMap<>();
    IncidentList list = incidents.list(tenant);
    Set<String> awaited = new HashSet<>();
    incidents
        .since(tenant, now - RESOLUTION_AGE_MAX)
        .map(GetIncidentResponse::getIncident)
        .filter(one -> !one.hasRule())
        .forEach(one -> current.put(one.getId(), one));
    for (Incident sent : before.values()) {
      if (sent.getClosedUnixNano() == 0) {
        list.survivor(sent.getId())
            .filter(one -> one.getMergedInto().isEmpty())
            .ifPresent(one -> {
              current.put(one.getId(), one);
              awaited.add(one.getId());
            });
      }
    }
    current
        .values()
        .removeIf(one ->
            one.getClosedUnixNano() == 0
                && !isShared
                && !isFirst
                && !awaited.contains(one.getId())
                && !before.containsKey(one.getId())
                && !one.hasReopening()
                && now - Math.max(one.getOpenedUnixNano(), one.getUpdatedUnixNano())
                    >= ANNOUNCEMENT_AGE_MAX);
    for (Incident incident : current.values()) {
      Incident earlier = before.get(incident.getId());
      long closed = incident.getClosedUnixNano();
      if (isShared
          && !isFirst
          && earlier == null
          && closed != 0
          && now - closed < ANNOUNCEMENT_AGE_MAX) {
        notifier.accept(tenant, incident.toBuilder().clearClosedUnixNano().build());
      }
      if (earlier == null
          || earlier.getClosedUnixNano() != closed
          || closed == 0
          || earlier.getMergedIdsCount() != incident.getMergedIdsCount()) {
        notifier.accept(tenant, incident);
      }
    }
    polled.put(tenant, current);
  }
}
