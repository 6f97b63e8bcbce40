package io.heliograph.gateway.loki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.Gateway;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.SampledLogs;
import io.heliograph.query.shard.transport.ShardDirectory;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LokiEstimatesTest {

  private static final String ACCURACY = "X-Heliograph-Accuracy";

  @Test
  @Tag("slow")
  void metricQuery_isEstimatedOnlyOnRequest_andNeverForAnAlertRule(@TempDir Path directory)
      throws Exception {
    try (QueryFixture server =
        new QueryFixture(
            directory,
            QueryFixture.TIMEOUT,
            (channel, builder) -> new Gateway(channel, InstantSource.system()).install(builder, ""),
            SampledLogs.setup(4_000),
            0,
            ShardDirectory.NONE) {}) {
      SampledLogs.send(List.of(server), 20_000, new SplittableRandom(1));
      String total = "sum(count_over_time({}[2d]))";

      assertThat(query(server, total, ACCURACY, "estimate"))
          .contains("estimated from a sample")
          .contains("\"value\"");
      assertThat(query(server, "count(" + total + ")", ACCURACY, "estimate"))
          .contains("cannot be estimated", "\"result\":[]");
      assertThat(
              List.of(
                  query(server, total, "Accept", "*/*"),
                  query(server, total, ACCURACY, "estimate", "FromAlert", "true")))
          .allSatisfy(body -> assertThat(body).contains("\"20020\"").doesNotContain("warnings"));
    }
  }

  private static String query(QueryFixture server, String query, String... headers)
      throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/loki/loki/api/v1/query?time=%d&query=%s"
                .formatted(
                    server.port(),
                    SampledLogs.DAY.getEndUnixNano(),
                    URLEncoder.encode(query, UTF_8)));
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(
              HttpRequest.newBuilder(uri).headers(headers).build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }
}
