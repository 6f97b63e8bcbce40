package io.heliograph.alertingruntime.prometheus;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.AggregatedHttpResponse;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.common.QueryParamsBuilder;
import com.linecorp.armeria.common.RequestHeaders;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.MemoryPorts;
import io.heliograph.gateway.OpenApiContract;
import io.heliograph.gateway.OpenApiContract.Operation;
import io.heliograph.gateway.OpenApiContract.Parameter;
import io.heliograph.gateway.prometheus.PrometheusCalls;
import io.heliograph.testkit.ThirdPartyData;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses conform to Prometheus's OpenAPI description. */
class RulePathsTest {

  private static final String SUCCESS = "200 {\"status\":\"success\",\"data\":";

  private static final String RULES =
      """
      groups:
      - name: first
        limit: 5
        rules:
        - {record: a, expr: sum (up), labels: {team: x}}
        - {alert: Down, expr: up==0, for: 5m, annotations: {text: 'is {{ $value }}'}}
      - name: second
        interval: 1m30s
        rules:
        - {alert: Up, expr: up == 0, keep_firing_for: 1h, labels: {team: y}}
        - {record: b, expr: 'label_replace(up, "job", "", "job", ".*") + up'}
      - name: third
        rules:
        - {alert: Down, expr: up > 9, labels: {team: x}}
      """;

  private static final List<GroupStatus> GROUPS = groups();

  private static List<GroupStatus> groups() {
    MemoryPorts memory = new MemoryPorts();
    memory.put("up{job=\"a\"} 0 1");
    memory.put("up{job=\"b\"} 1 1");
    return MemoryPorts.groups(RULES).stream()
        .map(group -> {
          GroupEvaluation evaluation =
              new GroupEvaluation(group, memory.ports(), MemoryPorts.SETTINGS, true);
          if (!group.name().equals("third")) {
            evaluation.evaluate(0);
          }
          return evaluation.status();
        })
        .toList();
  }

  private static final RulePaths PATHS = new RulePaths(new FixedRules(GROUPS));

  private static String rules(QueryParams parameters) {
    return responseOf(PATHS::groups, parameters, "default");
  }

  /** The status and body of a response. */
  private static String responseOf(
      PrometheusCalls.Path path, QueryParams parameters, String tenant) {
    HttpRequest request =
        HttpRequest.of(
            RequestHeaders.of(
                HttpMethod.GET, "/?" + parameters.toQueryString(), "x-scope-orgid", tenant));
    try {
      AggregatedHttpResponse response =
          PrometheusCalls.service(path)
              .serve(ServiceRequestContext.of(request), request)
              .aggregate()
              .join();
      return response.status().code() + " " + response.contentUtf8();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void blockingRoute_doesNotRunOnTheCallersThread() throws Exception {
    HttpRequest request = HttpRequest.of(HttpMethod.GET, "/");

    HttpResponse response =
        PrometheusCalls.blocking((_, _) -> HttpResponse.of(Thread.currentThread().getName()))
            .serve(ServiceRequestContext.of(request), request);

    assertThat(response.aggregate().join().contentUtf8()).isEqualTo("call-blocking");
  }

  @Test
  void groups_haveTheirRules_withStateAndAlerts() {
    assertThat(rules(QueryParams.of()))
        .startsWith(SUCCESS + "{\"groups\":[{\"name\":\"first\"")
        .contains("\"file\":\"rules.yml\"", "\"interval\":60,\"limit\":5,\"evaluationTime\":0")
        .contains("\"interval\":90,")
        .contains(
            "{\"type\":\"recording\",\"name\":\"a\",\"query\":\"sum(up)\","
                + "\"labels\":{\"team\":\"x\"},\"health\":\"ok\",\"evaluationTime\":0")
        .contains(
            "{\"state\":\"pending\",\"duration\":300,\"keepFiringFor\":0,"
                + "\"annotations\":{\"text\":\"is {{ $value }}\"},\"alerts\":[{"
                + "\"labels\":{\"alertname\":\"Down\",\"job\":\"a\"},"
                + "\"annotations\":{\"text\":\"is 0\"},\"state\":\"pending\","
                + "\"activeAt\":\"1970-01-01T00:00:00Z\",\"value\":\"0e+00\"}],"
                + "\"type\":\"alerting\",\"name\":\"Down\",\"query\":\"up == 0\"")
        .contains("\"state\":\"unknown\"", "\"health\":\"unknown\"")
        .contains("\"lastEvaluation\":\"0001-01-01T00:00:00Z\"");
  }

  @Test
  void alerts_areThoseThatArePendingOrFiring() {
    assertThat(responseOf(PATHS::alerts, QueryParams.of(), "default"))
        .startsWith(SUCCESS + "{\"alerts\":[{\"labels\"")
        .contains("\"state\":\"pending\"")
        .contains("\"alertname\":\"Up\",\"job\":\"a\",\"team\":\"y\"")
        .contains("\"state\":\"firing\"")
        .containsOnlyOnce("\"silencedBy\":[\"night\"]");
  }

  /** Each parameter is given once with each of the values that the document has for it. */
  @ParameterizedTest
  @ValueSource(strings = {"/rules", "/alerts", "/alertmanagers"})
  @Tag("slow")
  void operation_takesItsParameters_andFitsTheSchema(String name) throws Exception {
    OpenApiContract contract =
        OpenApiContract.read(
            ThirdPartyData.resolve("conformance/http-api/prometheus-openapi_3.2.yaml"));
    Operation operation =
        contract.operations().stream()
            .filter(one -> one.path().equals(name))
            .collect(onlyElement());
    PrometheusCalls.Path path =
        switch (name) {
          case "/rules" -> PATHS::groups;
          case "/alerts" -> PATHS::alerts;
          default -> PATHS::alertmanagers;
        };
    List<QueryParams> requests = new ArrayList<>(List.of(QueryParams.of()));
    for (Parameter parameter : contract.parameters(operation)) {
      parameter.examples().forEach(value -> requests.add(QueryParams.of(parameter.name(), value)));
    }
    for (QueryParams request : requests) {
      String response = responseOf(path, request, "default");
      if (request.contains("group_next_token")) {
        // The document's example is not a token that this server issued.
        assertThat(response).startsWith("400 ");
      } else {
        assertThat(response).as("%s", request).startsWith("200 ");
        assertThat(contract.violations(operation, 200, response.substring(4)))
            .as("%s", request)
            // Prometheus has no silences, so this field is an addition.
            .filteredOn(violation -> !violation.endsWith(".silencedBy: is not in the schema"))
            .isEmpty();
      }
    }
  }

  @Test
  void anotherTenant_hasNoneOfThem() {
    assertThat(responseOf(PATHS::groups, QueryParams.of(), "other"))
        .isEqualTo(SUCCESS + "{\"groups\":[]}}");
    assertThat(responseOf(PATHS::alerts, QueryParams.of(), "other"))
        .isEqualTo(SUCCESS + "{\"alerts\":[]}}");
  }

  @Test
  void alertmanagers_areAllActive() {
    assertThat(responseOf(PATHS::alertmanagers, QueryParams.of(), "default"))
        .isEqualTo(
            SUCCESS
                + "{\"activeAlertmanagers\":[{\"url\":\"http://alertmanager.example/api/v2/alerts\"}],"
                + "\"droppedAlertmanagers\":[]}}");
  }

  private static List<String> names(String json) {
    return Pattern.compile("\"name\":\"(\\w+)\"")
        .matcher(json)
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  /** Names of groups and rules; parameters are separated by semicolons. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "type=alert | first Down second Up third Down",
        "type=RECORD | first a second b",
        "rule_name[]=Down | first Down third Down",
        "rule_group[]=first;rule_group[]=third | first a Down third Down",
        "file[]=other.yml | ''",
        "match[]={team=\"x\"} | first a third Down",
        "match[]={team=\"x\"};match[]={team=\"y\"};type=alert | second Up third Down",
        "unknown=1;rule_name[]=b | second b"
      })
  void filters_omitRules_andEmptyGroups(String parameters, String names) {
    assertThat(String.join(" ", names(rules(parsed(parameters))))).isEqualTo(names);
  }

  private static QueryParams parsed(String parameters) {
    QueryParamsBuilder all = QueryParams.builder();
    Arrays.stream(parameters.split(";"))
        .map(parameter -> parameter.split("=", 2))
        .forEach(pair -> all.add(pair[0], pair[1]));
    return all.build();
  }

  @Test
  void pages_followEachOther() {
    Matcher token =
        Pattern.compile("\"groupNextToken\":\"([0-9a-f]{64})\"")
            .matcher(rules(parsed("group_limit=2")));
    assertThat(token.find()).isTrue();

    String next = rules(parsed("group_limit=2;group_next_token=" + token.group(1)));
    assertThat(names(next)).containsExactly("third", "Down");
    assertThat(next).doesNotContain("groupNextToken");
  }

  @Test
  void alerts_canBeOmitted() {
    assertThat(rules(parsed("exclude_alerts=true;type=alert")))
        .contains("\"alerts\":null")
        .doesNotContain("activeAt");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "type=x | invalid parameter \"type\": not supported value \"x\"",
        "match[]={ | invalid parameter \"match[]\"",
        "match[]={a=\"\"} | invalid parameter \"match[]\"",
        "exclude_alerts=perhaps | invalid parameter \"exclude_alerts\"",
        "group_limit=0 | group_limit needs to be greater than 0",
        "group_limit=x | group_limit needs to be a valid number",
        "group_next_token=x | group_limit needs to be present",
        "group_limit=1;group_next_token=x | were rule groups changed?"
      })
  void invalidParameter_isNamedInTheError(String parameters, String problem) {
    assertThat(rules(parsed(parameters)))
        .startsWith("400 {\"status\":\"error\",\"errorType\":\"bad_data\"")
        .contains(problem.replace("\"", "\\\""));
  }
}
