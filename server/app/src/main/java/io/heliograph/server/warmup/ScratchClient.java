package io.heliograph.server.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;

/** Sends HTTP requests to the scratch server. Confined to one thread. */
final class ScratchClient {

  private static final int TIMEOUT_MILLIS = (int) Duration.ofMinutes(2).toMillis();

  private final WarmUp.ScratchServer server;
  private final String authorization;
  private int queries;

  ScratchClient(WarmUp.ScratchServer server, String authorization) {
    this.server = server;
    this.authorization = authorization;
  }

  /**
   * @param signal the last segment of the OTLP path
   */
  void export(String signal, byte[] request) throws IOException {
    exchange(open(server.otlpHttpPort(), "/v1/" + signal), "application/x-protobuf", request);
  }

  /** Has the stores write what they hold in memory to pages and blocks. */
  void flush() throws IOException {
    query(new QueryList.Request("/api/heliograph/v1/AdminService/Flush", "{}"));
  }

  /** Varies the headers as clients do. Most requests bypass the result cache. */
  void query(QueryList.Request request) throws IOException {
    HttpURLConnection connection = open(server.queryPort(), request.target());
    queries++;
    if (queries % 7 > 0) {
      connection.setRequestProperty("Cache-Control", "no-cache");
    }
    if (queries % 5 == 0) {
      connection.setRequestProperty("Accept-Encoding", "gzip");
    }
    exchange(connection, "application/json", request.body().getBytes(UTF_8));
  }

  private HttpURLConnection open(int port, String target) throws IOException {
    URI uri = URI.create("http://127.0.0.1:" + port + target);
    HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(TIMEOUT_MILLIS);
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Authorization", authorization);
    connection.setRequestProperty("Accept", "*/*");
    connection.setRequestProperty("Connection", "close");
    return connection;
  }

  private static void exchange(HttpURLConnection connection, String contentType, byte[] body)
      throws IOException {
    try {
      if (body.length > 0) {
        connection.setRequestProperty("Content-Type", contentType);
        connection.setDoOutput(true);
        connection.setFixedLengthStreamingMode(body.length);
        try (OutputStream out = connection.getOutputStream()) {
          out.write(body);
        }
      }
      if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
        throw failure(connection);
      }
      try (InputStream in = connection.getInputStream()) {
        in.transferTo(OutputStream.nullOutputStream());
      }
    } finally {
      connection.disconnect();
    }
  }

  private static IOException failure(HttpURLConnection connection) throws IOException {
    InputStream error = connection.getErrorStream();
    String message = error == null ? "" : new String(error.readNBytes(300), UTF_8);
    return new IOException(
        "status %d for %s: %s"
            .formatted(connection.getResponseCode(), connection.getURL().getFile(), message));
  }
}
