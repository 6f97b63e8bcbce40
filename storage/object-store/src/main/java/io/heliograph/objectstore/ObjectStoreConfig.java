package io.heliograph.objectstore;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Where an object store is, and how it is reached. A directory needs only {@code url}, and ignores
 * the rest. What is wrong is an {@link IllegalArgumentException} that names no secret. Immutable.
 *
 * @param url {@code s3://bucket/prefix}, {@code file:/path} or a path
 * @param endpoint of another server than AWS's, which then has the bucket in the path of requests
 * @param region if empty, {@code us-east-1} with an endpoint, else what AWS's SDK finds
 * @param credentials called for each request, from any thread; if empty, what AWS's SDK finds:
 *     environment, web identity, profile, role
 * @param tls is asked for each new connection; if empty, Java's default
 */
public record ObjectStoreConfig(
    String url,
    Optional<String> endpoint,
    Optional<String> region,
    Optional<Supplier<Credentials>> credentials,
    Optional<SSLContext> tls) {

  /** An access key and its secret; neither is ever printed. */
  public record Credentials(String accessKey, String secretKey) {

    public Credentials {
      check("access key", accessKey);
      check("secret key", secretKey);
    }

    private static void check(String what, String value) {
      if (!value.matches("[!-~]([ -~]*[!-~])?")) {
        throw new IllegalArgumentException(
            what + " of the object store: *** (expected: printable ASCII, no space around it)");
      }
    }

    @Override
    public String toString() {
      return "Credentials[***]";
    }
  }

  public ObjectStoreConfig {
    var _ = StoreLocation.parse(url);
    if (endpoint.isPresent() && !isEndpoint(endpoint.get())) {
      throw refused("endpoint", endpoint.get(), "http(s)://host[:port], without credentials");
    }
    if (region.isPresent() && !region.get().matches("[A-Za-z0-9][A-Za-z0-9-]{0,62}")) {
      throw refused("region", region.get(), "a name such as eu-west-1");
    }
  }

  /** With nothing but the URL. */
  public static ObjectStoreConfig of(String url) {
    return new ObjectStoreConfig(
        url, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  public StoreLocation location() {
    return StoreLocation.parse(url);
  }

  private static boolean isEndpoint(String text) {
    try {
      URI uri = new URI(text);
      return ("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))
          && uri.getHost() != null
          && uri.getPort() <= 0xffff
          && !text.matches(".*[@?#].*");
    } catch (URISyntaxException _) {
      return false;
    }
  }

  /** Shows no user information and no query, where people put secrets. */
  static IllegalArgumentException refused(String what, String value, String expected) {
    String shown =
        value.contains("@") && value.contains("?")
            ? "***"
            : value.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@").replaceFirst("(?s)\\?.*", "?***");
    return new IllegalArgumentException(
        what + " of the object store: " + shown + " (expected: " + expected + ")");
  }
}
