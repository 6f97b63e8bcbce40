package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.gauge;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ListLabelValuesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The values of a selector's label are cached. Each test starts with those of {@code pod}. */
class LabelValuesTest {

  @AutoClose private final MetricQueries stored = new MetricQueries();

  @BeforeEach
  void fillCache() {
    send("shop", "old", 200);
    send("bank", "new", 0);
    assertThat(values("pod", ServiceScope.ALL, 300)).containsExactly("new", "old");
  }

  @Test
  void newSeries_isListedAtOnce() {
    send("shop", "newest", 0);
    assertThat(values("pod", ServiceScope.ALL, 300)).containsExactly("new", "newest", "old");
  }

  @Test
  void shorterRange_omitsTheSeriesThatEnded() {
    assertThat(values("pod", ServiceScope.ALL, 100)).containsExactly("new");
  }

  @Test
  void team_seesOnlyItsOwnValues() {
    assertThat(values("pod", ServiceScope.of(List.of("a"), List.of("shop")), 300))
        .containsExactly("old");
  }

  @Test
  void otherLabel_ofTheSameSeries_hasItsOwnValues() {
    assertThat(values("job", ServiceScope.ALL, 300)).containsExactly("bank", "shop");
    assertThat(values("__name__", ServiceScope.ALL, 300)).containsExactly("info");
  }

  private void send(String service, String pod, int secondsAgo) {
    stored.send(
        attributes("service.name", service), gauge("info", point(0, secondsAgo, 1, "pod", pod)));
  }

  private List<String> values(String label, ServiceScope scope, int seconds) {
    Call call =
        new Call(
            new TenantScope(MetricQueries.TENANT, scope),
            SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
    ListLabelValuesRequest request =
        ListLabelValuesRequest.newBuilder()
            .setLabel(label)
            .addSelectors("info{pod!=''}")
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano(MetricQueries.nanos(seconds))
                    .setEndUnixNano(MetricQueries.nanos(-1)))
            .build();
    return new SeriesLists(OneStore.metrics(stored.store))
        .labelValues(call, request)
        .getValuesList();
  }
}
