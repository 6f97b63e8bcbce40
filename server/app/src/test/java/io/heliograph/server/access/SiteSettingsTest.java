package io.heliograph.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.access.gate.AllowedHosts;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteSettingsTest {

  private static Settings settings(Map<String, String> keys) {
    return Settings.resolve(Optional.empty(), Map.of(), keys);
  }

  private static boolean checksHost(Map<String, String> keys) {
    return !SiteSettings.hosts(settings(keys), Port.QUERY).equals(AllowedHosts.ANY);
  }

  @Test
  void host_is_checked_without_authentication_or_with_a_list() {
    assertThat(checksHost(Map.of())).isTrue();
    assertThat(checksHost(Map.of("query-address", "[::1]:0"))).isTrue();
    assertThat(checksHost(Map.of("auth.enabled", "true"))).isFalse();
    assertThat(checksHost(Map.of("query-address", "0.0.0.0:0"))).isTrue();
    assertThat(checksHost(Map.of("auth.enabled", "true", "query.allowed-hosts", "a"))).isTrue();
  }

  @Test
  void default_external_url_has_the_query_port() {
    assertThat(ServerTls.externalUrl(settings(Map.of("query-address", "0.0.0.0:8080"))))
        .isEqualTo("http://localhost:8080");
  }

  @ParameterizedTest
  @CsvSource({
    "https://a.example, ''",
    "https://a.example/, ''",
    "https://a.example:8/tools/v1.2/, /tools/v1.2",
    "https://a.example/größe, /gr%C3%B6%C3%9Fe"
  })
  void base_path_has_no_trailing_slash(String url, String path) {
    assertThat(SiteSettings.basePath(settings(Map.of("external-url", url)))).isEqualTo(path);
  }

  @ParameterizedTest
  @CsvSource({
    "external-url, https://a.example//b",
    "external-url, https://a.example/a/../b",
    "external-url, https://a.example/a;b",
    "external-url, a.example/b",
    "query.allowed-hosts, https://a.example",
    "query.allowed-hosts, a*.example",
    "auth.trusted-proxies, proxy.example",
    "auth.trusted-proxies, 10.0.0.0/33",
    "auth.trusted-proxies, 10.0.0.0/"
  })
  void invalid_value_names_its_setting(String key, String value) {
    Settings settings = settings(Map.of(key, value));

    assertThatThrownBy(
            () -> {
              var _ = SiteSettings.basePath(settings);
              var _ = SiteSettings.hosts(settings, Port.QUERY);
              var _ = SiteSettings.proxies(settings);
            })
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(key + ": ")
        .hasMessageContaining("(expected: ");
  }
}
