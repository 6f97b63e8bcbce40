package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.cli.transfer.TransferException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests to the source. It follows no redirects, which would forward the credentials.
 * Unlike HttpClient, HttpURLConnection also times out while a body is stalled. Immutable.
 *
 * @param url without a trailing slash
 * @param headers the credentials and the tenant
 */
record PrometheusConnection(String url, Map<String, String> headers, SSLSocketFactory tls) {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration READ_TIMEOUT = Duration.ofMinutes(5);
  private static final int ERROR_BYTES_MAX = 300;
  private static final int TOO_MANY_REQUESTS = 429;

  private static final Map<String, String> READ_HEADERS =
      Map.of(
          "Content-Type", "application/x-protobuf",
          "Content-Encoding", "snappy",
          "X-Prometheus-Remote-Read-Version", "0.1.0");

  /** Reads the body of a successful response. */
  @FunctionalInterface
  interface BodyReader<T> {
    T read(InputStream body) throws IOException;
  }

  /**
   * Sends a GET, or a POST if there is a remote read request.
   *
   * @throws IOException if a retry may succeed
   * @throws TransferException if the source rejects the request
   */
  <T> T send(String path, byte @Nullable [] readRequest, BodyReader<T> reader) throws IOException {
    String endpoint = url + path.replaceFirst("\\?.*", "");
    HttpURLConnection connection = open(path);
    try {
      if (readRequest != null) {
        READ_HEADERS.forEach(connection::setRequestProperty);
        connection.setDoOutput(true);
        try (OutputStream out = connection.getOutputStream()) {
          out.write(readRequest);
        }
      }
      requireSuccess(endpoint, connection);
      try (InputStream body = connection.getInputStream()) {
        return reader.read(body);
      }
    } catch (IOException e) {
      String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
      throw new IOException("cannot read " + endpoint + ": " + reason, e);
    }
  }

  private HttpURLConnection open(String path) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url + path).toURL().openConnection();
    if (connection instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls);
    }
    connection.setInstanceFollowRedirects(false);
    connection.setConnectTimeout((int) CONNECT_TIMEOUT.toMillis());
    connection.setReadTimeout((int) READ_TIMEOUT.toMillis());
    headers.forEach(connection::setRequestProperty);
    return connection;
  }

  private static void requireSuccess(String endpoint, HttpURLConnection connection)
      throws IOException {
    int status = connection.getResponseCode();
    if (status == HttpURLConnection.HTTP_OK) {
      return;
    }
    String failure;
    try (InputStream body = connection.getErrorStream()) {
      String text = body == null ? "" : new String(body.readNBytes(ERROR_BYTES_MAX), UTF_8);
      failure = ("HTTP " + status + " " + text.replaceAll("[\\s\\p{Cc}]+", " ")).strip();
    }
    RemoteRead.checkEncodingError(failure);
    if (status == TOO_MANY_REQUESTS || status >= HttpURLConnection.HTTP_INTERNAL_ERROR) {
      throw new IOException(failure);
    }
    String advice =
        switch (status) {
          case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
              "check --source-token-file, or --source-user and --source-password-file; Mimir also needs --source-tenant";
          case HttpURLConnection.HTTP_BAD_REQUEST ->
              "check the source's limits and that it serves remote read, or select less with --match and --since";
          default ->
              "the source must be the root URL of a Prometheus server, 2.26 or later; Thanos and VictoriaMetrics do not serve remote read";
        };
    throw new TransferException("cannot read " + endpoint + ": " + failure + "; " + advice);
  }

  /** Omits the credentials. */
  @Override
  public String toString() {
    return url;
  }
}
