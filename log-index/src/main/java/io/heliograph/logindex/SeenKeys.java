package io.heliograph.logindex;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Caches the queried attribute keys that exist in the index with a comparable value. Only absent
 * keys are looked up again, at the cost of a term lookup. Thread-safe.
 */
final class SeenKeys {

  /** Maximum number of cached keys. Further keys are looked up every time. */
  private static final int KEYS_MAX = 10_000;

  private record TenantKey(String tenant, String key) {}

  private final LogIndex index;
  private final Set<TenantKey> seen = ConcurrentHashMap.newKeySet();

  SeenKeys(LogIndex index) {
    this.index = index;
  }

  boolean has(String tenant, String key) {
    TenantKey asked = new TenantKey(tenant, key);
    if (seen.contains(asked)) {
      return true;
    }
    Optional<Boolean> isSeen = index.hasRecord(tenant, hasValue(key));
    if (isSeen.orElse(false) && seen.size() < KEYS_MAX) {
      seen.add(asked);
    }
    // Assume the key exists: an archived object is read only if its summary has the key.
    return isSeen.orElse(true);
  }

  /** Matches records with a string, number or boolean under the key. A map equals no value. */
  private static Filter hasValue(String key) {
    Field field = Field.anyAttribute(key);
    return Filter.or(
        Filter.compare(field, Comparison.GREATER_OR_EQUAL, Value.of("")),
        Filter.compare(field, Comparison.NOT_EQUAL, Value.of(Double.NaN)),
        new Filter.In(field, List.of(Value.of(true), Value.of(false))));
  }
}
