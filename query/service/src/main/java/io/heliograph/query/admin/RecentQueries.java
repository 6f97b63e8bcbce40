package io.heliograph.query.admin;

import io.heliograph.api.v1.SlowQuery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Keeps each tenant's latest queries, up to a size limit. Thread-safe. */
final class RecentQueries {

  private static final int TENANTS_MAX = 50;

  private final int sizeBytesMax;

  /** In order of access, the most recent last. */
  private final Map<String, TenantQueries> byTenant =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, TenantQueries> eldest) {
          return size() > TENANTS_MAX;
        }
      };

  /** One tenant's queries, newest first. */
  private static final class TenantQueries {
    final List<SlowQuery> queries = new ArrayList<>();
    long sizeBytes;
  }

  /**
   * @param sizeBytesMax limit on the serialized size of each tenant's queries
   */
  RecentQueries(int sizeBytesMax) {
    this.sizeBytesMax = sizeBytesMax;
  }

  synchronized void add(String tenant, SlowQuery query) {
    TenantQueries kept = byTenant.computeIfAbsent(tenant, name -> new TenantQueries());
    kept.queries.addFirst(query);
    kept.sizeBytes += query.getSerializedSize();
    dropOldest(kept);
  }

  /** Does nothing if {@code query} was cleared or dropped. */
  synchronized void replace(String tenant, SlowQuery query, SlowQuery replacement) {
    TenantQueries kept = byTenant.getOrDefault(tenant, new TenantQueries());
    int index = kept.queries.indexOf(query);
    if (index >= 0) {
      kept.queries.set(index, replacement);
      kept.sizeBytes += replacement.getSerializedSize() - query.getSerializedSize();
      dropOldest(kept);
    }
  }

  private void dropOldest(TenantQueries kept) {
    while (kept.sizeBytes > sizeBytesMax) {
      kept.sizeBytes -= kept.queries.removeLast().getSerializedSize();
    }
  }

  synchronized void clear(String tenant) {
    byTenant.remove(tenant);
  }

  /** Returns a tenant's queries, newest first. */
  synchronized List<SlowQuery> latest(String tenant, int limit) {
    TenantQueries kept = byTenant.get(tenant);
    return kept == null ? List.of() : kept.queries.stream().limit(limit).toList();
  }
}
