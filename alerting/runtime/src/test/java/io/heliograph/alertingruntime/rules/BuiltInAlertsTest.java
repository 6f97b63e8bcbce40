package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.notification.OutageNotice;
import java.util.List;
import org.junit.jupiter.api.Test;

class BuiltInAlertsTest {

  private static final List<BuiltInAlerts.Condition> DOWN =
      List.of(new BuiltInAlerts.Condition(OutageNotice.Kind.SHARD, "2"));

  private final BuiltInAlerts outages = new BuiltInAlerts();

  @Test
  void alert_fires_after_30_seconds_and_resolves_once() {
    assertThat(outages.check(DOWN, _ -> true, 1_000)).isEmpty();
    assertThat(outages.check(DOWN, _ -> true, 30_999)).isEmpty();
    assertThat(outages.check(DOWN, _ -> true, 31_000))
        .containsExactly(new OutageNotice(OutageNotice.Kind.SHARD, "2", 1_000, 0));
    assertThat(outages.check(List.of(), _ -> false, 40_000))
        .containsExactly(new OutageNotice(OutageNotice.Kind.SHARD, "2", 1_000, 40_000));
    assertThat(outages.check(List.of(), _ -> true, 41_000)).isEmpty();
  }

  @Test
  void follower_sends_no_alert() {
    assertThat(outages.check(DOWN, _ -> false, 1_000)).isEmpty();
    assertThat(outages.check(DOWN, _ -> false, 60_000)).isEmpty();
  }
}
