package io.heliograph.tracestore.outline;

import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.Map;

/**
 * Caches the outlines of each tenant's pages for duration searches and scans of whole traces.
 *
 * <p>A search reserves the memory of the outlines that it uses. Between searches they are only
 * softly reachable, so the garbage collector reclaims them under memory pressure. Thread-safe.
 */
public final class OutlineCache {

  /** Guarded by itself. */
  private final Map<String, SoftReference<TenantOutlines>> tenants = new HashMap<>();

  public TenantOutlines of(String tenant) {
    synchronized (tenants) {
      SoftReference<TenantOutlines> kept = tenants.get(tenant);
      TenantOutlines outlines = kept == null ? null : kept.get();
      if (outlines == null) {
        tenants.values().removeIf(other -> other.refersTo(null));
        outlines = new TenantOutlines();
        tenants.put(tenant, new SoftReference<>(outlines));
      }
      return outlines;
    }
  }
}
