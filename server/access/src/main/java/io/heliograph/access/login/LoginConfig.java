package io.heliograph.access.login;

import com.google.common.net.InetAddresses;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/**
 * How people log in. Immutable.
 *
 * @param issuer as the provider calls itself
 * @param externalUrl where browsers reach this server, without a slash at its end
 * @param nameClaim a claim's name, or a path of names with dots between them; so is groupsClaim
 * @param timeout of one request to the provider, from connecting to the answer's last byte
 */
public record LoginConfig(
    URI issuer,
    Client client,
    URI externalUrl,
    String nameClaim,
    String groupsClaim,
    GroupRoles roles,
    Duration timeout) {

  /** Somebody is looking at an empty page meanwhile. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * This server as the provider knows it.
   *
   * @param secret empty for a public client
   * @param scopes that are asked for besides openid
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

  /** Whether secrets may be sent there: by HTTPS, or by HTTP within this machine. */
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
