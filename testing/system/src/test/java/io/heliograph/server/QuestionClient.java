package io.heliograph.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.Channel;
import io.heliograph.server.TenantQuestions.Question;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.util.Iterator;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends the requests of {@code tenant-questions.txt} with one token. Thread-safe. */
record QuestionClient(
    HttpClient http,
    ReflectedGrpc grpc,
    Channel connection,
    int port,
    String token,
    boolean isStrong) {
  /** A gRPC or an HTTP error. */
  static final Pattern FAILED = Pattern.compile("(?s)([A-Z_]+|[45]\\d\\d): .*");

  /** Differs from server to server and from one call to the next. */
  static final Pattern VOLATILE =
      Pattern.compile(
          "\"(?:elapsedNanos|evaluationNanos|nanos|execTime|startUnixNano|changedUnixNano|\\w+Address)\":\"?[^\",}]*\"?"
              + "|\"position\":\\[[^]]*]|\"ingestLog\":\\{[^}]*}");

  /** The whole response; a failure matches {@link #FAILED}. */
  String response(Question question) throws IOException, InterruptedException {
    if (question.isHttp()) {
      HttpResponse<String> response =
          http.send(request(question), HttpResponse.BodyHandlers.ofString(ISO_8859_1));
      return response.statusCode() == 200
          ? response.body()
          : response.statusCode() + ": " + response.body();
    }
    StringBuilder response = new StringBuilder();
    call(question).forEachRemaining(response::append);
    return response.toString();
  }

  /** Collects the messages of a tail, from now on. */
  Queue<String> follow(Question question) {
    Queue<String> received = new ConcurrentLinkedQueue<>();
    if (question.subject().endsWith("/tail")) {
      var _ =
          http.newWebSocketBuilder()
              .header("authorization", "Bearer " + token)
              .buildAsync(
                  URI.create("ws://127.0.0.1:" + port + question.request()), new Texts(received));
    } else {
      Thread.ofVirtual().start(() -> read(question, received));
    }
    return received;
  }

  private void read(Question question, Queue<String> received) {
    try {
      Iterator<String> messages =
          question.isHttp()
              ? http.send(request(question), HttpResponse.BodyHandlers.ofLines()).body().iterator()
              : call(question);
      messages.forEachRemaining(received::add);
    } catch (IOException | InterruptedException | UncheckedIOException e) {
      // The end of the test.
    }
  }

  private Map<String, String> headers() {
    return GatedServer.with(
        GatedServer.bearer(token), "x-heliograph-consistency", isStrong ? "strong" : "default");
  }

  private HttpRequest request(Question question) {
    return GatedServer.request(port, "GET", question.request(), "", headers());
  }

  private Iterator<String> call(Question question) throws IOException {
    return grpc.call(
        GatedServer.with(connection, headers()), question.subject(), question.request());
  }

  private record Texts(Queue<String> received) implements WebSocket.Listener {
    @Override
    public @Nullable CompletionStage<?> onText(
        WebSocket socket, CharSequence part, boolean isLast) {
      received.add(part.toString());
      socket.request(1);
      return null;
    }
  }
}
