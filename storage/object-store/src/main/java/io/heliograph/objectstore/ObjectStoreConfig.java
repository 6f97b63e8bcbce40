package io.heliograph.objectstore;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The location of an object store and how to connect to it. A directory needs only {@code url}, and
 * ignores the rest. Invalid settings throw an {@link IllegalArgumentException} that contains no
 * secrets. Immutable.
 *
 * @param url {@code s3://bucket/prefix}, {@code file:/path} or a path
 * @param endpoint the address of a server other than AWS, which is then accessed with path-style
 *     requests
 * @param region the region; if empty, {@code us-east-1} with an endpoint, and otherwise the AWS
 *     SDK's default
 * @param credentials called for each request, from any thread; if empty, the AWS SDK's default
 *     chain: environment, web identity, profile, role
 * @param tls consulted for each new connection; if empty, Java's default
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

    private static void check(String subject, String value) {
      if (!value.matches("[!-~]([ -~]*[!-~])?")) {
        throw new IllegalArgumentException(
            subject + " of the object store: *** (expected: printable ASCII, no space around it)");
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
      throw rejected("endpoint", endpoint.get(), "http(s)://host[:port], without credentials");
    }
    if (region.isPresent() && !region.get().matches("[A-Za-z0-9][A-Za-z0-9-]{0,62}")) {
      throw rejected("region", region.get(), "a name such as eu-west-1");
    }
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

  /** Masks the user information and the query of a URL, which may contain secrets. */
  static IllegalArgumentException rejected(String subject, String value, String expected) {
    String shown =
        value.contains("@") && value.contains("?")
            ? "***"
            : value.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@").replaceFirst("(?s)\\?.*", "?***");
    return new IllegalArgumentException(
        subject + " of the object store: " + shown + " (expected: " + expected + ")");
  }
}
