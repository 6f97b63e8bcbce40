package io.heliograph.bench.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Signal;
import io.heliograph.client.Credentials;
import io.heliograph.client.IngestClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.Optional;

/** OTLP over HTTP/1.1 with protobuf bodies. */
public final class HttpTarget implements OtlpTarget {
  private static final Map<String, String> HEADERS =
      Map.of("content-type", "application/x-protobuf");

  private final IngestClient client;

  /**
   * @param tenant empty for the default tenant
   */
  public HttpTarget(URI server, Optional<String> tenant) {
    this.client = new IngestClient(server, tenant, Credentials.NONE);
  }

  @Override
  public Outcome send(Signal signal, byte[] request, int lane)
      throws IOException, InterruptedException {
    HttpResponse<byte[]> response = client.post("/v1/" + DataSet.nameOf(signal), HEADERS, request);
    return switch (response.statusCode()) {
      case 200, 202, 204 -> Outcome.ACKNOWLEDGED;
      case 429, 503 -> Outcome.THROTTLED;
      default ->
          throw new IOException(
              "export: %d %s (expected: 200)"
                  .formatted(response.statusCode(), new String(response.body(), UTF_8)));
    };
  }

  @Override
  public void close() {
    client.close();
  }
}
