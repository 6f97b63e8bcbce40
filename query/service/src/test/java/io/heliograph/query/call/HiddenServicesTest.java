package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.heliograph.api.text.OutsideScope;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.base.tenant.ServiceScope;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenServicesTest {
  private static final ServiceScope SCOPE = ServiceScope.of(List.of("shop"), List.of("cart*"));
  private static final String WARNING = OutsideScope.warning("pricing");

  private static List<String> warnings(Message request) {
    return HiddenServices.warnings(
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
    assertThat(warnings(query(text))).containsExactly(WARNING);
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
    assertThat(warnings(query(text))).isEmpty();
  }

  @Test
  void job_explains_an_empty_result() {
    assertThat(
            HiddenServices.warnings(
                query("up{job=\"pricing\"}"), QueryResponse.getDefaultInstance(), SCOPE))
        .containsExactly(WARNING);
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

    assertThat(warnings(ListIncidentsRequest.newBuilder().setService("pricing").build()))
        .containsExactly(WARNING);
    assertThat(
            warnings(
                search
                    .setFilter(
                        Filter.newBuilder().setAllOf(FilterList.newBuilder().addFilters(pricing)))
                    .build()))
        .containsExactly(WARNING);
    assertThat(warnings(search.setFilter(Filter.newBuilder().setNot(pricing)).build())).isEmpty();
  }
}
