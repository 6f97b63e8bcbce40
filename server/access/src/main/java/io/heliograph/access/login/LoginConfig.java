package io.heliograph.access.login;

import com.google.common.net.InetAddresses;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * The OpenID Connect login configuration. Immutable.
 *
 * @param issuer the provider's issuer URL
 * @param externalUrl the URL where browsers reach this server, without a trailing slash
 * @param nameClaim a claim name or a dot-separated path; the same applies to groupsClaim
 * @param timeout the timeout of one request to the provider, from connecting to the last byte of
 *     the response
 */
public record LoginConfig(
    URI issuer,
    Client client,
    URI externalUrl,
    String nameClaim,
    String groupsClaim,
    GroupRoles roles,
    Duration timeout) {

  /** Short, because the user sees a blank page meanwhile. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * This server's client registration with the provider.
   *
   * @param secret empty for a public client
   * @param scopes the scopes to request in addition to openid
   */
  public record Client(String id, String secret, List<String> scopes) {

    public Client {
      scopes = List.copyOf(scopes);
    }

    @Override
    public String toString() {
      return id;
    }
  }

  /** Whether secrets may be sent to the address: over HTTPS, or over HTTP on loopback. */
  public static boolean isProtected(URI address) {
    String host = address.getHost();
    if (host == null) {
      return false;
    }
    boolean isLoopback =
        host.equalsIgnoreCase("localhost")
            || (InetAddresses.isUriInetAddress(host)
                && InetAddresses.forUriString(host).isLoopbackAddress());
    return "https".equals(address.getScheme())
        || ("http".equals(address.getScheme()) && isLoopback);
  }

  URI redirectUri() {
    return URI.create(externalUrl + LoginPaths.CALLBACK);
  }
}
