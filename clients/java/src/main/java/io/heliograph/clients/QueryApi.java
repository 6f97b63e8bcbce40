package io.heliograph.clients;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * An HTTP client for the query API. Uses the token in {@code HELIOGRAPH_TOKEN} and trusts the CAs
 * in {@code HELIOGRAPH_CA_FILE}, if these variables are set. Thread-safe.
 */
final class QueryApi {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private QueryApi() {}

  /** Sends a strong read, which waits until all acknowledged data is searchable. */
  static String get(String url) throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url))
            .header("x-heliograph-consistency", "strong")
            .timeout(TIMEOUT);
    String token = System.getenv("HELIOGRAPH_TOKEN");
    if (token != null) {
      request.header("authorization", "Bearer " + token);
    }
    try (HttpClient http = client()) {
      HttpResponse<String> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IOException(url + ": " + response.statusCode() + " " + response.body());
      }
      return response.body();
    }
  }

  private static HttpClient client() throws IOException {
    String file = System.getenv("HELIOGRAPH_CA_FILE");
    if (file == null) {
      return HttpClient.newHttpClient();
    }
    try (InputStream pem = Files.newInputStream(Path.of(file))) {
      KeyStore authorities = KeyStore.getInstance("PKCS12");
      authorities.load(null, null);
      for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        authorities.setCertificateEntry(Integer.toString(authorities.size()), one);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(authorities);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      return HttpClient.newBuilder().sslContext(tls).build();
    } catch (GeneralSecurityException e) {
      throw new IOException(file + ": no certificates (expected: PEM)", e);
    }
  }
}
