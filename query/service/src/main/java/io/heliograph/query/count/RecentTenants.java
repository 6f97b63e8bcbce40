package io.heliograph.query.count;

import java.util.LinkedHashMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Counts of each tenant. Anybody may make up names, so only the most recently counted tenants are
 * kept. Thread-safe: counts are touched under one lock.
 */
public final class RecentTenants<T> {

  /** A hundred times the tenants that data is taken from by default; some megabytes. */
  static final int TENANTS_MAX = 10_000;

  private final Supplier<T> fresh;

  /** The one that was counted longest ago comes first. Guarded by itself. */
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
