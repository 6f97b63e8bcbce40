package io.heliograph.promql.histogram;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CounterResetsTest {

  private static boolean isReset(String previous, String next) {
    return HistogramLiteral.histogram(next).isResetSince(HistogramLiteral.histogram(previous));
  }

  @ParameterizedTest(name = "{0}: {1} -> {2}")
  @CsvSource({
    "more of everything, {{count:4 buckets:[1 2 1]}}, {{count:6 buckets:[1 3 2]}}",
    "sum fell, {{count:4 sum:9 buckets:[4]}}, {{count:4 sum:-9 buckets:[4]}}",
    "coarser, {{schema:1 count:4 offset:1 buckets:[2 2]}}, {{schema:0 count:4 offset:1 buckets:[4]}}",
    "wider zero, {{count:4 buckets:[1 3]}}, {{count:4 z_bucket:1 z_bucket_w:1 buckets:[0 3]}}",
    "fewer bounds, {{schema:-53 count:4 custom_values:[1 2] buckets:[2 2]}},"
        + " {{schema:-53 count:4 custom_values:[2] buckets:[4]}}",
    "more bounds, {{schema:-53 count:4 custom_values:[2] buckets:[4]}},"
        + " {{schema:-53 count:4 custom_values:[1 2] buckets:[2 2]}}",
    "explicit hint, {{count:4 buckets:[4]}}, {{count:1 buckets:[1] counter_reset_hint:not_reset}}"
  })
  void isResetSince_counterIncreased_isFalse(String description, String previous, String next) {
    assertThat(isReset(previous, next)).as(description).isFalse();
  }

  @ParameterizedTest(name = "{0}: {1} -> {2}")
  @CsvSource({
    "count fell, {{count:4 buckets:[4]}}, {{count:3 buckets:[4]}}",
    "one bucket fell, {{count:4 buckets:[1 2 1]}}, {{count:5 buckets:[1 1 3]}}",
    "bucket gone, {{count:4 buckets:[1 2 1]}}, {{count:9 buckets:[9 2]}}",
    "negative bucket fell, {{count:4 n_buckets:[4]}}, {{count:9 n_buckets:[3 6]}}",
    "zero bucket fell, {{count:4 z_bucket:4}}, {{count:4 z_bucket:3 buckets:[1]}}",
    "finer, {{schema:0 count:4 buckets:[4]}}, {{schema:1 count:9 buckets:[9]}}",
    "narrower zero, {{z_bucket_w:1}}, {{z_bucket_w:0.5}}",
    "zero ends in used bucket, {{count:1 buckets:[1]}}, {{count:9 z_bucket:9 z_bucket_w:0.75}}",
    "other kind, {{count:1 buckets:[1]}}, {{schema:-53 count:9 buckets:[9]}}",
    "kind before, {{schema:-53 count:1 buckets:[1]}}, {{count:9 buckets:[9]}}",
    "common bucket fell, {{schema:-53 count:15 custom_values:[2 4 6] buckets:[1 2 5 7]}},"
        + " {{schema:-53 count:15 custom_values:[2 3 4 6] buckets:[1 0 1 5 8]}}",
    "gauge fell, {{count:4 buckets:[4]}}, {{count:3 buckets:[3] counter_reset_hint:gauge}}",
    "explicit hint, {{count:4 buckets:[4]}}, {{count:9 buckets:[9] counter_reset_hint:reset}}"
  })
  void isResetSince_counterLostObservations_isTrue(
      String description, String previous, String next) {
    assertThat(isReset(previous, next)).as(description).isTrue();
  }
}
