package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** An address that JSON is posted to, with the connections to it. Thread-safe. */
final class HttpEndpoint implements AutoCloseable {

  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;

  private static final int ANSWER_BYTES_MAX = 200;

  private final ReceiverAddress address;
  private final Duration timeout;
  private final boolean isQuoted;
  private final HttpClient client;

  /**
   * @param address with a user and a password, if they are asked for
   * @param isQuoted whether the first words of answers are read, for which the caller sets a time
   */
  HttpEndpoint(
      ReceiverAddress address, Duration timeout, Optional<SSLContext> tls, boolean isQuoted) {
    this.address = address;
    this.timeout = timeout;
    this.isQuoted = isQuoted;
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
    tls.ifPresent(builder::sslContext);
    this.client = builder.build();
  }

  /**
   * Posts a body and waits for the answer's head.
   *
   * @throws IllegalStateException if a secret can't be read
   * @throws IllegalArgumentException if the secrets make no address
   */
  Answer post(byte[] body) throws InterruptedException {
    try {
      HttpResponse<InputStream> response = client.send(request(body), BodyHandlers.ofInputStream());
      try (InputStream text = response.body()) {
        byte[] words = isQuoted ? text.readNBytes(ANSWER_BYTES_MAX) : new byte[0];
        return answer(response, new String(words, UTF_8).strip());
      }
    } catch (IOException e) {
      return Answer.failed(e);
    }
  }

  private HttpRequest request(byte[] body) {
    URI target = address.resolve();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(ReceiverAddress.withoutUser(target.toString())))
            .timeout(timeout)
            .header("Content-Type", "application/json")
            .header("User-Agent", "heliograph");
    if (target.getUserInfo() != null) {
      byte[] user = target.getUserInfo().getBytes(UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(user));
    }
    return request.POST(BodyPublishers.ofByteArray(body)).build();
  }

  private static Answer answer(HttpResponse<?> response, String words) {
    int status = response.statusCode();
    String text = "status " + status + (words.isEmpty() ? "" : ": " + words);
    if (status / 100 == 5 || status == TOO_MANY_REQUESTS || status == REQUEST_TIMEOUT) {
      return Answer.failed(text)
          .retryAfter(response.headers().firstValue("Retry-After").orElse(""), Instant.now());
    }
    return status / 100 == 2 ? Answer.taken(text) : Answer.refused(text);
  }

  /** Ends requests that are under way. */
  @Override
  public void close() {
    client.shutdownNow();
  }
}
