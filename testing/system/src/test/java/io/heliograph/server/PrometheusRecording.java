package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.snappy.Snappy;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** An HTTP server that records the responses of a Prometheus, or replays them. */
final class PrometheusRecording implements AutoCloseable {

  /** By the request's URI and the hash of its decompressed body: Snappy encoders differ. */
  private final Map<String, byte[]> responses = new ConcurrentSkipListMap<>();

  private final HttpServer server;
  private final Optional<String> upstream;

  private PrometheusRecording(Optional<String> upstream) throws IOException {
    this.upstream = upstream;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  static PrometheusRecording of(String prometheusUrl) throws IOException {
    return new PrometheusRecording(Optional.of(prometheusUrl));
  }

  static PrometheusRecording replay(Path file) throws IOException {
    PrometheusRecording recording = new PrometheusRecording(Optional.empty());
    try (DataInputStream in =
        new DataInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
      for (int remaining = in.readInt(); remaining > 0; remaining--) {
        recording.responses.put(in.readUTF(), in.readNBytes(in.readInt()));
      }
    }
    return recording;
  }

  void save(Path file) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      out.writeInt(responses.size());
      for (Map.Entry<String, byte[]> response : responses.entrySet()) {
        out.writeUTF(response.getKey());
        out.writeInt(response.getValue().length);
        out.write(response.getValue());
      }
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] request = exchange.getRequestBody().readAllBytes();
      boolean isCompressed = exchange.getRequestURI().getPath().endsWith("/api/v1/read");
      byte[] plain = isCompressed ? Snappy.decode(request, Integer.MAX_VALUE) : request;
      String key = exchange.getRequestURI() + " " + Hashing.murmur3_128().hashBytes(plain);
      if (upstream.isPresent()) {
        responses.put(key, forward(upstream.get() + exchange.getRequestURI(), request));
      }
      byte[] body = responses.getOrDefault(key, ("not recorded: " + key).getBytes(UTF_8));
      // A kept connection would wait for delayed acknowledgements.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(responses.containsKey(key) ? 200 : 404, 0);
      exchange.getResponseBody().write(body);
    }
  }

  private static byte[] forward(String url, byte[] request) throws IOException {
    URLConnection connection = URI.create(url).toURL().openConnection();
    if (request.length > 0) {
      connection.setDoOutput(true);
      connection.getOutputStream().write(request);
    }
    try (InputStream body = connection.getInputStream()) {
      return body.readAllBytes();
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
