package io.heliograph.bench.pages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.bench.pages.Problem.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

final class PageReplayTest {

  /** A multiple of 30 s. */
  private static final long NOON = 1_798_804_800;

  private static final Duration SHIFT = Duration.ofSeconds(70);

  private final AtomicInteger busyResponses = new AtomicInteger();
  private final List<String> received = new CopyOnWriteArrayList<>();

  @Test
  void alignedTimes_moveByWholeSteps_andTheRangeReachesThePresent() {
    assertThat(TimeShift.apply(range(0, 900, 30), SHIFT)).isEqualTo(range(60, 990, 30));
  }

  @Test
  void otherTimes_moveByTheShift() {
    assertThat(TimeShift.apply(range(0, 907, 30), SHIFT)).isEqualTo(range(60, 977, 30));
    assertThat(TimeShift.apply(range(7, 907, 0), SHIFT)).isEqualTo(range(77, 977, 0));
  }

  @Test
  void sharedRequestsOfTwoViewers_stayIdentical() {
    assertThat(TimeShift.apply(range(0, 900, 0), Duration.ofSeconds(73)))
        .isEqualTo(TimeShift.apply(range(0, 900, 0), Duration.ofSeconds(78)))
        .isEqualTo(range(70, 980, 0));
  }

  @Test
  void idsAndOpenBounds_stay() {
    String request =
        "{\"traceId\":\"ab1798804800000000000cdef0123456\",\"range\":{\"startUnixNano\":\"0\"}}";

    assertThat(TimeShift.apply(request, SHIFT)).isEqualTo(request);
  }

  @Test
  void replay_sendsTheRecordedRequestsAtThePresent_andJudgesTheNewResponses() throws Exception {
    PageLoad load = replay("/logs");

    assertThat(received)
        .containsExactlyInAnyOrder(
            "POST /histogram shop " + range(70, 970, 0),
            "GET /skeleton?end=" + nanos(970) + " shop ");
    assertThat(load.problems())
        .containsExactly(new Problem(Kind.PARTIAL, "/histogram: [\"limit\"]"));
  }

  @Test
  void trace_keepsItsTimes() throws Exception {
    var _ = replay("/trace/$traceId");

    assertThat(received).contains("POST /histogram shop " + range(0, 900, 0));
  }

  @Test
  void requestWithoutAQuerySlot_isSentAgain() throws Exception {
    busyResponses.set(5);

    assertThat(replay("/logs").problems()).extracting(Problem::kind).containsExactly(Kind.PARTIAL);
    assertThat(received).hasSize(7);
  }

  private PageLoad replay(String route) throws IOException, InterruptedException {
    Instant opened = Instant.ofEpochSecond(NOON + 900);
    List<RecordedRequest> requests =
        List.of(
            request("/histogram", range(0, 900, 0)), request("/skeleton?end=" + nanos(900), ""));
    RecordedPage page = new RecordedPage(route, opened.toEpochMilli(), 0, requests, "", List.of());
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    try (PageReplay replay = new PageReplay("http://127.0.0.1:" + server.getAddress().getPort())) {
      return replay.loadAt(page, opened.plus(SHIFT));
    } finally {
      server.stop(0);
    }
  }

  /** Responds to a POST with a partial result, and to a GET with bytes that are not JSON. */
  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String tenant = exchange.getRequestHeaders().getFirst("x-scope-orgid");
      received.add(
          "%s %s %s %s"
              .formatted(exchange.getRequestMethod(), exchange.getRequestURI(), tenant, body));
      String type = body.isEmpty() ? "application/octet-stream" : "application/json";
      String response = body.isEmpty() ? "HSK" : "{\"statistics\":{\"warnings\":[\"limit\"]}}";
      exchange.getResponseHeaders().add("content-type", type);
      boolean isBusy = busyResponses.getAndDecrement() > 0;
      if (isBusy) {
        exchange.getResponseHeaders().add("x-heliograph-error-kind", "NO_FREE_SLOT");
      }
      exchange
          .getResponseHeaders()
          .add("content-encoding", exchange.getRequestHeaders().getFirst("accept-encoding"));
      exchange.sendResponseHeaders(isBusy ? 429 : 200, 0);
      try (var gzip = new GZIPOutputStream(exchange.getResponseBody())) {
        gzip.write((isBusy ? "server busy" : response).getBytes(UTF_8));
      }
    }
  }

  private static RecordedRequest request(String path, String body) {
    return new RecordedRequest(path, Map.of("x-scope-orgid", "shop"), body, 200, "{}", 0, 1);
  }

  /** A request's body, with times in seconds after noon. */
  private static String range(long start, long end, long stepSeconds) {
    return "{\"range\":{\"startUnixNano\":\"%d\",\"endUnixNano\":\"%d\"},\"stepNanos\":\"%d\"}"
        .formatted(nanos(start), nanos(end), stepSeconds * 1_000_000_000);
  }

  private static long nanos(long secondsAfterNoon) {
    return (NOON + secondsAfterNoon) * 1_000_000_000;
  }
}
