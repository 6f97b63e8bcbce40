package io.heliograph.analysis.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectStateOrBuilder;
import io.heliograph.base.tenant.ServiceNames;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class IncidentSymptomsTest {
  private static final long SECOND = 1_000_000_000;

  @Test
  void alertWithoutAService_isNotDescribed() {
    List<String> described = new ArrayList<>();
    IncidentSymptoms symptoms =
        new IncidentSymptoms(
            SECOND,
            ServiceNames.NONE,
            new Environments(),
            one -> {
              described.add(one.getId());
              return one;
            },
            _ -> false,
            (_, _) -> true);
    FiredRule ofShop = FiredRule.newBuilder().putLabels("service", "shop").build();

    symptoms.add(
        Incident.newBuilder().setId("disk").setRule(FiredRule.getDefaultInstance()).build());
    symptoms.add(Incident.newBuilder().setId("shop").setRule(ofShop).build());

    assertThat(described).containsExactly("shop");
  }

  @Test
  void since_findsTheNearestAlert_withoutComparingTheStateWithEach() {
    IncidentSymptoms symptoms =
        new IncidentSymptoms(
            20_000 * SECOND,
            ServiceNames.NONE,
            new Environments(),
            one -> one,
            _ -> false,
            (_, _) -> true);
    for (int i = 1; i <= 1_000; i++) {
      symptoms.add(
          Incident.newBuilder()
              .setRule(FiredRule.getDefaultInstance())
              .setStartUnixNano(10 * SECOND * i)
              .build());
    }
    SubjectState state =
        SubjectState.newBuilder()
            .setState(SubjectState.State.STATE_ALERTING)
            .setSinceUnixNano(5_007 * SECOND)
            .build();
    AtomicInteger reads = new AtomicInteger();
    var counting =
        (SubjectStateOrBuilder)
            Proxy.newProxyInstance(
                SubjectStateOrBuilder.class.getClassLoader(),
                new Class<?>[] {SubjectStateOrBuilder.class},
                (_, method, arguments) -> {
                  reads.incrementAndGet();
                  return method.invoke(state, arguments);
                });

    assertThat(symptoms.since(counting)).isEqualTo(5_010 * SECOND);
    assertThat(reads).hasValueLessThan(10);
  }
}
