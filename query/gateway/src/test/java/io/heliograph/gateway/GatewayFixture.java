package io.heliograph.gateway;

import io.heliograph.analysis.Analyses;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.shard.transport.ShardDirectory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/** The query service and its gateway on one port, queried over HTTP. */
public final class GatewayFixture extends QueryFixture {

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public GatewayFixture(Path directory) {
    this(directory, TIMEOUT);
  }

  /**
   * @param requestTimeout the port's timeout for requests that do not set their own
   */
  public GatewayFixture(Path directory, Duration requestTimeout) {
    super(
        directory,
        requestTimeout,
        (channel, builder) -> new Gateway(channel, InstantSource.system()).install(builder, ""),
        Setup.DEFAULT.with(_ -> Analyses.features()),
        0,
        ShardDirectory.NONE);
  }

  /** A path below the API's root. */
  HttpResponse<String> get(String path, String... headers) throws Exception {
    return send(request(path, headers).GET());
  }

  HttpResponse<String> post(String path, String json, String... headers) throws Exception {
    return send(request(path, headers).POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  HttpRequest.Builder request(String path, String... headers) {
    return at("/api/heliograph/v1" + path, headers);
  }

  /** A request to any path of the port. */
  public HttpRequest.Builder at(String path, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path));
    return headers.length == 0 ? request : request.headers(headers);
  }

  public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
  }

  public HttpResponse<byte[]> sendForBytes(HttpRequest.Builder request) throws Exception {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
  }
}
