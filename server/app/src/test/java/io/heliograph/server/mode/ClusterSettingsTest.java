package io.heliograph.server.mode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import io.heliograph.testkit.tls.TestCa;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterSettingsTest {

  @TempDir Path directory;

  private static ClusterSettings of(Map<String, String> others) {
    Map<String, String> keys = new HashMap<>(others);
    keys.put("ingest-log.kafka.brokers", "127.0.0.1:9092");
    return ClusterSettings.of(Settings.resolve(Optional.empty(), Map.of(), keys));
  }

  @Test
  void name_and_address_follow_from_the_query_port_unless_they_are_set() {
    ClusterSettings chosen = of(Map.of("query-address", "127.0.0.1:0"));
    assertThat(chosen.address(5000)).hasToString("http://127.0.0.1:5000");
    assertThat(chosen.name(5000)).isEqualTo("127.0.0.1:5000");

    ClusterSettings set =
        of(Map.of("cluster.address", "http://a.example:80/", "cluster.server-name", "a"));
    assertThat(set.address(5000)).hasToString("http://a.example:80");
    assertThat(set.name(5000)).isEqualTo("a");
  }

  @Test
  void address_is_https_when_the_query_port_is() {
    Map<String, String> keys =
        new HashMap<>(Map.of("query-address", "127.0.0.1:0", "tls.certificate-file", "own.pem"));
    assertThat(of(keys).address(5000)).hasToString("https://127.0.0.1:5000");

    keys.put("cluster.address", "http://a.example:80");
    assertThatThrownBy(() -> of(keys))
        .hasMessageStartingWith("cluster.address: http://a.example:80 (expected: https");

    keys.put("tls.plain-ports", "query");
    assertThat(of(keys).address(5000)).hasToString("http://a.example:80");
  }

  @Test
  void kafka_trusts_the_ca_file_unless_its_properties_name_others() throws Exception {
    TestCa authority = TestCa.create("brokers");
    Path file = Files.writeString(directory.resolve("properties"), "security.protocol=sasl_ssl");
    Map<String, String> keys =
        Map.of(
            "ingest-log.kafka.properties-file",
            file.toString(),
            "tls.ca-file",
            authority.write(directory, "ca").toString());

    try (DefaultSslEngineFactory kafka = new DefaultSslEngineFactory()) {
      kafka.configure(
          new ConfigDef().withClientSslSupport().parse(of(keys).kafka().clientProperties()));
      assertThat(kafka.truststore().getCertificateAlias(authority.certificate())).isNotNull();
    }

    Files.writeString(file, "security.protocol=SSL\nssl.truststore.location=kafka.p12");
    assertThat(of(keys).kafka().clientProperties()).hasSize(2);
  }

  @Test
  void invalid_setting_is_named() {
    Map.of(
            "cluster.address", "a.example:4319",
            "cluster.max-lag", "10ms",
            "ingest-log.kafka.properties-file", directory.resolve("none").toString())
        .forEach((key, value) ->
            assertThatThrownBy(() -> of(Map.of(key, value)))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(key + ": "));
    assertThatThrownBy(() -> of(Map.of("ingest-log.kafka.topic", "a b")))
        .hasMessageStartingWith("ingest-log.kafka: topic: 'a b'");
  }

  @Test
  void properties_are_read_as_editors_save_them_and_never_printed() throws IOException {
    String text = "security.protocol = SSL\r\nssl.key.password=gr\u00fcn\r\n";
    for (byte[] saved :
        List.of(
            text.getBytes(UTF_8),
            ("\uFEFF" + text).getBytes(UTF_8),
            ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE),
            text.getBytes(StandardCharsets.ISO_8859_1))) {
      Path file = Files.write(directory.resolve("client.properties"), saved);
      ClusterSettings settings = of(Map.of("ingest-log.kafka.properties-file", file.toString()));

      assertThat(settings.kafka().clientProperties())
          .isEqualTo(Map.of("security.protocol", "SSL", "ssl.key.password", "gr\u00fcn"));
      assertThat(settings.toString()).doesNotContain("gr\u00fcn");
    }
  }
}
