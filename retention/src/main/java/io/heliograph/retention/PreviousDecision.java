package io.heliograph.retention;

import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import java.time.Duration;

/**
 * A {@link Thinning} as the front servers of the previous release send it. They end it with two
 * flags that are always set, because a new decision has the current text rules. The next release
 * deletes this class.
 */
record PreviousDecision(
    long afterOffset,
    long lastOffset,
    Duration age,
    TimeRange range,
    Selection expired,
    Selection kept,
    boolean hasRulesV2,
    boolean isExtended) {

  static PreviousDecision of(Thinning decision) {
    return new PreviousDecision(
        decision.afterOffset(),
        decision.lastOffset(),
        decision.age(),
        decision.range(),
        decision.expired(),
        decision.kept(),
        true,
        true);
  }

  Thinning decision() {
    return new Thinning(afterOffset, lastOffset, age, range, expired, kept);
  }
}
