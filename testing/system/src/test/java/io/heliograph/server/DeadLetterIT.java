package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.ForwardingConsumer;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.server.storage.DirectoryVerifier;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A request triggers a bug in a store. The store dead-letters it, continues, and reports the
 * failure.
 */
@Timeout(180)
class DeadLetterIT {

  @TempDir Path directory;

  private final NumberedRequests requests = new NumberedRequests(InstantSource.system());

  /** Frames of time may come before the first request. */
  private final CompletableFuture<LogPosition> breaking = new CompletableFuture<>();

  /** Breaks at the first request, before that has changed anything. */
  private final class Fragile extends ForwardingConsumer {

    Fragile(LogConsumer store) {
      super(store);
    }

    @Override
    public void apply(IngestFrame frame, LogPosition position) {
      if (frame.kind() == FrameKind.TRACES && breaking.complete(position)) {
        throw new IllegalStateException("a bug");
      }
      super.apply(frame, position);
    }

    @Override
    public void rollBack() {}
  }

  private List<LogConsumer> fragile(List<LogConsumer> stores) {
    return stores.stream()
        .map(store -> store.name().equals("traces") ? new Fragile(store) : store)
        .toList();
  }

  private String frameName() {
    assertThat(breaking).isCompleted();
    return "traces-0-" + breaking.join().offset();
  }

  private static HttpResponse<String> get(HeliographServer server, String path) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.queryPort() + path);
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }
  }

  @Test
  void request_thatBreaksAStore_isNamedEverywhere_andTheNextOneIsFound() throws Exception {
    Path data = directory.resolve("data");
    try (HeliographServer server = RunningServer.start(data, Map.of(), this::fragile);
        ServerClient client = ServerClient.of(server)) {
      var _ = client.send(requests.trace(0));
      var _ = client.send(requests.trace(NumberedRequests.ROUND));
      ByteString traceId =
          requests.trace(0).getResourceSpans(0).getScopeSpans(0).getSpans(0).getTraceId();
      assertThat(spanIds(client.trace(traceId)))
          .containsExactlyInAnyOrderElementsOf(
              spanIds(requests.trace(NumberedRequests.ROUND).getResourceSpansList()));
      HttpResponse<String> ready = get(server, "/readyz");
      assertThat(ready.statusCode()).isEqualTo(200);
      assertThat(ready.body()).startsWith("ready\nset aside: ").contains("a bug", frameName());
      assertThat(get(server, "/api/heliograph/v1/status").body())
          .contains("\"setAsideFrames\"", frameName() + ".frame");
      assertThat(get(server, "/metrics").body())
          .containsPattern("heliograph_store_frames_set_aside\\{.*store=\"traces\".*} 1");
    }
    List<String> lines = new ArrayList<>();
    assertThat(DirectoryVerifier.verify(data, lines::add)).isEqualTo(1);
    assertThat(lines.getFirst())
        .startsWith("set aside: ")
        .contains(frameName() + ".frame", "a bug");
  }

  private static List<ByteString> spanIds(List<ResourceSpans> resources) {
    return resources.stream()
        .flatMap(resource -> resource.getScopeSpansList().stream())
        .flatMap(scope -> scope.getSpansList().stream())
        .map(Span::getSpanId)
        .toList();
  }
}
