package io.heliograph.bench.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.query.ReadTimer;
import io.heliograph.bench.query.Samples;
import io.heliograph.bench.query.Samples.PointTimes;
import io.heliograph.bench.result.Figure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a dashboard's queries over otlpload's metrics against any server with the Prometheus HTTP
 * API. Confined to one thread.
 */
final class Dashboard {

  private static final int STEP_SECONDS = 15;

  /** The reads per panel. This is low because one of the queries takes a second. */
  private static final int READS = 30;

  /** The panels' queries, by title. */
  private static final Map<String, String> PANELS = new LinkedHashMap<>();

  static {
    PANELS.put("panel: rate by service", "sum by (job) (rate(system_network_io_bytes_total[5m]))");
    PANELS.put(
        "panel: 99th percentile by service",
        "histogram_quantile(0.99,"
            + " sum by (job, le) (rate(http_server_request_duration_seconds_bucket[5m])))");
    PANELS.put(
        "panel: 99th percentile, exponential histogram",
        "histogram_quantile(0.99, sum by (job) (rate(trading_order_latency_milliseconds[5m])))");
    PANELS.put("panel: five deepest books", "topk(5, avg_over_time(trading_book_depth[10m]))");
    PANELS.put("panel: number of series", "count({__name__=~\".+\"})");
  }

  private final String api;
  private final HttpClient http = HttpClient.newHttpClient();

  /**
   * @param api the API's base URL, such as {@code http://127.0.0.1:9090/api/v1}
   */
  Dashboard(String api) {
    this.api = api;
  }

  /** Measures each panel's query over the time range of the file's data points. */
  void measure(String subject, RequestFile file, List<Figure> figures) {
    PointTimes times = Samples.pointTimes(file);
    ReadTimer timer = new ReadTimer(subject, figures);
    PANELS.forEach((panel, query) -> {
      String range =
          "start=%d&end=%d&step=%d&query=%s"
              .formatted(
                  times.first().getEpochSecond(),
                  times.last().getEpochSecond(),
                  STEP_SECONDS,
                  URLEncoder.encode(query, UTF_8));
      timer.time(panel, "", Collections.nCopies(READS, range), this::hasResult);
    });
  }

  private boolean hasResult(String range) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(api + "/query_range?" + range)).build();
    try {
      String body = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      return body.startsWith("{\"status\":\"success\"") && body.contains("\"values\":");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("dashboard: interrupted", e);
    }
  }
}
