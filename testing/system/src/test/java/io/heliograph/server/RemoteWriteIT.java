package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.prometheus.HistogramSample;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.PrometheusSeries.Exemplar;
import io.heliograph.testkit.prometheus.PrometheusSeries.Metadata;
import io.heliograph.testkit.prometheus.PrometheusSeries.Sample;
import io.heliograph.testkit.prometheus.RemoteWrite;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Samples sent by Prometheus remote write can be queried with PromQL. */
@Timeout(120)
class RemoteWriteIT {

  private static final String VERSION_2 =
      "application/x-protobuf;proto=io.prometheus.write.v2.Request";

  private static final int COUNTER = 1;
  private static final int HISTOGRAM = 3;

  @TempDir static Path directory;

  private static final long TIME = System.currentTimeMillis() / 1000 * 1000;
  private static HeliographServer server;
  private static ServerClient client;

  @BeforeAll
  static void start() throws Exception {
    server = RunningServer.start(directory);
    client = ServerClient.of(server);
    write(
        VERSION_2,
        RemoteWrite.version2(
            List.of(
                // Names that would be others if they came from OpenTelemetry.
                series(Map.of("__name__", "requests", "_a", "1", "job", "shop/web"), 3)
                    .described(COUNTER, "Requests.", "seconds"),
                series(Map.of("__name__", "x_bucket", "le", "0.5"), 4)
                    .described(HISTOGRAM, "", "")
                    .with(
                        new Exemplar(
                            new TreeMap<>(Map.of("trace_id", "5b8efff798038103d269b633813fc60c")),
                            TIME,
                            0.25)),
                series(Map.of("__name__", "gone"), 1),
                PrometheusSeries.of(
                    Map.of("__name__", "gone"), new Sample(TIME + 1, 0, 0x7ff0000000000002L)),
                PrometheusSeries.of(Map.of("__name__", "sizes"))
                    .described(HISTOGRAM, "", "")
                    .with(
                        new HistogramSample(
                            TIME,
                            0,
                            false,
                            0,
                            7,
                            12.5,
                            0,
                            0,
                            new TreeMap<>(),
                            new TreeMap<>(Map.of(1, 4.0, 3, 3.0)),
                            List.of())))));
    write(
        "application/x-protobuf",
        RemoteWrite.version1(List.of(series(Map.of("__name__", "a__b", "http.method", "GET"), 5))));
    write("application/x-protobuf", RemoteWrite.metadata("a__b", new Metadata(2, "Help.", "")));
  }

  @AfterAll
  static void stop() {
    client.close();
    server.close();
  }

  private static PrometheusSeries series(Map<String, String> labels, double value) {
    return PrometheusSeries.of(labels, new Sample(TIME, 0, Double.doubleToRawLongBits(value)));
  }

  private static void write(String type, byte[] body) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.queryPort() + "/prometheus/api/v1/write"))
            .header("Content-Type", type)
            .header("Content-Encoding", "snappy")
            .POST(HttpRequest.BodyPublishers.ofByteArray(RemoteWrite.snappy(body)))
            .build();
    try (HttpClient sender = HttpClient.newHttpClient()) {
      HttpResponse<String> response = sender.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
    }
  }

  /** The result of a query at a time just after the samples. */
  private static String result(String query) throws Exception {
    String body =
        client
            .get(
                "/prometheus/api/v1/query?time="
                    + (TIME / 1000 + 1)
                    + "&query="
                    + URLEncoder.encode(query, StandardCharsets.UTF_8))
            .body();
    int result = body.indexOf("\"result\":");
    return result < 0 ? body : body.substring(result + 9, body.lastIndexOf('}') - 1);
  }

  private static String vector(String labels, int value) {
    return "[{\"metric\":{%s},\"value\":[%d,\"%d\"]}]".formatted(labels, TIME / 1000 + 1, value);
  }

  @Test
  void names_are_those_that_were_sent() throws Exception {
    assertThat(result("requests"))
        .isEqualTo(vector("\"__name__\":\"requests\",\"_a\":\"1\",\"job\":\"shop/web\"", 3));
    assertThat(result("{job=\"shop/web\"}"))
        .isEqualTo(vector("\"__name__\":\"requests\",\"_a\":\"1\",\"job\":\"shop/web\"", 3));
    assertThat(result("{__name__=~\"a.+b\"}"))
        .isEqualTo(vector("\"__name__\":\"a__b\",\"http.method\":\"GET\"", 5));
  }

  /** The exemplar is on a point of its own, which must not look like the end of the series. */
  @Test
  void sample_with_an_exemplar_stays() throws Exception {
    assertThat(result("x_bucket")).isEqualTo(vector("\"__name__\":\"x_bucket\",\"le\":\"0.5\"", 4));
  }

  @Test
  void late_metadata_describes_the_existing_series() throws Exception {
    byte[] sample = RemoteWrite.version1(List.of(series(Map.of("__name__", "late_total"), 1)));
    write("application/x-protobuf", sample);
    assertThat(result("late_total")).isEqualTo(vector("\"__name__\":\"late_total\"", 1));

    write(
        "application/x-protobuf",
        RemoteWrite.metadata("late_total", new Metadata(COUNTER, "Late.", "")));
    write("application/x-protobuf", sample);

    assertThat(result("late_total")).isEqualTo(vector("\"__name__\":\"late_total\"", 1));
    assertThat(client.get("/prometheus/api/v1/metadata?metric=late_total").body())
        .contains("[{\"type\":\"counter\",\"unit\":\"\",\"help\":\"Late.\"}]");
    assertThat(client.get("/prometheus/api/v1/status/tsdb?limit=100").body())
        .contains("{\"name\":\"late_total\",\"value\":1}");
  }

  @Test
  void stale_marker_ends_the_series() throws Exception {
    assertThat(result("gone")).isEqualTo("[]");
  }

  @Test
  void native_histogram_has_its_buckets() throws Exception {
    assertThat(result("sizes"))
        .contains("\"count\":\"7\",\"sum\":\"12.5\"")
        .contains("[[0,\"1\",\"2\",\"4\"],[0,\"4\",\"8\",\"3\"]]");
  }
}
