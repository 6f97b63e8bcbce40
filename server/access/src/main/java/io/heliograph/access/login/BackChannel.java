package io.heliograph.access.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.heliograph.base.net.OutgoingProxy;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * Sends requests to the provider with time and size limits, which Nimbus's own sender lacks.
 * Redirects are not followed, and between logins no connection or thread is kept. Thread-safe.
 */
final class BackChannel {

  /** Large enough for tokens with thousands of groups. */
  static final int RESPONSE_BYTES_MAX = 1 << 20;

  private final SSLContext tls;
  private final Duration timeout;

  BackChannel(SSLContext tls, Duration timeout) {
    this.tls = tls;
    this.timeout = timeout;
  }

  /**
   * Waits for the response, whatever its status.
   *
   * @param operation names the request in errors
   */
  HTTPResponse send(String operation, HTTPRequest request)
      throws LoginException, InterruptedException {
    HttpClient client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
    try {
      return convert(
          client
              .sendAsync(
                  convert(request),
                  BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), RESPONSE_BYTES_MAX))
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      throw LoginException.ofProvider(
          operation + ": no response within " + timeout.toMillis() + " ms" + route(request));
    } catch (ExecutionException e) {
      throw LoginException.ofProvider(operation + ": " + describe(e) + route(request));
    } catch (IllegalArgumentException e) {
      throw LoginException.ofProvider(
          operation + ": the URL or token is not valid in an HTTP request");
    } finally {
      client.shutdownNow();
    }
  }

  private static String route(HTTPRequest request) {
    Proxy proxy = ProxySelector.getDefault().select(request.getURI()).getFirst();
    return proxy.type() == Proxy.Type.HTTP ? " (through the proxy)" : "";
  }

  /** HTTP errors repeat the received data; TLS errors have details that an operator needs. */
  private static String describe(ExecutionException failure) {
    for (Throwable cause : Throwables.getCausalChain(failure)) {
      if (cause instanceof SSLException) {
        return "TLS: " + cause.getMessage();
      }
      if (cause instanceof ConnectException) {
        return "connection failed";
      }
      // The JDK's client reports a proxy's rejection only as this text.
      if (String.valueOf(cause.getMessage()).matches("Tunnel failed, got: \\d+")) {
        return "CONNECT failed with status "
            + String.valueOf(cause.getMessage()).replaceAll("\\D", "");
      }
    }
    return "response is truncated, not HTTP or larger than " + (RESPONSE_BYTES_MAX >> 20) + " MiB";
  }

  private static HttpRequest convert(HTTPRequest request) {
    String body = request.getBody();
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(request.getURI())
            .method(
                request.getMethod().name(),
                body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .header("Accept", "application/json");
    request
        .getHeaderMap()
        .forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
    OutgoingProxy.authorization(request.getURI())
        .ifPresent(login -> builder.header("Proxy-Authorization", login));
    return builder.build();
  }

  private static HTTPResponse convert(HttpResponse<String> reply) {
    HTTPResponse response = new HTTPResponse(reply.statusCode());
    reply
        .headers()
        .firstValue("Content-Type")
        .ifPresent(type -> response.setHeader("Content-Type", type));
    response.setBody(reply.body());
    return response;
  }
}
