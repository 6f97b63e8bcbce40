package io.heliograph.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.query.Telemetry;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gap of the ingest log marks only the responses about its time, and hides no trace. */
class GapApiTest {

  private static final String WARNING = "no longer in the ingest log";
  private static final String API = "/api/heliograph/v1";
  private static final long START = Telemetry.START_UNIX_NANOS;
  private static final long HOUR = Duration.ofHours(1).toNanos();
  private static final String ID = Telemetry.traceIdText(3);
  private static final List<String> LOOK_UPS =
      List.of(
          API + "/traces/",
          "/tempo/api/traces/",
          "/tempo/api/v2/traces/",
          "/jaeger/api/traces/",
          "/zipkin/api/v2/trace/");

  @TempDir private Path directory;

  private GatewayFixture fixture;

  @BeforeEach
  void open() {
    fixture = new GatewayFixture(directory);
    Telemetry.send(fixture);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /** The headers and the body of a response with the given status. */
  private String get(String path, int status) throws Exception {
    HttpResponse<String> response = fixture.send(fixture.at(path));
    assertThat(response.statusCode()).as(path + ": " + response.body()).isEqualTo(status);
    return response.headers() + response.body();
  }

  @Test
  void gap_at_another_time_marks_no_response() throws Exception {
    fixture.gap(START - 2 * HOUR, START - HOUR);
    String range = "start=" + START + "&end=" + (START + HOUR);

    for (String path : LOOK_UPS) {
      assertThat(get(path + ID, 200)).as(path).contains("place").doesNotContain(WARNING);
    }
    for (String path :
        List.of(
            "/traces?" + range,
            "/notes?" + range,
            "/logs?trace_id=" + ID,
            "/traces/" + ID + "/correlated")) {
      assertThat(get(API + path, 200)).as(path).doesNotContain(WARNING);
    }
    assertThat(get(API + "/traces?start=" + (START - 3 * HOUR), 200)).contains(WARNING);
  }

  @Test
  void trace_that_overlaps_a_gap_is_returned_with_a_warning() throws Exception {
    fixture.gap(START, START + HOUR);

    for (String path : LOOK_UPS) {
      assertThat(get(path + ID, 200)).as(path).contains("place", WARNING);
    }
    assertThat(get(API + "/traces/" + ID + "/correlated", 200)).contains("log records: " + WARNING);
  }

  @Test
  void unknown_trace_is_not_found_instead_of_unavailable() throws Exception {
    fixture.gap(START - 2 * HOUR, START - HOUR);
    String unknown = "f".repeat(32);

    assertThat(get(API + "/traces/" + unknown, 404)).contains(WARNING);
    assertThat(get("/tempo/api/traces/" + unknown, 404)).contains(WARNING);
    assertThat(get("/jaeger/api/traces/" + unknown, 404)).contains("No traces found");
    assertThat(get("/zipkin/api/v2/trace/" + unknown, 404)).contains("not found");
  }
}
