package io.heliograph.gateway;

import static io.heliograph.gateway.PrometheusFixture.END;
import static io.heliograph.gateway.PrometheusFixture.START;
import static io.heliograph.gateway.PrometheusFixture.encoded;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.OpenApiContract.Operation;
import io.heliograph.gateway.OpenApiContract.Parameter;
import io.heliograph.testkit.ThirdPartyData;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Responses conform to Prometheus's OpenAPI description. */
class PrometheusContractTest {

  @TempDir static Path directory;

  private static PrometheusFixture prometheus;
  private static OpenApiContract contract;

  @BeforeAll
  static void open() throws Exception {
    contract =
        OpenApiContract.read(
            ThirdPartyData.resolve("conformance/http-api/prometheus-openapi_3.2.yaml"));
    prometheus = new PrometheusFixture(directory);
  }

  @AfterAll
  static void close() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  /** Each parameter is given once with each of the values that the document has for it. */
  @Test
  @Tag("slow")
  void operation_takesItsParameters() throws Exception {
    TreeSet<String> served = new TreeSet<>();
    for (Operation operation : contract.operations()) {
      Map<String, String> required = new LinkedHashMap<>();
      for (Parameter parameter : contract.parameters(operation)) {
        if (parameter.isRequired()) {
          required.put(parameter.name(), parameter.examples().stream().findFirst().orElse("job"));
        }
      }
      HttpResponse<String> response = send(operation, required);
      // Remote read takes protobuf, of which the document has no example.
      if (response.statusCode() == 404 || operation.path().equals("/read")) {
        continue;
      }
      served.add(operation.toString());
      requireFit(operation, response);
      for (Parameter parameter : contract.parameters(operation)) {
        for (String example : parameter.examples()) {
          Map<String, String> given = new LinkedHashMap<>(required);
          given.put(parameter.name(), example);
          requireFit(operation, send(operation, given));
        }
      }
    }
    assertThat(served)
        .contains(
            "GET /query",
            "POST /query",
            "GET /query_range",
            "POST /query_range",
            "GET /query_exemplars",
            "POST /query_exemplars",
            "GET /series",
            "POST /series",
            "GET /labels",
            "POST /labels",
            "GET /label/{name}/values",
            "GET /metadata",
            "GET /format_query",
            "POST /format_query",
            "GET /parse_query",
            "POST /parse_query",
            "GET /status/buildinfo",
            "GET /status/tsdb",
            "GET /status/runtimeinfo",
            "GET /status/walreplay",
            "GET /features");
  }

  private static HttpResponse<String> send(Operation operation, Map<String, String> parameters)
      throws Exception {
    String path = operation.path().substring(1).replace("{name}", "job");
    String form =
        parameters.entrySet().stream()
            .map(parameter -> encoded(parameter.getKey()) + "=" + encoded(parameter.getValue()))
            .collect(Collectors.joining("&"));
    return switch (operation.method()) {
      case "get" -> prometheus.get(path + "?" + form);
      case "post" -> prometheus.post(path, form);
      default -> prometheus.get("none");
    };
  }

  private static void requireFit(Operation operation, HttpResponse<String> response) {
    assertThat(response.statusCode())
        .as(operation + " " + response.request().uri() + " " + response.body())
        .isEqualTo(200);
    assertThat(contract.violations(operation, 200, response.body()))
        .as(operation + " " + response.request().uri())
        .isEmpty();
  }

  @Test
  void response_withData_fitsTheSchema() throws Exception {
    for (String query :
        new String[] {
          "orders_placed_total",
          "orders_placed_total[5m]",
          "rate(order_latency_seconds[5m])",
          "wait[5m]",
          "1 + 1",
          "{job=\"gateway\"}",
          "none"
        }) {
      String queryString = "stats=all&query=" + encoded(query);
      requireFit("/query", "query?time=" + END + "&" + queryString);
      if (!query.endsWith("]")) {
        requireFit(
            "/query_range",
            "query_range?start=%d&end=%d&step=30&%s".formatted(START, END, queryString));
      }
    }
    String all = encoded("match[]") + "=" + encoded("{job=\"gateway\"}");
    requireFit("/series", "series?" + all);
    requireFit("/labels", "labels?limit=1&" + all);
    requireFit("/label/{name}/values", "label/__name__/values");
    requireFit("/metadata", "metadata");
    requireFit("/query_exemplars", "query_exemplars?query=order_latency_seconds_bucket");
  }

  private static void requireFit(String path, String request) throws Exception {
    requireFit(operation(path), prometheus.get(request));
  }

  private static Operation operation(String path) {
    return contract.operations().stream()
        .filter(one -> one.path().equals(path) && one.method().equals("get"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void failure_fitsTheSchema() throws Exception {
    for (String path : new String[] {"/query", "/query_range", "/series", "/parse_query"}) {
      HttpResponse<String> response =
          prometheus.get(path.substring(1) + "?query=" + encoded("sum("));
      assertThat(response.statusCode()).as(path).isEqualTo(400);
      assertThat(contract.violations(operation(path), 400, response.body())).as(path).isEmpty();
    }
  }
}
