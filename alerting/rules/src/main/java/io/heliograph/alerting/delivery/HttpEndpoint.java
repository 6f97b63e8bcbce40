package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.Authenticator.RequestorType;
import java.net.MalformedURLException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/**
 * An address that requests are posted to, with the connections to it. Redirects are never followed,
 * and a {@link DeliveryResult} never contains text from the response. Thread-safe.
 */
final class HttpEndpoint implements AutoCloseable {

  private static final int PROXY_AUTHENTICATION_REQUIRED = 407;
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;

  private static final int BODY_BYTES_MAX = 64 << 10;

  private final ReceiverAddress address;
  private final String path;
  private final Duration timeout;
  private final HttpClient client;

  /**
   * @param address the URL, with a user and a password, if the endpoint requires them
   * @param path the path to append after secrets are expanded, unless the address already has it;
   *     empty to use the address unchanged
   */
  HttpEndpoint(ReceiverAddress address, String path, Duration timeout, Optional<SSLContext> tls) {
    this.address = address;
    this.path = path;
    this.timeout = timeout;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(timeout);
    tls.ifPresent(builder::sslContext);
    this.client = builder.build();
  }

  /**
   * Posts JSON and waits for the response headers.
   *
   * @throws IllegalStateException if a secret can't be read, or the destination is rejected
   * @throws IllegalArgumentException if the address is invalid after expanding secrets
   */
  DeliveryResult post(byte[] body) throws InterruptedException {
    HttpRequest request = request("application/json", body);
    try {
      HttpResponse<InputStream> response = send(request, BodyHandlers.ofInputStream());
      response.body().close();
      return classify(response);
    } catch (IOException e) {
      Proxy proxy = ProxySelector.getDefault().select(request.uri()).getFirst();
      String route = proxy.type() == Proxy.Type.HTTP ? " (through the proxy)" : "";
      return DeliveryResult.failed(DeliveryResult.failed(e).text() + route);
    }
  }

  /** Posts a URL-encoded form and reads the whole response. Also throws like {@link #post}. */
  HttpResponse<byte[]> postForm(String form) throws IOException, InterruptedException {
    return send(
        request("application/x-www-form-urlencoded", form.getBytes(UTF_8)),
        BodyHandlers.limiting(BodyHandlers.ofByteArray(), BODY_BYTES_MAX));
  }

  private <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
      throws IOException, InterruptedException {
    Future<HttpResponse<T>> response = client.sendAsync(request, handler);
    try {
      return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      // Also for the client's unchecked exceptions, whose messages may quote the response.
      throw new IOException(e.getCause());
    } catch (TimeoutException e) {
      throw new HttpTimeoutException("the endpoint did not send a complete response");
    } finally {
      response.cancel(true);
    }
  }

  private HttpRequest request(String contentType, byte[] body) {
    URI target = address.resolve();
    String url = ReceiverAddress.withoutUser(target.toString());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(path.isEmpty() ? url : ReceiverAddress.withPath(url, path)))
            .header("Content-Type", contentType)
            .header("User-Agent", "heliograph");
    String user = target.getUserInfo();
    if (user != null) {
      request.header("Authorization", basic(user.contains(":") ? user : user + ":"));
    }
    proxyLogin(target).ifPresent(login -> request.header("Proxy-Authorization", basic(login)));
    return request.POST(checkedAfterConnect(target.getHost(), body)).build();
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }

  /**
   * The user and password for the JVM's proxy. The client has no authenticator of its own, because
   * it would then turn a receiver's 401 into an exception.
   */
  private static Optional<String> proxyLogin(URI target) {
    try {
      return Optional.ofNullable(
              Authenticator.requestPasswordAuthentication(
                  null, null, 0, "http", "", "basic", target.toURL(), RequestorType.PROXY))
          .map(login -> login.getUserName() + ":" + new String(login.getPassword()));
    } catch (MalformedURLException e) {
      return Optional.empty();
    }
  }

  /**
   * The client resolves the host itself, so DNS rebinding could follow the first check. It reads
   * the body's length after it has connected and before it writes the request line. A second check
   * at that point sees the same entry of the JVM's DNS cache as the connection did.
   */
  private HttpRequest.BodyPublisher checkedAfterConnect(String host, byte[] body) {
    return new HttpRequest.BodyPublisher() {
      @Override
      public long contentLength() {
        address.policy().check(host);
        return body.length;
      }

      @Override
      public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        BodyPublishers.ofByteArray(body).subscribe(subscriber);
      }
    };
  }

  /** Classifies a response by its status. */
  static DeliveryResult classify(HttpResponse<?> response) {
    int status = response.statusCode();
    String text = "status " + status + (status / 100 == 3 ? ": redirects are not followed" : "");
    if (status == PROXY_AUTHENTICATION_REQUIRED) {
      return DeliveryResult.failed(text + ": the proxy needs a valid user and password");
    }
    if (status / 100 == 5 || status == TOO_MANY_REQUESTS || status == REQUEST_TIMEOUT) {
      return DeliveryResult.failed(text)
          .retryAfter(response.headers().firstValue("Retry-After").orElse(""), Instant.now());
    }
    return status / 100 == 2 ? DeliveryResult.accepted(text) : DeliveryResult.rejected(text);
  }

  /** Aborts requests in flight. */
  @Override
  public void close() {
    client.shutdownNow();
  }
}
