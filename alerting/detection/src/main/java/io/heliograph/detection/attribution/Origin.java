package io.heliograph.detection.attribution;

import io.heliograph.detection.Cause;
import io.heliograph.detection.Finding.Period;
import java.util.function.Predicate;

/**
 * The end of the search for a symptom's cause. Valid until the next step.
 *
 * @param site the service or dependency at which the search ended. For a location, one service in
 *     it
 * @param distance the steps of the search: 0 for a symptom of the cause itself
 * @param isProven whether the counts show that the excess arises at the site. Otherwise they are
 *     too few to lead any further
 * @param period the time that was examined
 * @param wasHealthyIn whether the counts of another period show that the site lacked this excess
 */
public record Origin(
    Cause cause,
    String site,
    int distance,
    boolean isProven,
    Period period,
    Predicate<Period> wasHealthyIn) {

  public Measure measure() {
    return Measure.of(cause.signal());
  }
}
