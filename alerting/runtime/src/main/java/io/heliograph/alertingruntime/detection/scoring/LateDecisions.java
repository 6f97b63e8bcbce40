package io.heliograph.alertingruntime.detection.scoring;

import com.google.common.collect.Maps;
import io.heliograph.alertingruntime.detection.decision.Decisions;
import io.heliograph.detection.Decision;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds decisions from other servers that arrived after their step was scored. They apply from the
 * next step, which keeps this server closer to the others than ignoring them. Confined to one
 * thread.
 */
final class LateDecisions {

  /** The decisions known at the last scoring pass; null before the first. */
  private @Nullable Set<Decisions.Key> known;

  /**
   * The new decisions that should have applied before a step.
   *
   * @param all every decision, in time order
   */
  List<Decision> before(long unixSeconds, Map<Decisions.Key, Decision> all) {
    Set<Decisions.Key> earlier = known;
    known = Set.copyOf(all.keySet());
    return earlier == null
        ? List.of()
        : Maps.filterKeys(all, key -> !earlier.contains(key)).values().stream()
            .filter(decision -> decision.unixSeconds() < unixSeconds)
            .toList();
  }
}
