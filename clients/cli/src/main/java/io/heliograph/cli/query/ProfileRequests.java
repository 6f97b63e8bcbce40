package io.heliograph.cli.query;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.GetProfileRequest;
import io.heliograph.api.v1.ProfileSelection;
import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The short forms that the command for profiles accepts. */
public final class ProfileRequests {
  private ProfileRequests() {}

  /**
   * Builds a request without a flame graph. Its baseline is the selection with the given
   * differences, if there are any.
   *
   * @param selection its spans may be a span name
   * @param where conditions on attributes; see {@link ConditionText}
   * @param versus the baseline's conditions. They replace those in {@code where} with the same keys
   * @param against how much earlier the baseline is
   * @param isSlow whether to compare slow spans with normal ones, or with the slow ones of another
   *     baseline
   * @throws IllegalArgumentException if a condition is malformed
   */
  public static GetProfileRequest.Builder of(
      ProfileSelection.Builder selection,
      List<String> where,
      List<String> versus,
      Duration against,
      boolean isSlow) {
    selection.setSpans(LatencyRequests.spans(selection.getSpans()));
    if (!where.isEmpty()) {
      selection.setFilter(ConditionText.allOf(where, Set.of()));
    }
    if (isSlow) {
      selection.setSpeed(ProfileSelection.Speed.SPEED_SLOW);
    }
    GetProfileRequest.Builder request =
        GetProfileRequest.newBuilder().setSelection(selection).setNodeLimit(1);
    if (!versus.isEmpty() || against.isPositive()) {
      Set<String> replaced = versus.stream().map(ProfileRequests::key).collect(Collectors.toSet());
      List<String> conditions =
          Stream.concat(where.stream().filter(one -> !replaced.contains(key(one))), versus.stream())
              .toList();
      request.setBaseline(
          selection
              .clone()
              .setFilter(ConditionText.allOf(conditions, Set.of()))
              .setRange(earlier(selection.getRange(), against)));
    } else if (isSlow) {
      request.setBaseline(selection.clone().setSpeed(ProfileSelection.Speed.SPEED_NORMAL));
    }
    return request;
  }

  private static String key(String condition) {
    return condition.split("=", 2)[0];
  }

  private static TimeRange earlier(TimeRange range, Duration distance) {
    return TimeRanges.of(
        Math.max(1, range.getStartUnixNano() - distance.toNanos()),
        Math.max(2, range.getEndUnixNano() - distance.toNanos()));
  }
}
