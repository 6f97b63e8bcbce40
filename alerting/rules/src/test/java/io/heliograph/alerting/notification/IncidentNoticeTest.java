package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class IncidentNoticeTest {

  private static Map<String, String> labels(String environment) {
    return new IncidentNotice("i", "api", "warning", "", "", "", 1, 0, "shop", environment)
        .closed(2)
        .labels()
        .toMap();
  }

  @Test
  void environment_isALabelOnlyIfTheIncidentHasOne() {
    assertThat(labels("staging")).containsEntry("deployment_environment_name", "staging");
    assertThat(labels(""))
        .containsOnlyKeys("alertname", "incident_id", "service", "service_namespace", "severity");
  }
}
