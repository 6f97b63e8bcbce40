package io.heliograph.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.access.login.LoginConfig;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only parses settings; no identity provider is contacted. */
class LoginSettingsTest {

  private static final String SECRET_FILE = "auth.oidc.client-secret-file";

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "auth.enabled, false, auth.enabled=true",
    "auth.oidc.roles, '', auth.oidc.roles: none",
    "auth.oidc.roles, staff=owner, auth.oidc.roles: 'staff=owner'",
    "auth.oidc.issuer, id.example.com, auth.oidc.issuer: invalid URL",
    "auth.oidc.issuer, http://id.example.com, 'https, or http on loopback'",
    "auth.oidc.issuer, http://127.0.0.1.example.com, 'https, or http on loopback'",
    "auth.oidc.issuer, https://user:s3cret@id.example.com, auth.oidc.issuer: invalid URL",
    "auth.oidc.issuer, https://id.example.com/.well-known/openid-configuration, the part before",
    "external-url, https://example.com/?s3cret, external-url: invalid URL",
    "auth.oidc.client-secret-file, s3cret, client-secret-file: cannot be read",
  })
  void bad_setting_is_reported_in_one_line_without_secrets(
      String key, String value, String expectedError) {
    assertThatThrownBy(() -> config(key, value))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(expectedError)
        .hasMessageNotContainingAny("s3cret", "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://localhost:8080/a", "http://127.0.0.1", "http://[::1]:8080"})
  void issuer_on_loopback_needs_no_tls(String issuer) {
    assertThat(config("auth.oidc.issuer", issuer + "/").issuer()).hasToString(issuer);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void secret_is_read_as_editors_save_it(String charset) throws IOException {
    Path file = directory.resolve("secret");
    Files.writeString(file, "\uFEFFs3cret~+/=\r\n", Charset.forName(charset));

    LoginConfig config = config(SECRET_FILE, file.toString());

    assertThat(config.client().secret()).isEqualTo("s3cret~+/=");
    assertThat(config.toString()).doesNotContain("s3cret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "id\ns3cret\n"})
  void file_without_one_secret_is_rejected(String content) throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), content);

    assertThatThrownBy(() -> config(SECRET_FILE, file.toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("holds no secret");
  }

  @Test
  void scopes_are_separated_by_commas_or_spaces() {
    assertThat(config("auth.oidc.scopes", "openid email,,groups").client().scopes())
        .containsExactly("openid", "email", "groups");
  }

  private static LoginConfig config(String key, String value) {
    Map<String, String> keys = new HashMap<>();
    keys.put("auth.enabled", "true");
    keys.put("auth.oidc.issuer", "https://id.example.com");
    keys.put("auth.oidc.roles", "*=viewer");
    keys.put(key, value);
    return LoginSettings.config(Settings.resolve(Optional.empty(), Map.of(), keys));
  }
}
