package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.GetStatusResponse;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Exporters and query clients of many tenants, and the server's peak usage. Confined to one thread.
 */
final class TenantTraffic implements AutoCloseable {

  private static final int EXPORTERS = 16;

  private static final List<String> QUERIES =
      List.of(
          "/tempo/api/search?q=%7Bstatus%3Derror%7D",
          "/loki/loki/api/v1/query_range?query=%7Bservice_name%3D~%22.%2B%22%7D%7C%3D%22order%22",
          "/prometheus/api/v1/query?query=count(%7B__name__%3D~%22.%2B%22%7D)",
          "/jaeger/api/services");

  private final ServerProcess server;
  private final int tenants;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService exporters = Executors.newFixedThreadPool(EXPORTERS);
  private final ExecutorService queries = Executors.newVirtualThreadPerTaskExecutor();
  private final AtomicLong successfulQueries = new AtomicLong();
  private final AtomicLong failedQueries = new AtomicLong();
  private final AtomicLong peakAnonymousKib = new AtomicLong();
  private final AtomicLong peakThreads = new AtomicLong();
  private Future<?> queryLoop = CompletableFuture.completedFuture(null);
  private volatile boolean isQuerying = true;

  TenantTraffic(ServerProcess server, int tenants) {
    this.server = server;
    this.tenants = tenants;
  }

  /**
   * Starts clients that all query at the same time, and then pause for three times as long.
   *
   * <p>A server lets queries come before indexing on a quarter of its cores. With simulated
   * processors, that exceeds the real cores, so queries without a pause would stop the indexing.
   */
  void startQueries(int clients) {
    queryLoop =
        queries.submit(() -> {
          for (long first = 0; isQuerying; first += clients) {
            long startNanos = System.nanoTime();
            query(first, clients, clients);
            LockSupport.parkNanos(3 * (System.nanoTime() - startNanos));
          }
          return null;
        });
  }

  /** Runs every query for every tenant without a pause, which fills the caches. */
  void queryAllTenants(int clients) throws InterruptedException, ExecutionException {
    query(0, tenants * QUERIES.size(), clients);
  }

  private void query(long first, int count, int clients)
      throws InterruptedException, ExecutionException {
    AtomicLong next = new AtomicLong(first);
    Callable<@Nullable Void> client =
        () -> {
          for (long number = next.getAndIncrement();
              number < first + count;
              number = next.getAndIncrement()) {
            query(number);
          }
          return null;
        };
    for (Future<?> ended : queries.invokeAll(Collections.nCopies(clients, client))) {
      ended.get();
    }
  }

  private void query(long number) throws IOException, InterruptedException {
    String path = QUERIES.get((int) (number % QUERIES.size()));
    int tenant = (int) (number / QUERIES.size() % tenants);
    int status =
        http.send(
                request(server.queryPort(), path, tenant).build(),
                HttpResponse.BodyHandlers.discarding())
            .statusCode();
    assertThat(status).as(path).isIn(200, 429, 503, 504);
    (status == 200 ? successfulQueries : failedQueries).incrementAndGet();
    sampleUsage();
  }

  private void sampleUsage() throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + server.pid() + "/status"))) {
      if (line.startsWith("RssAnon:") || line.startsWith("Threads:")) {
        long value = Long.parseLong(line.replaceAll("\\D", ""));
        (line.startsWith("Threads:") ? peakThreads : peakAnonymousKib)
            .accumulateAndGet(value, Math::max);
      }
    }
  }

  void stopQueries() throws InterruptedException, ExecutionException {
    isQuerying = false;
    queryLoop.get();
  }

  /** Sends the same three requests for every tenant, and waits for their acknowledgements. */
  void sendForAll(Message traces, Message logs, Message metrics)
      throws InterruptedException, ExecutionException {
    byte[] traceBytes = traces.toByteArray();
    byte[] logBytes = logs.toByteArray();
    byte[] metricBytes = metrics.toByteArray();
    List<Future<?>> sent = new ArrayList<>();
    for (int next = 0; next < tenants; next++) {
      int tenant = next;
      sent.add(
          exporters.submit(() -> {
            export("/v1/traces", tenant, traceBytes);
            export("/v1/logs", tenant, logBytes);
            export("/v1/metrics", tenant, metricBytes);
          }));
    }
    for (Future<?> requests : sent) {
      requests.get();
    }
  }

  /** Retries under backpressure, as an exporter does. */
  private void export(String path, int tenant, byte[] body) {
    HttpRequest request =
        request(server.httpPort(), path, tenant)
            .header("content-type", "application/x-protobuf")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    HttpResponse<String> response =
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .atMost(Duration.ofMinutes(5))
            .until(
                () -> http.send(request, HttpResponse.BodyHandlers.ofString()),
                last -> last.statusCode() != 503);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }

  /** Returns whether the stores committed all acknowledged data before the server's timeout. */
  boolean flush() throws IOException {
    sampleUsage();
    try (ServerClient client = server.client()) {
      var _ = client.admin().flush(FlushRequest.getDefaultInstance());
      return true;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  GetStatusResponse status(int tenant) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            request(server.queryPort(), "/api/heliograph/v1/status", tenant).build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(200);
    GetStatusResponse.Builder status = GetStatusResponse.newBuilder();
    JsonFormat.parser().ignoringUnknownFields().merge(response.body(), status);
    return status.build();
  }

  private static HttpRequest.Builder request(int port, String path, int tenant) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .header("x-scope-orgid", "team-" + tenant);
  }

  long successfulQueries() {
    return successfulQueries.get();
  }

  long failedQueries() {
    return failedQueries.get();
  }

  long peakAnonymousMib() {
    return peakAnonymousKib.get() >> 10;
  }

  long peakThreads() {
    return peakThreads.get();
  }

  @Override
  public void close() {
    isQuerying = false;
    exporters.shutdownNow();
    queries.shutdownNow();
    http.shutdownNow();
  }
}
