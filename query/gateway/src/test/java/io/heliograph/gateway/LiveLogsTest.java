package io.heliograph.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LiveLogsTest {

  private record Event(String id, String data) {}

  @Test
  void events_resumeOnAnotherServerFromTheLastEventId(@TempDir Path one, @TempDir Path other)
      throws Exception {
    try (GatewayFixture first = new GatewayFixture(one);
        GatewayFixture second = new GatewayFixture(other)) {
      send(first, 1);
      String begin = event(first, 0, "/logs/live").id();
      send(first, 2);
      String path = "/logs/live?cursor=" + begin;
      Event last = event(first, 1, path);
      assertThat(last.data()).contains("order 2 ").doesNotContain("order 1 ");

      HttpResponse<String> early = second.get(path, "Last-Event-ID", last.id());
      assertThat(early.statusCode()).isEqualTo(503);
      assertThat(early.body()).contains("this server is behind");

      send(second, 1);
      send(second, 2);
      send(second, 3);
      assertThat(event(second, 1, path, "Last-Event-ID", last.id()).data())
          .contains("order 3 ")
          .doesNotContain("order 2 ");
    }
  }

  private static void send(GatewayFixture server, int trace) {
    server.send(Signal.LOGS, QueryFixture.TENANT, Telemetry.logsOf(trace));
    server.tick();
  }

  /** Connects, reads up to the event with that index, and disconnects. */
  private static Event event(GatewayFixture server, int index, String path, String... headers)
      throws Exception {
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        Stream<String> body =
            http.send(server.request(path, headers).build(), HttpResponse.BodyHandlers.ofLines())
                .body()) {
      Iterator<String> lines = body.filter(line -> !line.isEmpty()).skip(2L * index).iterator();
      String id = lines.next();
      assertThat(id).startsWith("id: ");
      return new Event(id.substring("id: ".length()), lines.next());
    }
  }
}
