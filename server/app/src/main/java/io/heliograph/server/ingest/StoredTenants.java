package io.heliograph.server.ingest;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.TenantLimit;
import io.heliograph.server.config.ConfigKey;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Enforces the limit on tenants before the acknowledgement. Thread-safe.
 *
 * <p>The stores lag behind the acknowledgements, so a tenant counts from its first request. With a
 * limit of 100, 98 stored tenants and 5 new ones at once, the first 2 are admitted. Servers that
 * admit tenants at the same time can exceed the limit together, so the stores have room for more.
 */
final class StoredTenants implements TenantLimit, LimitSource {

  private static final Limit TENANTS =
      new Limit(
          "tenants",
          "Tenants",
          "Exports of new tenants are rejected. Raise max-tenants, or the heap if that setting is higher.");

  private final Function<Signal, Collection<String>> stored;
  private final int limit;
  private final String remedy;
  private final Map<Signal, Admitted> bySignal = new EnumMap<>(Signal.class);

  /**
   * @param stored the tenants that have data of a signal
   * @param configured the limit of the settings
   * @param ofHeap the number of tenants that fit into the heap
   */
  StoredTenants(Function<Signal, Collection<String>> stored, int configured, int ofHeap) {
    this.stored = stored;
    this.limit = Math.min(configured, ofHeap);
    this.remedy =
        configured <= ofHeap
            ? "raise " + ConfigKey.MAX_TENANTS.key()
            : "give the server more memory";
    for (Signal signal : Signal.values()) {
      bySignal.put(signal, new Admitted(signal));
    }
  }

  @Override
  public Optional<String> tryAdmit(String tenant, Signal signal) {
    Admitted admitted = requireNonNull(bySignal.get(signal));
    if (admitted.known.contains(tenant) || admitted.tryAdd(tenant)) {
      return Optional.empty();
    }
    return Optional.of(
        "no room for the new tenant '%s': the limit of %d tenants with %s is reached; %s, or use an existing tenant"
            .formatted(tenant, limit, signal.label(), remedy));
  }

  @Override
  public List<LimitUse> limitUses() {
    return Stream.of(Signal.values())
        .map(signal -> TENANTS.ofServer(stored.apply(signal).size(), limit).by(signal.label()))
        .toList();
  }

  /** The tenants of one signal. */
  private final class Admitted {

    private final Signal signal;

    /** Admitted, but not yet seen in the store. Guarded by this object. */
    private final Set<String> pending = new HashSet<>();

    /** The stored and the pending tenants, as of the last request of a tenant not among them. */
    private volatile Set<String> known = Set.of();

    Admitted(Signal signal) {
      this.signal = signal;
    }

    synchronized boolean tryAdd(String tenant) {
      Set<String> all = new HashSet<>(stored.apply(signal));
      pending.removeAll(all);
      all.addAll(pending);
      if (all.size() < limit && all.add(tenant)) {
        pending.add(tenant);
      }
      known = all;
      return all.contains(tenant);
    }
  }
}
