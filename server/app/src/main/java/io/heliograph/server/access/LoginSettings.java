package io.heliograph.server.access;

import io.heliograph.access.login.GroupRoles;
import io.heliograph.access.login.LoginConfig;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.SecretFile;
import io.heliograph.server.config.Settings;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;

/** Reads the settings of OpenID Connect. */
final class LoginSettings {

  private LoginSettings() {}

  /** Empty without a provider. */
  static Optional<LoginConfig> read(Settings settings) {
    return settings.text(ConfigKey.OIDC_ISSUER).isEmpty()
        ? Optional.empty()
        : Optional.of(config(settings));
  }

  static LoginConfig config(Settings settings) {
    if (!settings.enabled(ConfigKey.AUTH_ENABLED)) {
      throw invalidSetting(
          ConfigKey.OIDC_ISSUER, "set, but authentication is disabled", "auth.enabled=true");
    }
    return new LoginConfig(
        issuer(settings),
        new LoginConfig.Client(
            settings.text(ConfigKey.OIDC_CLIENT_ID).strip(),
            SecretFile.read(settings, ConfigKey.OIDC_CLIENT_SECRET_FILE),
            scopes(settings)),
        address(ConfigKey.EXTERNAL_URL, ServerTls.externalUrl(settings)),
        settings.text(ConfigKey.OIDC_NAME_CLAIM).strip(),
        settings.text(ConfigKey.OIDC_GROUPS_CLAIM).strip(),
        roles(settings),
        LoginConfig.TIMEOUT);
  }

  private static URI issuer(Settings settings) {
    URI issuer = address(ConfigKey.OIDC_ISSUER, settings.text(ConfigKey.OIDC_ISSUER));
    if (!LoginConfig.isProtected(issuer)) {
      throw invalidSetting(ConfigKey.OIDC_ISSUER, issuer.toString(), "https, or http on loopback");
    }
    if (issuer.getPath().contains("/.well-known/")) {
      throw invalidSetting(
          ConfigKey.OIDC_ISSUER, issuer.toString(), "the part before /.well-known/");
    }
    return issuer;
  }

  /** An address may contain a password, so the error message omits it. */
  private static URI address(ConfigKey key, String text) {
    ConfigException invalidUrl =
        invalidSetting(
            key, "invalid URL", "a URL such as https://HOST/PATH, without user, query or fragment");
    try {
      URI address = new URI(text.strip().replaceFirst("/+$", ""));
      if (!List.of("http", "https").contains(String.valueOf(address.getScheme()))
          || address.getHost() == null
          || address.getRawUserInfo() != null
          || address.getRawQuery() != null
          || address.getRawFragment() != null) {
        throw invalidUrl;
      }
      return address;
    } catch (URISyntaxException e) {
      throw invalidUrl;
    }
  }

  /** Also splits at spaces, which is how providers write scopes. */
  private static List<String> scopes(Settings settings) {
    return settings.list(ConfigKey.OIDC_SCOPES).stream()
        .flatMap(entry -> List.of(entry.split("\\s+")).stream())
        .filter(scope -> !scope.isEmpty())
        .toList();
  }

  private static GroupRoles roles(Settings settings) {
    try {
      return GroupRoles.parse(settings.list(ConfigKey.OIDC_ROLES));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(ConfigKey.OIDC_ROLES.key() + ": " + e.getMessage());
    }
  }

  private static ConfigException invalidSetting(ConfigKey key, String detail, String expected) {
    return new ConfigException(key.key() + ": " + detail + " (expected: " + expected + ")");
  }
}
