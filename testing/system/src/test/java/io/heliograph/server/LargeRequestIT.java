package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.otlp.OtlpValues;
import io.heliograph.testkit.requests.LargeRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends the large requests that follow an outage to a server with production limits. */
@Timeout(600)
class LargeRequestIT {

  /** Both are above Armeria's default limit of 10 MiB. */
  private static final int BYTES = Rounds.of(11, 30) << 20;

  private static final int GRPC_SENDERS = Rounds.of(2, 4);
  private static final int SPANS = 18_000;
  private static final String PROTOBUF = "application/x-protobuf";
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir static Path directory;

  @Test
  void large_requests_are_accepted_on_every_path() throws Exception {
    try (HeliographServer server = RunningServer.start(directory);
        HttpClient client = HttpClient.newHttpClient()) {
      for (LargeRequest request :
          LargeRequest.toEachPath(
              BYTES, System.currentTimeMillis() / 1_000, Seeds.random("LargeRequestIT"))) {
        assertTaken(client, server.queryPort(), request);
        if (request.path().startsWith("/v1/")) {
          assertTaken(client, server.otlpHttpPort(), request);
        }
      }
    }
  }

  /** One request needs more than twice its size, so that they can't all be taken at once. */
  @Test
  void concurrent_requests_of_41_megabytes_are_all_served_with_a_heap_of_512_megabytes()
      throws Exception {
    ExportTraceServiceRequest request = backlog();
    byte[] body = distinct(request, "plain").toByteArray();
    byte[] gzip = gzip(distinct(request, "gzip").toByteArray());
    QuickJava java = QuickJava.open(directory.resolve("java"));
    try (ServerProcess process = new ServerProcess(java, directory.resolve("crowd"), directory);
        ServerClient client = process.client();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      process.start("-Xmx512m", "-XX:+ExitOnOutOfMemoryError");
      process.awaitReady();
      List<Callable<Boolean>> senders = new ArrayList<>();
      for (int i = 0; i < GRPC_SENDERS; i++) {
        ExportTraceServiceRequest own = distinct(request, "grpc-" + i);
        senders.add(() -> isTaken(client, own));
      }
      senders.add(() -> client.post("/v1/traces", PROTOBUF, body) == 200);
      senders.add(
          () -> client.post("/v1/traces", PROTOBUF, gzip, "content-encoding", "gzip") == 200);
      List<Future<?>> sent = new ArrayList<>();
      for (Callable<Boolean> sender : senders) {
        sent.add(
            threads.submit(() -> await().pollInterval(RETRY_AFTER).atMost(TIMEOUT).until(sender)));
      }
      for (Future<?> one : sent) {
        one.get();
      }

      assertThat(client.status().getStores(0).getItemCount())
          .isEqualTo((long) senders.size() * SPANS);
    }
  }

  /** The same spans from another sender, so that none of them counts as a retry. */
  private static ExportTraceServiceRequest distinct(
      ExportTraceServiceRequest request, String sender) {
    ExportTraceServiceRequest.Builder own = request.toBuilder();
    own.getResourceSpansBuilder(0)
        .getResourceBuilder()
        .addAttributesBuilder()
        .setKey("service.instance.id")
        .setValue(OtlpValues.text(sender));
    return own.build();
  }

  /** False if the sender is to come again, as exporters do. */
  private static boolean isTaken(ServerClient client, ExportTraceServiceRequest request) {
    try {
      return !client.send(request).hasPartialSuccess();
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).as(e.getMessage()).isEqualTo(Status.Code.UNAVAILABLE);
      return false;
    }
  }

  private static ExportTraceServiceRequest backlog() {
    SplittableRandom random = Seeds.random("LargeRequestIT.backlog");
    long now = ServerIT.nowUnixNanos();
    ScopeSpans.Builder scope = ScopeSpans.newBuilder();
    for (int i = 0; i < SPANS; i++) {
      byte[] id = new byte[16];
      random.nextBytes(id);
      scope.addSpans(
          Span.newBuilder()
              .setTraceId(ByteString.copyFrom(id))
              .setSpanId(ByteString.copyFrom(id, 0, 8))
              .setName("place order")
              .setStartTimeUnixNano(now + i)
              .setEndTimeUnixNano(now + i + 1_000)
              .addAttributes(
                  KeyValue.newBuilder()
                      .setKey("order.text")
                      .setValue(OtlpValues.text(("order " + i + " of XETR ").repeat(110)))));
    }
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(ResourceSpans.newBuilder().addScopeSpans(scope))
        .build();
  }

  private static byte[] gzip(byte[] body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(body);
    }
    return bytes.toByteArray();
  }

  private static void assertTaken(HttpClient client, int port, LargeRequest request)
      throws Exception {
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + request.path()))
                .version(HttpClient.Version.HTTP_1_1)
                .header("content-type", request.contentType())
                .POST(HttpRequest.BodyPublishers.ofByteArray(request.body()))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode())
        .as("%s on port %s: %s", request.path(), port, response.body())
        .isBetween(200, 204);
    assertThat(response.body()).doesNotContain("artialSuccess");
  }
}
