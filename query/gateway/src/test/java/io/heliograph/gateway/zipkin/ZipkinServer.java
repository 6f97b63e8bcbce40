package io.heliograph.gateway.zipkin;

import io.heliograph.query.QueryFixture;
import io.heliograph.receiver.OtlpReceiver;
import io.heliograph.receiver.ReceiverConfig;
import io.heliograph.receiver.Safeguards;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/** The receiver and the gateway on one port, so spans from a Zipkin client can be queried. */
final class ZipkinServer extends QueryFixture {

  private final OtlpReceiver receiver;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private ZipkinServer(Path directory, OtlpReceiver receiver, InstantSource clock) {
    super(
        directory,
        TIMEOUT,
        (channel, builder) -> {
          new ZipkinPaths(channel, clock).install(builder);
          receiver.mount(builder::route);
        });
    this.receiver = receiver;
  }

  static ZipkinServer open(Path directory, InstantSource clock) {
    StoreLog log = new StoreLog();
    ZipkinServer server = new ZipkinServer(directory, receiver(log, clock), clock);
    log.begin(server);
    return server;
  }

  private static OtlpReceiver receiver(StoreLog log, InstantSource clock) {
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try {
      return OtlpReceiver.open(
          new ReceiverConfig(
              anyPort, anyPort, 64 << 20, 128L << 20, Duration.ofSeconds(60), List.of(), 1),
          Safeguards.NONE,
          log,
          event -> {},
          clock,
          Duration.ofSeconds(5));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends a request.
   *
   * @param path the path below {@code /zipkin}, with its parameters
   */
  HttpResponse<String> send(String path, HttpRequest.Builder request) throws IOException {
    try {
      return http.send(
          request.uri(URI.create("http://127.0.0.1:" + port() + "/zipkin" + path)).build(),
          HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  @Override
  public void close() {
    super.close();
    receiver.close();
  }
}
