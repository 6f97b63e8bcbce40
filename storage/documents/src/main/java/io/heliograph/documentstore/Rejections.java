package io.heliograph.documentstore;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A tenant's recently rejected changes, so that a retry of the same request is rejected again
 * regardless of later changes. Confined to the consumer thread.
 */
final class Rejections {

  /** The number of rejections kept. No client retries after this many other rejections. */
  private static final int REJECTIONS_MAX = 500;

  private final Map<UUID, RejectedChange> byRequest = new LinkedHashMap<>();

  /**
   * A rejected change.
   *
   * @param newestVersion the document's version at the time; 0 if it did not exist
   * @param isOverLimit whether the reason was the document limit
   */
  record RejectedChange(UUID requestId, long newestVersion, boolean isOverLimit) {}

  void add(RejectedChange rejection) {
    byRequest.put(rejection.requestId(), rejection);
    if (byRequest.size() > REJECTIONS_MAX) {
      byRequest.remove(byRequest.keySet().iterator().next());
    }
  }

  /** Returns null if the request was not rejected. */
  @org.jspecify.annotations.Nullable
  RejectedChange of(UUID requestId) {
    return byRequest.get(requestId);
  }

  /** All rejections, oldest first. */
  List<RejectedChange> all() {
    return List.copyOf(byRequest.values());
  }
}
