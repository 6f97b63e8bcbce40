package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.detection.Decision;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds decisions from other servers that arrived after their step was scored. They apply from the
 * next step, which keeps this server closer to the others than ignoring them. Confined to one
 * thread.
 */
final class LateDecisions {

  /** The decisions known at the last scoring pass; null before the first. */
  private @Nullable Set<Decision> known;

  /**
   * The new decisions that should have applied before a step.
   *
   * @param all every decision, in time order
   */
  List<Decision> before(long unixSeconds, List<Decision> all) {
    Set<Decision> earlier = known;
    known = Set.copyOf(all);
    return earlier == null
        ? List.of()
        : all.stream()
            .filter(decision -> decision.unixSeconds() < unixSeconds && !earlier.contains(decision))
            .toList();
  }
}
