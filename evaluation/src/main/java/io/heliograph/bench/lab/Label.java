package io.heliograph.bench.lab;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.common.base.Splitter;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code labels.csv}: a fault or a healthy range. Times are Unix seconds.
 *
 * @param acceptedCauses alternatives are separated by {@code ;} and simultaneous faults by {@code
 *     +}; empty for a healthy range
 * @param noticeable whether users would notice the fault; null if the file does not say
 * @param sharedValue the attribute value of the affected requests; null or empty if all are
 *     affected
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Label(
    @JsonProperty(value = "id", required = true) String id,
    @JsonProperty(value = "kind", required = true) String kind,
    @JsonProperty(value = "start", required = true) long start,
    @JsonProperty(value = "end", required = true) long end,
    @JsonProperty(value = "baseline_start", required = true) long baselineStart,
    @JsonProperty(value = "baseline_end", required = true) long baselineEnd,
    @JsonProperty(value = "accepted_causes", required = true) String acceptedCauses,
    @JsonProperty("noticeable") @Nullable Boolean noticeable,
    @JsonProperty("shared_value") @Nullable String sharedValue) {

  boolean isSmallShare() {
    return sharedValue != null && !sharedValue.isEmpty();
  }

  /** Whether a sentence of cause has the shared value, such as {@code account.id = "a7"}. */
  boolean isNamedIn(String cause) {
    return isSmallShare() && cause.contains(" = \"" + sharedValue + '"');
  }

  boolean isNoticeable() {
    return noticeable == null || noticeable;
  }

  boolean isFault() {
    return !acceptedCauses.isEmpty();
  }

  /** Whether the first suspect is the cause, or one of simultaneous causes. */
  boolean isFirstIn(List<String> suspects) {
    return faults().anyMatch(causes -> isAmong(causes, suspects, 1));
  }

  /** Whether the cause of each simultaneous fault is among the first three suspects. */
  boolean isInFirstThreeOf(List<String> suspects) {
    return faults().allMatch(causes -> isAmong(causes, suspects, 3));
  }

  /** All accepted causes of all its faults. */
  List<String> causes() {
    return isFault() ? faults().flatMap(List::stream).toList() : List.of();
  }

  private Stream<List<String>> faults() {
    return Splitter.on('+').splitToStream(acceptedCauses).map(Splitter.on(';')::splitToList);
  }

  /** Ignores a suspect's port. */
  private static boolean isAmong(List<String> causes, List<String> suspects, int positions) {
    return suspects.stream()
        .limit(positions)
        .anyMatch(suspect -> causes.contains(suspect.replaceFirst(":\\d+$", "")));
  }
}
