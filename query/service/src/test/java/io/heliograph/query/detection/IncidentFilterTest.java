package io.heliograph.query.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Incident;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncidentFilterTest {

  @Test
  void ruleWithoutAService_concernsOnlyItsTeam() {
    Incident.Builder incident = Incident.newBuilder();
    incident.getRuleBuilder().putLabels("heliograph_team", "desk");
    ServiceScope desk = ServiceScope.of(List.of("desk"), List.of("cart"));
    ServiceScope front = ServiceScope.of(List.of("front"), List.of("cart"));

    assertThat(List.of(desk, front, desk.inNamespace("shop")))
        .filteredOn(group -> IncidentFilter.concerns(incident.build(), group, ServiceNames.NONE))
        .containsExactly(desk);
  }
}
