package io.heliograph.demo.profiling;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Sends each profile to the first endpoint that accepts it. Called by one thread at a time. */
public final class ProfileExporter implements Consumer<CpuProfile>, AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient client = HttpClient.newHttpClient();
  private final List<URI> endpoints;
  private final Consumer<String> warnings;
  private boolean isFailing;

  /**
   * @param warnings receives a message when exports begin to fail. That does not end the demo,
   *     because an endpoint such as a Collector accepts only the other signals
   */
  public ProfileExporter(List<URI> endpoints, Consumer<String> warnings) {
    this.endpoints = endpoints;
    this.warnings = warnings;
  }

  @Override
  public void accept(CpuProfile profile) {
    String failure = "";
    for (URI endpoint : endpoints) {
      try {
        send(endpoint, profile);
        isFailing = false;
        return;
      } catch (IOException e) {
        failure = endpoint + " does not accept profiles: " + e;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
    if (!isFailing) {
      warnings.accept(failure);
    }
    isFailing = true;
  }

  private void send(URI endpoint, CpuProfile profile) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create(endpoint.toString().replaceFirst("/+$", "") + profile.path()))
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/octet-stream")
            .POST(HttpRequest.BodyPublishers.ofByteArray(profile.pprof()))
            .build();
    int status = client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    if (status != 200) {
      throw new IOException("status " + status);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
