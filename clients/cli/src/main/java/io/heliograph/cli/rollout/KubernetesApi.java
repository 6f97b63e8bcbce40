package io.heliograph.cli.rollout;

import com.google.common.net.HostAndPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The objects of a pod's own namespace, accessed with its service account. Each method returns a
 * missing node if the object does not exist.
 */
final class KubernetesApi {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final HttpClient http;
  private final HostAndPort server;
  private final Path account;
  private final String namespace;

  private KubernetesApi(HttpClient http, HostAndPort server, Path account, String namespace) {
    this.http = http;
    this.server = server;
    this.account = account;
    this.namespace = namespace;
  }

  /**
   * @param account the directory with the files {@code ca.crt}, {@code namespace} and {@code token}
   */
  static KubernetesApi open(HostAndPort server, Path account)
      throws IOException, GeneralSecurityException {
    KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
    authorities.load(null, null);
    try (InputStream in = Files.newInputStream(account.resolve("ca.crt"))) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        authorities.setCertificateEntry("ca-" + authorities.size(), each);
      }
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(authorities);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    String namespace = Files.readString(account.resolve("namespace")).strip();
    return new KubernetesApi(
        HttpClient.newBuilder().sslContext(tls).build(), server, account, namespace);
  }

  JsonNode get(String resource, String name) throws IOException, InterruptedException {
    return send(request(resource, name).GET());
  }

  /** Fails if the object exists. */
  void create(String resource, String json) throws IOException, InterruptedException {
    send(
        request(resource, "")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  void patch(String resource, String name, String mergePatch)
      throws IOException, InterruptedException {
    send(
        request(resource, name)
            .header("Content-Type", "application/merge-patch+json")
            .method("PATCH", BodyPublishers.ofString(mergePatch)));
  }

  /** Fails if the pod was replaced since it was observed. */
  void delete(Pod pod) throws IOException, InterruptedException {
    String options = "{\"preconditions\": {\"uid\": \"" + pod.uid() + "\"}}";
    send(
        request("pods", pod.name())
            .header("Content-Type", "application/json")
            .method("DELETE", BodyPublishers.ofString(options)));
  }

  private HttpRequest.Builder request(String resource, String name) throws IOException {
    String group =
        resource.equals("pods") || resource.equals("secrets") ? "api/v1" : "apis/apps/v1";
    String url =
        "https://%s/%s/namespaces/%s/%s/%s".formatted(server, group, namespace, resource, name);
    // The kubelet rotates the token.
    String token = Files.readString(account.resolve("token")).strip();
    return HttpRequest.newBuilder(URI.create(url))
        .timeout(TIMEOUT)
        .header("Authorization", "Bearer " + token);
  }

  private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    if (response.statusCode() == 404) {
      return MissingNode.getInstance();
    }
    if (response.statusCode() / 100 != 2) {
      throw new IOException(
          response.uri() + " returned " + response.statusCode() + ": " + response.body().strip());
    }
    return JsonMapper.shared().readTree(response.body());
  }
}
