package io.heliograph.cli.rollout;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Calls a server's health checks at its pod's IP address. Like the kubelet's probes, it sends no
 * credentials and does not verify the certificate, which covers no such address.
 */
final class HealthProbe {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient http;
  private final int port;

  HealthProbe(int port) throws GeneralSecurityException {
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, new TrustManager[] {new AnyCertificate()}, null);
    this.http =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(tls).build();
    this.port = port;
  }

  /** Why the server is not current; empty if it is. */
  Optional<String> lag(String scheme, String ip) throws InterruptedException {
    try {
      for (String path : List.of("/readyz/queries", "/readyz/current")) {
        HttpResponse<String> response = get(scheme, ip, path);
        if (response.statusCode() != 200) {
          return Optional.of(describe(response));
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("cannot reach " + HostAndPort.fromParts(ip, port) + ": " + e);
    }
  }

  private HttpResponse<String> get(String scheme, String ip, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create(scheme + "://" + HostAndPort.fromParts(ip, port) + path);
    return http.send(HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(), BodyHandlers.ofString());
  }

  private static String describe(HttpResponse<String> response) {
    String reason = response.body().lines().findFirst().orElse("");
    return response.uri().getPath() + " returns " + response.statusCode() + ": " + reason;
  }

  private static final class AnyCertificate extends X509ExtendedTrustManager {

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
