package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.detection.Decision;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds decisions of other servers that came when their step was scored already. They count from
 * the next one, which is nearer to what the others know than never. Confined to one thread.
 */
final class LateDecisions {

  /** The decisions that were there when steps were scored last; null before the first time. */
  private @Nullable Set<Decision> known;

  /**
   * The new decisions that count from before a step.
   *
   * @param all that there are, in the order of their times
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
