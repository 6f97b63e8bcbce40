package io.heliograph.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.server.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PortWarningsTest {

  private static List<String> warnings(Map<String, String> given) {
    Settings settings = Settings.resolve(Optional.empty(), Map.of(), given);
    try (ServerTls tls = ServerTls.open(settings)) {
      return PortWarnings.of(settings, tls);
    }
  }

  @Test
  void loopback_needs_no_warning() {
    assertThat(warnings(Map.of("query-address", "[::1]:0"))).isEmpty();
    assertThat(warnings(Map.of("auth.enabled", "true"))).isEmpty();
  }

  @Test
  void each_port_that_is_open_to_others_without_authentication_is_named() {
    assertThat(warnings(Map.of("query-address", "0.0.0.0:0", "otlp-grpc-address", "192.0.2.1:0")))
        .satisfiesExactly(
            first -> assertThat(first).contains("query is open without authentication"),
            second -> assertThat(second).contains("otlp-grpc is open without authentication"));
  }

  @Test
  void plaintext_tokens_cause_a_warning() {
    assertThat(warnings(Map.of("otlp-http-address", "0.0.0.0:0", "auth.enabled", "true")))
        .singleElement()
        .asString()
        .contains("otlp-http accepts tokens without TLS");
  }
}
