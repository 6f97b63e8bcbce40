package io.heliograph.documentstore;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The last changes of a tenant that were refused, so that one that comes again is refused again,
 * whatever has changed since. Confined to the consumer's thread.
 */
final class Refusals {

  /** Nobody asks again after so many others. */
  private static final int KEPT = 500;

  private final Map<UUID, Refusal> byRequest = new LinkedHashMap<>();

  /**
   * A refused change.
   *
   * @param newestVersion which the document had; 0 if there was none
   * @param isForRoom whether it would have been one document too many
   */
  record Refusal(UUID requestId, long newestVersion, boolean isForRoom) {}

  void add(Refusal refusal) {
    byRequest.put(refusal.requestId(), refusal);
    if (byRequest.size() > KEPT) {
      byRequest.remove(byRequest.keySet().iterator().next());
    }
  }

  /** Null if the request was not refused. */
  @org.jspecify.annotations.Nullable
  Refusal of(UUID requestId) {
    return byRequest.get(requestId);
  }

  /** All, the oldest first. */
  List<Refusal> all() {
    return List.copyOf(byRequest.values());
  }
}
