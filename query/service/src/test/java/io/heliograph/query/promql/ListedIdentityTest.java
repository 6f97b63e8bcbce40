package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.counter;
import static io.heliograph.query.promql.MetricQueries.nanos;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ListLabelNamesRequest;
import io.heliograph.api.v1.ListLabelValuesRequest;
import io.heliograph.api.v1.ListSeriesRequest;
import io.heliograph.api.v1.QueryExemplarsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Lists and exemplars have the same labels as queries, even for colliding exporters. */
class ListedIdentityTest {

  private static final TimeRange RANGE =
      TimeRange.newBuilder().setStartUnixNano(nanos(600)).setEndUnixNano(nanos(0)).build();

  private final MetricQueries queries = new MetricQueries();
  private final SeriesLists lists = new SeriesLists(OneStore.metrics(queries.store));
  private final Call call =
      new Call(
          TenantScope.all(MetricQueries.TENANT),
          SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));

  @BeforeEach
  void send() {
    for (String pod : List.of("a", "b")) {
      queries.send(
          attributes("service.name", "shop", "k8s.pod.name", pod),
          counter("paid", withExemplar(point(9000, 60, 1)), withExemplar(point(9000, 30, 2))));
    }
    for (String library : List.of("netty", "spring")) {
      queries.send(
          attributes("service.name", "shop", "service.instance.id", "1"),
          InstrumentationScope.newBuilder().setName(library).build(),
          counter("requests", point(9000, 60, 1), point(9000, 30, 2)));
    }
  }

  @Test
  void regexOnTheJob_skipsOtherServices_butNotSeriesWhoseAttributeIsTheJob() {
    queries.send(
        attributes("service.name", "bank"),
        counter("lent", point(9000, 60, 1), point(9000, 60, 1, "job", "shop")));
    queries.send(
        attributes("service.name", "shop"),
        counter("first", point(9000, 60, 1, "state", "skipped")),
        counter("second", point(9000, 60, 1)));
    queries.send(
        attributes("host.name", "h"),
        counter("foreign", point(9000, 60, 1, "job", "bank")),
        counter("scraped", point(9000, 60, 1, "job", "shop")));

    var request =
        ListLabelValuesRequest.newBuilder()
            .setRange(RANGE)
            .setLabel("__name__")
            .addSelectors("{job=~'(.*/)?shop', state=''}");

    assertThat(lists.labelValues(call, request.build()).getValuesList())
        .containsExactly(
            "paid_total", "requests_total", "scraped_total", "second_total", "target_info");
  }

  private static NumberDataPoint withExemplar(NumberDataPoint point) {
    return point.toBuilder()
        .addExemplars(Exemplar.newBuilder().setTimeUnixNano(point.getTimeUnixNano()).setAsInt(1))
        .build();
  }

  @AfterEach
  void close() {
    queries.close();
  }

  private static Map<String, String> paidBy(String pod) {
    return Map.of("__name__", "paid_total", "job", "shop", "k8s_pod_name", pod);
  }

  @Test
  void series_haveDistinguishingLabels() {
    assertThat(
            lists
                .series(
                    call,
                    ListSeriesRequest.newBuilder()
                        .setRange(RANGE)
                        .addSelectors("paid_total")
                        .build())
                .getSeriesList())
        .extracting(series -> series.getLabelsMap())
        .containsExactly(paidBy("a"), paidBy("b"));
  }

  @Test
  void exemplars_haveThemToo() {
    assertThat(
            new ExemplarQueries(OneStore.metrics(queries.store))
                .exemplars(
                    call,
                    QueryExemplarsRequest.newBuilder()
                        .setRange(RANGE)
                        .setQuery("rate(paid_total[5m])")
                        .build())
                .getSeriesList())
        .extracting(series -> series.getLabelsMap())
        .containsExactly(paidBy("a"), paidBy("b"));
  }

  @Test
  void namesOfLabels_includeThem() {
    assertThat(labels("requests_total"))
        .containsExactly("__name__", "instance", "job", "otel_scope_name");
    assertThat(labels("{__name__=~\".+\"}")).contains("k8s_pod_name", "otel_scope_name");
  }

  private List<String> labels(String selector) {
    return lists
        .labelNames(
            call, ListLabelNamesRequest.newBuilder().setRange(RANGE).addSelectors(selector).build())
        .getNamesList();
  }
}
