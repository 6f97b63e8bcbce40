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

  private final Supplier<T> fresh;

  /** Least recently counted first. Guarded by itself. */
  private final LinkedHashMap<String, T> counts = new LinkedHashMap<>();

  public RecentTenants(Supplier<T> fresh) {
    this.fresh = fresh;
  }

  /** Changes a tenant's counts. */
  public void count(String tenant, Consumer<T> change) {
    synchronized (counts) {
      T known = counts.get(tenant);
      T own = known == null ? fresh.get() : known;
      counts.putLast(tenant, own);
      if (counts.size() > TENANTS_MAX) {
        counts.pollFirstEntry();
      }
      change.accept(own);
    }
  }

  /** Reads a tenant's counts; an unknown tenant gets fresh ones. */
  public <R> R read(String tenant, Function<T, R> reading) {
    synchronized (counts) {
      T known = counts.get(tenant);
      return reading.apply(known == null ? fresh.get() : known);
    }
  }

  public Set<String> names() {
    synchronized (counts) {
      return Set.copyOf(counts.keySet());
    }
  }
}
