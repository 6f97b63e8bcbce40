package io.heliograph.kafkalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class OAuthAllowListTest {

  private static final Map<String, String> CLIENT =
      Map.of(
          "sasl.oauthbearer.token.endpoint.url", "https://login.example/token ",
          "sasl.oauthbearer.assertion.private.key.file", "/keys/client.pem",
          "sasl.oauthbearer.assertion.template.file", "claims.json");

  private final Properties system = new Properties();

  @Test
  void lists_defaultToTheUrlsAndFilesOfTheClientProperties() {
    OAuthAllowList.setDefaults(Map.of(), system);
    assertThat(system).isEmpty();

    OAuthAllowList.setDefaults(CLIENT, system);
    assertThat(system)
        .containsEntry(OAuthAllowList.URLS, "https://login.example/token")
        .containsEntry(
            OAuthAllowList.FILES, "/keys/client.pem," + Path.of("claims.json").toAbsolutePath());
  }

  @Test
  void list_thatTheOperatorHasSet_isKept() {
    system.setProperty(OAuthAllowList.URLS, "https://other.example/token");

    OAuthAllowList.setDefaults(CLIENT, system);

    assertThat(system).containsEntry(OAuthAllowList.URLS, "https://other.example/token");
  }
}
