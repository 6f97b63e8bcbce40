package io.heliograph.alerting.evaluation;

import io.heliograph.alerting.preview.Firings.Firing;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Moves an alert through its phases, one evaluation at a time. */
public final class AlertPhases {

  private AlertPhases() {}

  /**
   * The times in which the alert fires.
   *
   * @param results the evaluations that return a result
   * @param count number of evaluations, {@code step} apart
   */
  public static List<Firing> firings(long[] results, long step, int count, Duration hold) {
    List<Firing> firings = new ArrayList<>();
    Optional<Alert> alert = Optional.empty();
    long firingSince = 0;
    for (long now = step; now <= count * step; now += step) {
      Alert result = Alert.begin(Labels.EMPTY, new TreeMap<>(), 1, now);
      long time = now;
      if (Arrays.binarySearch(results, now) >= 0) {
        alert =
            Optional.of(
                alert
                    .map(known -> known.with(result, time, hold))
                    .orElseGet(() -> result.held(OptionalLong.empty(), time, hold)));
      } else {
        alert = alert.flatMap(known -> known.without(time, hold, Duration.ZERO));
      }
      boolean isFiring = alert.isPresent() && alert.get().isFiring();
      if (isFiring && firingSince == 0) {
        firingSince = now;
      } else if (!isFiring && firingSince > 0) {
        firings.add(new Firing(firingSince, now));
        firingSince = 0;
      }
    }
    return firings;
  }
}
