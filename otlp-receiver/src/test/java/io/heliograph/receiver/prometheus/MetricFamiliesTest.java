package io.heliograph.receiver.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the metadata of series that were sent without any. */
final class MetricFamiliesTest {

  private static final MetricMetadata COUNTER =
      new MetricMetadata(PrometheusType.COUNTER, "Requests.", "");

  private final MetricFamilies families = new MetricFamilies();

  @Test
  void family_isFoundByItsNameAndByThatOfItsParts() {
    families.describe("default", "requests", COUNTER);

    assertThat(families.metadata("default", "requests")).isEqualTo(COUNTER);
    assertThat(families.metadata("default", "requests_total")).isEqualTo(COUNTER);
    assertThat(families.metadata("default", "requests_other")).isEqualTo(MetricMetadata.UNKNOWN);
  }

  @Test
  void tenants_doNotShareMetadata() {
    families.describe("one", "requests", COUNTER);

    assertThat(families.metadata("other", "requests")).isEqualTo(MetricMetadata.UNKNOWN);
  }

  /** Otherwise a metric's identity would change whenever a client resends its metadata. */
  @Test
  void contradictions_endTheSameWay_inWhateverOrderTheyCome() {
    MetricMetadata later = new MetricMetadata(PrometheusType.COUNTER, "Requests that came.", "");
    families.describe("default", "a", COUNTER);
    families.describe("default", "a", later);
    families.describe("default", "b", later);
    families.describe("default", "b", COUNTER);

    assertThat(families.metadata("default", "a")).isEqualTo(families.metadata("default", "b"));
  }

  @Test
  void typeThatIsKnown_winsOverNone() {
    families.describe("default", "a", new MetricMetadata(PrometheusType.UNKNOWN, "", ""));
    families.describe("default", "a", COUNTER);

    assertThat(families.metadata("default", "a")).isEqualTo(COUNTER);
  }

  @Test
  void longHelp_isNotKept_butTheTypeIs() {
    String help = "a".repeat(10_000);
    families.describe("default", "a", new MetricMetadata(PrometheusType.COUNTER, help, ""));

    assertThat(families.metadata("default", "a"))
        .isEqualTo(new MetricMetadata(PrometheusType.COUNTER, "", ""));
  }

  @Test
  void leastRecentlyUsed_makesRoom() {
    families.describe("default", "used", COUNTER);
    families.describe("default", "forgotten", COUNTER);
    for (int i = 0; i < 100_000; i++) {
      families.describe("default", "other" + i, COUNTER);
      assertThat(families.metadata("default", "used")).isEqualTo(COUNTER);
    }

    assertThat(families.metadata("default", "forgotten")).isEqualTo(MetricMetadata.UNKNOWN);
  }
}
