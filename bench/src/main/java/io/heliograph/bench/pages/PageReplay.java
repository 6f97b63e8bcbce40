package io.heliograph.bench.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.GZIPInputStream;

/**
 * Sends a page's recorded requests again, without a browser. They start in the recorded order, as
 * soon as a connection is free. Confined to one thread.
 */
public final class PageReplay implements AutoCloseable {

  /** The number of connections that a browser opens to one host. */
  private static final int CONNECTIONS = 6;

  /** As in the UI's {@code HttpClient}. The time of a request includes its retries. */
  private static final int SLOT_RETRIES = 5;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final String url;
  private final String token;
  private final ExecutorService connections = Executors.newFixedThreadPool(CONNECTIONS);
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Takes the URL of the server's query port. */
  public PageReplay(String url) {
    this(url, "");
  }

  /** Sends a bearer token with each request, unless it is empty. */
  public PageReplay(String url, String token) {
    this.url = url;
    this.token = token;
  }

  /** Loads a page with a relative time range as if it were opened at {@code now}. */
  public PageLoad loadAt(RecordedPage page, Instant now) throws InterruptedException {
    Duration age = Duration.ofMillis(now.toEpochMilli() - page.openedUnixMillis());
    return load(page, page.hasFixedTimes() ? Duration.ZERO : age);
  }

  private PageLoad load(RecordedPage page, Duration shift) throws InterruptedException {
    long openedNanos = System.nanoTime();
    List<Callable<RecordedRequest>> calls = new ArrayList<>();
    for (RecordedRequest request : page.requests()) {
      calls.add(() -> send(request, shift, openedNanos));
    }
    List<RecordedRequest> replayed = new ArrayList<>();
    for (Future<RecordedRequest> call : connections.invokeAll(calls)) {
      try {
        replayed.add(call.get());
      } catch (ExecutionException e) {
        throw new IllegalStateException("replaying " + page.name() + " failed", e.getCause());
      }
    }
    return PageLoad.of(replayed);
  }

  private RecordedRequest send(RecordedRequest recorded, Duration shift, long openedNanos)
      throws InterruptedException {
    String path = TimeShift.apply(recorded.path(), shift);
    String body = TimeShift.apply(recorded.body(), shift);
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path)).timeout(TIMEOUT);
    recorded.headers().forEach(request::header);
    // As in a browser. The server encodes a shared response only once for such clients.
    request.header("accept-encoding", "gzip");
    if (!token.isEmpty()) {
      request.header("authorization", "Bearer " + token);
    }
    if (!body.isEmpty()) {
      request.POST(HttpRequest.BodyPublishers.ofString(body));
    }
    long startMillis = millisSince(openedNanos);
    int status = RecordedRequest.NO_RESPONSE;
    String text;
    try {
      HttpResponse<byte[]> response = send(request.build(), SLOT_RETRIES);
      status = response.statusCode();
      boolean isJson = response.headers().firstValue("content-type").orElse("").contains("json");
      text = isJson ? text(response) : "";
    } catch (IOException e) {
      text = e.toString();
    }
    return new RecordedRequest(
        path, recorded.headers(), body, status, text, startMillis, millisSince(openedNanos));
  }

  private HttpResponse<byte[]> send(HttpRequest request, int retries)
      throws IOException, InterruptedException {
    var response = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    boolean hasNoSlot =
        response.headers().allValues("x-heliograph-error-kind").contains("NO_FREE_SLOT");
    return hasNoSlot && retries > 0 ? send(request, retries - 1) : response;
  }

  private static String text(HttpResponse<byte[]> response) throws IOException {
    boolean isGzip = response.headers().allValues("content-encoding").contains("gzip");
    InputStream bytes = new ByteArrayInputStream(response.body());
    try (InputStream body = isGzip ? new GZIPInputStream(bytes) : bytes) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }

  @Override
  public void close() {
    connections.close();
    http.close();
  }
}
