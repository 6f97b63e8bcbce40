package io.heliograph.logindex.result;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.AttributeKey;
import java.util.List;

/**
 * A superset of the attribute keys in a time range.
 *
 * @param keys sorted by key, then by level
 * @param hasRepeatedService whether a resource may have {@code service.name} more than once
 */
public record KnownLogKeys(List<AttributeKey> keys, boolean hasRepeatedService) {

  public KnownLogKeys {
    keys = List.copyOf(keys);
  }

  /** The keys of several indexes. */
  public static KnownLogKeys merge(List<KnownLogKeys> parts, SearchBudget budget) {
    return new KnownLogKeys(
        LogKeys.union(parts.stream().flatMap(part -> part.keys.stream()), budget),
        parts.stream().anyMatch(KnownLogKeys::hasRepeatedService));
  }
}
