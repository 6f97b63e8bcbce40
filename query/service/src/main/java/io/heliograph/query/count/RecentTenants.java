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
      T existing = counts.get(tenant);
      T tenantCounts = existing == null ? factory.get() : existing;
      counts.putLast(tenant, tenantCounts);
      if (counts.size() > TENANTS_MAX) {
        counts.pollFirstEntry();
      }
      change.accept(tenantCounts);
    }
  }

  /** Reads a tenant's counts; an unknown tenant gets empty counts. */
  public <R> R read(String tenant, Function<T, R> reader) {
    synchronized (counts) {
      T existing = counts.get(tenant);
      return reader.apply(existing == null ? factory.get() : existing);
    }
  }

  public Set<String> names() {
    synchronized (counts) {
      return Set.copyOf(counts.keySet());
    }
  }
}
