package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.heliograph.server.TenantQuestions.Kind;
import io.heliograph.server.TenantQuestions.Question;
import io.heliograph.server.storage.Closeables;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Sends the queries of {@code tenant-questions.txt}, which has one for each method and path of each
 * API. It discards their responses, or never reads them. Thread-safe, except for {@link #stall}.
 */
final class ExtremeReads implements AutoCloseable {

  static final String OK = "OK";

  /** Formats such as Jaeger's have no place for an error after their first part. */
  private static final String ABORTED = "aborted after the response had started";

  /** A result, or an error of the server that tells the client what to do. */
  static final Pattern CLEAR =
      Pattern.compile(
          "(?s)OK|"
              + ABORTED
              + "|(4\\d\\d|50[34]|INVALID_ARGUMENT|NOT_FOUND|FAILED_PRECONDITION|OUT_OF_RANGE"
              + "|RESOURCE_EXHAUSTED|UNAVAILABLE|DEADLINE_EXCEEDED): (?!CallOptions deadline).*");

  private static final Pattern CHANGES_DATA = Pattern.compile(".*/(Delete|Update|Keep|Change).*");

  /** The file's queries have the default limits. */
  private static final List<String> LARGE_RESULTS =
      List.of(
          GatedServer.API + "logs?limit=1000",
          GatedServer.API + "traces?limit=1000",
          "/loki/loki/api/v1/query_range?query=%7B%7D%7Cjson&limit=5000",
          "/jaeger/api/traces?service=zebra-shop&limit=1000",
          "/zipkin/api/v2/traces?limit=1000",
          "/prometheus/api/v1/query?query=%7Bjob%3D~%22.%2B%22%7D%5B1h%5D",
          "/prometheus/federate?match%5B%5D=%7Bjob%3D~%22.%2B%22%7D");

  private static final int ERROR_BYTES = 500;

  private final Closeables stalled = new Closeables();
  private final RawClient client;
  private final ReflectedGrpc grpc;

  ExtremeReads(RawClient client) throws Exception {
    this.client = client;
    this.grpc = ReflectedGrpc.of(client.query("default"));
  }

  static List<Question> all(Kind kind) throws IOException {
    List<Question> questions = new ArrayList<>(TenantQuestions.all());
    LARGE_RESULTS.forEach(path -> questions.add(new Question(Kind.DATA, path, path)));
    for (var signal : ExtremeShapes.SIGNALS) {
      String selection = "{\"selection\":{\"signal\":\"%s\"}}".formatted(signal);
      questions.add(new Question(Kind.DATA, "heliograph.v1.ExportService/ReadExport", selection));
    }
    questions.removeIf(one -> one.kind() != kind || CHANGES_DATA.matcher(one.subject()).matches());
    return questions;
  }

  /**
   * Reads a whole response.
   *
   * @param prefersJson whether to call a method of the native API over HTTP
   * @return {@link #OK}, or the status and the start of an error
   */
  String read(String tenant, Question question, boolean prefersJson)
      throws IOException, InterruptedException {
    if (question.isHttp()) {
      return read(tenant, "GET", question.request(), "");
    }
    if (prefersJson && question.subject().startsWith("heliograph.v1.")) {
      String path = question.subject().replace("heliograph.v1.", GatedServer.API);
      return read(tenant, "POST", path, question.request());
    }
    try {
      ClientCalls.blockingServerStreamingCall(
              client.query(tenant),
              RawClient.method(question.subject()),
              RawClient.deadline(),
              grpc.request(question.subject(), question.request()).toByteArray())
          .forEachRemaining(_ -> {});
      return OK;
    } catch (StatusRuntimeException e) {
      return e.getStatus().getCode() + ": " + e.getStatus().getDescription();
    }
  }

  String read(String tenant, String method, String path, String json) throws InterruptedException {
    HttpRequest request =
        GatedServer.request(
            client.server.queryPort(), method, path, json, Map.of("x-scope-orgid", tenant));
    try {
      HttpResponse<InputStream> response =
          client.http.send(
              HttpRequest.newBuilder(request, (_, _) -> true).timeout(RawClient.TIMEOUT).build(),
              HttpResponse.BodyHandlers.ofInputStream());
      try (InputStream body = response.body()) {
        String start = new String(body.readNBytes(ERROR_BYTES), UTF_8);
        body.transferTo(OutputStream.nullOutputStream());
        return response.statusCode() / 100 == 2 ? OK : response.statusCode() + ": " + start;
      } catch (IOException e) {
        return response.statusCode() == 200 ? ABORTED : e.toString();
      }
    } catch (IOException e) {
      return e.toString();
    }
  }

  /** Sends a request, and reads none of its response until this client is closed. */
  void stall(String tenant, Question question) throws IOException {
    if (question.isHttp()) {
      Socket socket = stalled.add(new Socket());
      socket.setReceiveBufferSize(4 << 10);
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), client.server.queryPort()));
      String upgrade =
          """
          Connection: Upgrade\r
          Upgrade: websocket\r
          Sec-WebSocket-Version: 13\r
          Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
          """;
      String request =
          "GET %s HTTP/1.1\r\nHost: 127.0.0.1\r\nx-scope-orgid: %s\r\n%s\r\n"
              .formatted(
                  question.request(), tenant, question.subject().endsWith("/tail") ? upgrade : "");
      socket.getOutputStream().write(request.getBytes(UTF_8));
    } else {
      ClientCall<byte[], byte[]> call =
          client.query(tenant).newCall(RawClient.method(question.subject()), CallOptions.DEFAULT);
      call.start(new ClientCall.Listener<>() {}, new Metadata());
      call.sendMessage(grpc.request(question.subject(), question.request()).toByteArray());
      call.halfClose();
      var _ = stalled.<AutoCloseable>add(() -> call.cancel("the test has ended", null));
    }
  }

  @Override
  public void close() {
    stalled.close();
  }
}
