package io.heliograph.server.access;

import io.heliograph.access.TrustedProxies;
import io.heliograph.access.gate.AllowedHosts;
import io.heliograph.access.gate.AllowedOrigins;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads the names, origins, path and proxies through which clients reach the server. */
public final class SiteSettings {

  /** These characters need no escaping in HTML or in a cookie's path. */
  private static final Pattern PATH = Pattern.compile("(/(?!\\.\\.?(/|$))[\\w.~%@:+=-]+)*");

  private SiteSettings() {}

  /**
   * The path of external-url without a trailing slash; empty if it has none.
   *
   * @throws ConfigException if the URL or its path is invalid
   */
  public static String basePath(Settings settings) {
    String path = externalUrl(settings).getRawPath();
    if (!PATH.matcher(path).matches()) {
      throw new ConfigException(
          "%s: path '%s' (expected: segments of letters, digits and -._~, as in /tools/heliograph)"
              .formatted(ConfigKey.EXTERNAL_URL.key(), path));
    }
    return path;
  }

  /** The URL may hold a password, so the error does not repeat it. */
  private static URI externalUrl(Settings settings) {
    return url(ServerTls.externalUrl(settings))
        .orElseThrow(() ->
            new ConfigException(
                ConfigKey.EXTERNAL_URL.key()
                    + ": invalid URL (expected: a URL such as http://HOST:PORT)"));
  }

  private static Optional<URI> url(String text) {
    try {
      return Optional.of(
              URI.create(URI.create(text.strip().replaceFirst("/+$", "")).toASCIIString()))
          .filter(url -> List.of("http", "https").contains(String.valueOf(url.getScheme())))
          .filter(url -> url.getHost() != null);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  static AllowedOrigins origins(Settings settings) {
    // The default names a port that may belong to another program.
    boolean isSet =
        !settings.text(ConfigKey.EXTERNAL_URL).equals(ConfigKey.EXTERNAL_URL.defaultValue());
    return new AllowedOrigins(
        isSet ? Optional.of(externalUrl(settings)) : Optional.empty(),
        settings.list(ConfigKey.OTLP_ALLOWED_ORIGINS));
  }

  /**
   * Without authentication, every port checks Host. Its address does not show who can reach it: a
   * container listens on all addresses, even if the port is published only on loopback. With
   * authentication, the query port checks Host if the operator has listed names.
   */
  static AllowedHosts hosts(Settings settings, Port port) {
    InetSocketAddress address = settings.address(port.address());
    List<String> names = new ArrayList<>(settings.list(ConfigKey.QUERY_ALLOWED_HOSTS));
    boolean authenticates = settings.enabled(ConfigKey.AUTH_ENABLED);
    if (authenticates && (port != Port.QUERY || names.isEmpty())) {
      return AllowedHosts.ANY;
    }
    names.add(address.getHostString());
    names.add(externalUrl(settings).getHost());
    url(settings.text(ConfigKey.CLUSTER_ADDRESS)).map(URI::getHost).ifPresent(names::add);
    AllowedHosts hosts = checked(ConfigKey.QUERY_ALLOWED_HOSTS, () -> AllowedHosts.localAnd(names));
    return authenticates || address.getAddress().isLoopbackAddress()
        ? hosts
        : hosts.andPrivateNames();
  }

  static TrustedProxies proxies(Settings settings) {
    ConfigKey key = ConfigKey.AUTH_TRUSTED_PROXIES;
    return checked(key, () -> TrustedProxies.of(settings.list(key)));
  }

  private static <T> T checked(ConfigKey key, Supplier<T> parser) {
    try {
      return parser.get();
    } catch (IllegalArgumentException e) {
      throw new ConfigException(key.key() + ": " + e.getMessage());
    }
  }
}
