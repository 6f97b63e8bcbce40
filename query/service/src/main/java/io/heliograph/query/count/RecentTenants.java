package io.heliograph.query.count;

import java.util.LinkedHashMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Per-tenant counts. Clients can make up tenant names, so only the most recently counted tenants
 * are kept. Thread-safe: one lock guards all counts.
 */
public final class RecentTenants<T> {

  /** 100 times the default tenant limit for ingestion; a few megabytes. */
  static final int TENANTS_MAX = 10_000;

  private final Supplier<T> factory;

  /** Least recently counted first. Guarded by itself. */
  private final LinkedHashMap<String, T> counts = new LinkedHashMap<>();

  public RecentTenants(Supplier<T> factory) {
    this.factory = factory;
  }

  /** Changes a tenant's counts. */
  public void count(String tenant, Consumer<T> change) {
    synchronized (counts) {
      T known = counts.get(tenant);
      T tenantCounts = known == null ? factory.get() : known;
      counts.putLast(tenant, tenantCounts);
      if (counts.size() > TENANTS_MAX) {
        counts.pollFirstEntry();
      }
      change.accept(tenantCounts);
    }
  }

  /** Reads a tenant's counts; an unknown tenant gets empty counts. */
  public <R> R read(String tenant, Function<T, R> reading) {
    synchronized (counts) {
      T known = counts.get(tenant);
      return reading.apply(known == null ? factory.get() : known);
    }
  }

  public Set<String> names() {
    synchronized (counts) {
      return Set.copyOf(counts.keySet());
    }
  }
}
