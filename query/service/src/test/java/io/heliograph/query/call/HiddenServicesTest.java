package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.WarningKind;
import io.heliograph.base.tenant.ServiceScope;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenServicesTest {
  private static final ServiceScope SCOPE = ServiceScope.of(List.of("shop"), List.of("cart*"));

  private static List<String> hidden(Message request) {
    return HiddenServices.of(
        request,
        QueryResponse.newBuilder().addSeries(QueriedSeries.getDefaultInstance()).build(),
        SCOPE);
  }

  private static Message query(String text) {
    return QueryRequest.newBuilder().setQuery(text).build();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service:pricing",
        "timeout (service:cart OR service:\"pricing\")",
        "{ resource.service.name = \"cart\" } > { .service.name=\"pricing\" }",
        "{service_name=`pricing`} |= \"a\"",
        "sum(traces_spanmetrics_calls_total{service=\"pricing\"}) or vector(0)"
      })
  void query_names_a_hidden_service(String text) {
    assertThat(hidden(query(text))).containsExactly("pricing");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service:cart-eu",
        "-service:pricing",
        "service:pri*",
        "peer.service:pricing",
        "{ span.peer.service = \"pricing\" }",
        "{service_name!=\"pricing\"}",
        "{service_name=~\"pricing\"}",
        "kube_pod_info{job=\"kube-state-metrics\", service=\"pricing\"}"
      })
  void query_names_none(String text) {
    assertThat(hidden(query(text))).isEmpty();
  }

  @Test
  void job_explains_an_empty_result() {
    assertThat(
            HiddenServices.of(
                query("up{job=\"pricing\"}"), QueryResponse.getDefaultInstance(), SCOPE))
        .containsExactly("pricing");
  }

  @Test
  void fields_and_filters_name_services_unless_negated() {
    Filter pricing =
        Filter.newBuilder()
            .setCondition(
                Condition.newBuilder()
                    .setIntrinsic("service")
                    .setComparison(Comparison.COMPARISON_EQUAL)
                    .setValue(AnyValue.newBuilder().setStringValue("pricing")))
            .build();
    SearchTracesRequest.Builder search = SearchTracesRequest.newBuilder();

    assertThat(hidden(ListIncidentsRequest.newBuilder().setService("pricing").build()))
        .containsExactly("pricing");
    assertThat(
            hidden(
                search
                    .setFilter(
                        Filter.newBuilder().setAllOf(FilterList.newBuilder().addFilters(pricing)))
                    .build()))
        .containsExactly("pricing");
    assertThat(hidden(search.setFilter(Filter.newBuilder().setNot(pricing)).build())).isEmpty();
  }

  @Test
  void statistics_name_the_service_and_stay_complete() {
    ListStatesResponse response =
        ListStatesResponse.newBuilder()
            .setStatistics(QueryStatistics.newBuilder().setComplete(true))
            .build();

    ListStatesResponse marked =
        new ResponseMarker(List.of(), List.of(), List.of("pricing"), false)
            .mark(StateServiceGrpc.getListStatesMethod(), response);

    String warning = "the service pricing is outside your scope, so its data is hidden";
    assertThat(marked.getStatistics())
        .isEqualTo(
            QueryStatistics.newBuilder()
                .setComplete(true)
                .addHiddenServices("pricing")
                .addWarnings(warning)
                .putWarningKinds(warning, WarningKind.WARNING_KIND_OUTSIDE_SCOPE)
                .build());
  }
}
