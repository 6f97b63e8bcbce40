package io.heliograph.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Incident;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Incidents and baselines over HTTP. */
@Timeout(60)
class DetectionPathsTest {

  @TempDir static Path directory;

  private static GatewayFixture server;

  @BeforeAll
  static void open() {
    server = new GatewayFixture(directory);
    server.server.detection.put(
        Incident.newBuilder().setId("a").setSummary("ledger: errors").setOpenedUnixNano(5).build());
  }

  @AfterAll
  static void close() {
    server.close();
  }

  @Test
  void incidents_are_listed_shown_and_labelled() throws Exception {
    assertThat(server.get("/incidents?open=true&limit=5").body()).contains("ledger: errors");
    assertThat(server.get("/incidents?service=other").body()).doesNotContain("ledger");
    assertThat(server.get("/incidents/a").body()).contains("\"id\":\"a\"");
    assertThat(server.get("/incidents/b").statusCode()).isEqualTo(404);

    HttpResponse<String> labelled =
        server.post(
            "/DetectionService/LabelIncident",
            "{\"id\": \"a\", \"verdict\": \"VERDICT_NOISE\"}",
            "x-heliograph-principal",
            "ann");
    assertThat(labelled.body()).contains("VERDICT_NOISE", "\"principal\":\"ann\"");
  }

  @Test
  void model_change_records_the_caller() throws Exception {
    HttpResponse<String> changed =
        server.post(
            "/DetectionService/ChangeModel",
            "{\"action\": \"ACTION_TRY\", \"settings\": \"alone=5\"}",
            "x-heliograph-principal",
            "ann");
    assertThat(changed.body()).contains("ann: ACTION_TRY alone=5");
    assertThat(
            server
                .post("/DetectionService/ChangeModel", "{}", "x-heliograph-principal", "ann")
                .body())
        .contains("action: 0 (expected: 1 try");
  }

  @Test
  void expectation_accepts_a_kind_by_its_short_name() throws Exception {
    String path = "/expectations?service=a&start=10000000000&end=20000000000&kind=";
    assertThat(server.get(path + "server").body()).contains("\"timesUnixNano\":[\"10000000000\"]");
    assertThat(server.get(path + "SPAN_KIND_SERVER").statusCode()).isEqualTo(200);
    assertThat(server.get(path + "x").body())
        .contains("kind: 'x' (expected: internal, server, client");
    assertThat(server.get("/detection").body()).contains("a test of default");
  }

  @Test
  void expectation_of_series_is_queried_by_an_expression() throws Exception {
    String path = "/expectations/series?start=10000000000&end=20000000000&query=";
    assertThat(server.get(path + "vector(7)").body())
        .contains("\"timesUnixNano\":[\"10000000000\",\"20000000000\"]", "\"seen\":[7.0,7.0]");
    assertThat(server.get(path + "sum(").body()).contains("query: ");
  }

  @Test
  void calendar_is_returned() throws Exception {
    assertThat(server.get("/calendar").body()).contains("\"timeZone\":\"UTC\"");
  }
}
