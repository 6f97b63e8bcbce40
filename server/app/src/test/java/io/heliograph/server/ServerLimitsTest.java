package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.api.v1.LimitStatus;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerLimitsTest {

  private static final Limit SERIES = new Limit("series", "Series", "Series are dropped.");
  private static final Limit TOKENS = new Limit("tokens", "Tokens", "No token can be created.");

  private final ServerLimits.Measurement measured =
      new ServerLimits.Measurement(
          List.of(
              SERIES.ofTenant("a", 10, 100).by("large"),
              SERIES.ofTenant("a", 6, 10).by("full"),
              SERIES.ofTenant("b", 9, 10),
              SERIES.ofTenant("c", 1, 10),
              TOKENS.ofServer(1, 10)),
          0);

  @Test
  void tenant_getsItsFullestUse_andTheSharedLimits() {
    assertThat(measured.of("a", 0).getLimitsList())
        .extracting(LimitStatus::getName, LimitStatus::getSubject, LimitStatus::getIsShared)
        .containsExactlyInAnyOrder(tuple("series", "full", false), tuple("tokens", "", true));
  }

  @Test
  void metric_hasEachLimit_butNotEachSmallTenant() {
    assertThat(measured.exported())
        .extracting(LimitUse::tenant)
        .containsExactlyInAnyOrder("a", "b", "");
  }

  @Test
  void oldOrMissingFigures_haveAWarning() {
    assertThat(measured.of("a", Duration.ofSeconds(20).toNanos()).getWarningsList()).isEmpty();
    assertThat(measured.of("a", Duration.ofSeconds(90).toNanos()).getWarnings(0))
        .contains("90 s old");
    assertThat(new ServerLimits.Measurement(List.of(), 0).of("a", 0).getWarningsList()).hasSize(1);
  }
}
