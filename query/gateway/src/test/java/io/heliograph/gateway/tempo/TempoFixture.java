package io.heliograph.gateway.tempo;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.linecorp.armeria.server.grpc.GrpcService;
import com.linecorp.armeria.server.grpc.GrpcServiceBuilder;
import io.heliograph.gateway.Gateway;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/**
 * Tempo's API on the query service's port, a minute after {@link Telemetry} was sent, of which
 * there is a trace each second.
 */
final class TempoFixture extends QueryFixture {

  static final long START = Telemetry.START.getEpochSecond();

  private static final InstantSource CLOCK =
      InstantSource.fixed(Telemetry.START.plus(Duration.ofMinutes(1)));

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  TempoFixture(Path directory) {
    super(
        directory,
        TIMEOUT,
        (channel, builder) -> {
          Gateway gateway = new Gateway(channel, CLOCK);
          gateway.install(builder, "");
          GrpcServiceBuilder grpc = GrpcService.builder();
          gateway.grpcServices().forEach(grpc::addService);
          builder.service(grpc.build());
        });
    Telemetry.send(this);
  }

  /** Requests a path below {@code /tempo}. */
  HttpResponse<byte[]> get(String path, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/tempo" + path));
    return http.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofByteArray());
  }

  /** Requests JSON and parses it strictly, like Tempo clients that reject unknown members. */
  <M extends Message.Builder> M read(String path, M into, String... headers)
      throws IOException, InterruptedException {
    JsonFormat.parser().merge(text(get(path, headers)), into);
    return into;
  }

  static String text(HttpResponse<byte[]> response) {
    return new String(response.body(), java.nio.charset.StandardCharsets.UTF_8);
  }
}
