package io.heliograph.server.config;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings as operators, editors and deployment tools write them. */
class SettingSpellingsTest {

  @TempDir Path directory;

  /** Encoded as Windows PowerShell saves files. A semicolon stands for a line break. */
  private Path file(String lines) throws IOException {
    return Files.writeString(
        directory.resolve("file"), "\uFEFF" + lines.replace(";", "\r\n"), UTF_16LE);
  }

  private Settings yaml(String lines) throws IOException {
    return Settings.resolve(Optional.of(file(lines)), Map.of(), Map.of());
  }

  private static Settings environment(ConfigKey key, String value) {
    return Settings.resolve(Optional.empty(), Map.of(key.environmentVariable(), value), Map.of());
  }

  @Test
  void emptySections_anchors_andIdsOfDigits_areRead() throws IOException {
    Settings settings =
        yaml(
            "x-short: &short;  retention: 3d;tls:;  # key-file: a;ingest-log:;  kafka: ~;"
                + "traces:;  <<: *short;logs: *short;auth.oidc.client-id: 2718281828.4590452353602");

    assertThat(settings.duration(ConfigKey.TRACES_RETENTION)).isEqualTo(Duration.ofDays(3));
    assertThat(settings.duration(ConfigKey.LOGS_RETENTION)).isEqualTo(Duration.ofDays(3));
    assertThat(settings.text(ConfigKey.OIDC_CLIENT_ID)).isEqualTo("2718281828.4590452353602");
  }

  @ParameterizedTest
  @CsvSource({"False, false", "NO, false", "off, false", "0, false", "yes, true", "On, true"})
  void switch_hasSeveralSpellings(String text, boolean value) throws IOException {
    assertThat(yaml("auth.enabled: " + text).enabled(ConfigKey.AUTH_ENABLED)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource({
    "50GB, 50000000000",
    "50 gb, 50000000000",
    "2G, 2000000000",
    "512Mi, 536870912",
    "1.5GiB, 1610612736",
    "1.073741824e+09, 1073741824"
  })
  void size_isDecimalOrBinary(String text, long bytes) throws IOException {
    assertThat(yaml("logs.max-size: " + text).sizeBytes(ConfigKey.LOGS_MAX_SIZE)).isEqualTo(bytes);
  }

  @ParameterizedTest
  @CsvSource({
    "2w, P14D",
    "1y, P365D",
    "1h30m, PT90M",
    "1h 30m, PT90M",
    "1.5h, PT90M",
    "7 days, P7D",
    "7D, P7D",
    "36500d, P36500D",
    "999999999999ms, PT999999999.999S"
  })
  void duration_hasAnyUnits(String text, Duration duration) throws IOException {
    assertThat(yaml("logs.retention: " + text).duration(ConfigKey.LOGS_RETENTION))
        .isEqualTo(duration);
  }

  @ParameterizedTest
  @CsvSource({"2000000", "2_000_000", "2e+06"})
  void count_mayBeGroupedOrHaveAnExponent(String text) throws IOException {
    assertThat(yaml("max-tenants: " + text).count(ConfigKey.MAX_TENANTS)).isEqualTo(2_000_000);
  }

  /** The entries are separated by a plus sign. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          alerts.webhooks          | ["http://a/?t=x,y", http://b]    | http://a/?t=x,y + http://b
          alerts.webhooks          | ["http://a/?cc=x,http://b"]      | http://a/?cc=x,http://b
          alerts.webhooks          | http://a/?t=x,y,http://b,        | http://a/?t=x,y + http://b
          alerts.webhooks          | ["http://a,http://b"]            | http://a + http://b
          rules.files              | ["a, b.yml", c.yml]              | a, b.yml + c.yml
          rules.files              | a.yml, b.yml                     | a.yml + b.yml
          rules.files              | ;  - a.yml;  -;  # - b.yml       | a.yml
          ingest-log.kafka.brokers | ["a:1,b:2", "[::1]:3"]           | a:1 + b:2 + [::1]:3
          auth.oidc.roles          | ["CN=a,OU=b=viewer"]             | CN=a,OU=b=viewer
          auth.oidc.roles          | CN=a,OU=b=viewer:t, c=editor     | CN=a,OU=b=viewer:t + c=editor
          auth.oidc.roles          | {ops: [viewer, "editor:t"]}      | ops=viewer + ops=editor:t
          alerts.external-labels   | {v: 1.10, dn: "a,b=c", on: no}   | v=1.10 + dn=a,b=c + on=no
          alerts.external-labels   | ["teams=x,y", "a=1,b=2"]         | teams=x,y + a=1 + b=2
          logs.tenant-retention    | ;  - 007: 2w;  - a.b: 1d         | 007=2w + a.b=1d
          limits.series            | ;  '*': 5;  a: 6                 | *=5 + a=6
          """)
  void list_hasTheEntriesThatWereMeant(String key, String value, String entries)
      throws IOException {
    assertThat(yaml(key + ": " + value).list(ConfigKey.named(key).orElseThrow()))
        .containsExactly(entries.split(" \\+ "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "logs:;  retention: | logs.retention: '' from | line 2",
        "auth:;  enabled: | auth.enabled: '' from | line 2",
        "auth:;trcaes: | unknown key 'trcaes' | line 2",
        "auth:;  audit: no;auth:;  enabled: yes | duplicate key: auth | line 3",
        "data-dir: “/data” | typographic quotes | line 1",
        "limits.series:;  a: | limits.series: 'a=' from | line 1"
      })
  void ambiguousValue_isRejectedWithItsLine(String lines, String problem, String line) {
    assertThatThrownBy(() -> yaml(lines))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(problem, line);
  }

  @Test
  void variable_losesTheQuotesAndLineEndOfAnEnvFile() throws IOException {
    ConfigKey origins = ConfigKey.OTLP_ALLOWED_ORIGINS;
    String existing = Files.createDirectory(directory.resolve("data\r")).toString();

    assertThat(environment(ConfigKey.KAFKA_TOPIC, "\"a\"\r").text(ConfigKey.KAFKA_TOPIC))
        .isEqualTo("a");
    assertThat(environment(origins, "[\"http://a\", http://b]").list(origins))
        .containsExactly("http://a", "http://b");
    assertThat(environment(ConfigKey.DATA_DIR, existing).text(ConfigKey.DATA_DIR))
        .isEqualTo(existing);
  }

  @Test
  void serviceLinksOfKubernetes_areIgnored() {
    Map<String, String> pod =
        Map.of(
            "KUBERNETES_SERVICE_HOST", "192.0.2.1",
            "HELIOGRAPH_SERVICE_HOST", "192.0.2.2",
            "HELIOGRAPH_PORT", "tcp://192.0.2.2:4317",
            "HELIOGRAPH_SERVERS_PORT_4317_TCP_PROTO", "tcp");

    assertThat(Settings.resolve(Optional.empty(), pod, Map.of()).text(ConfigKey.DATA_DIR))
        .isEqualTo("./data");
  }

  @Test
  void propertiesAndSecrets_loseInvisibleSpaces() throws IOException {
    ConfigKey properties = ConfigKey.KAFKA_PROPERTIES_FILE;
    ConfigKey secret = ConfigKey.OIDC_CLIENT_SECRET_FILE;

    String path = file("security.protocol\u00A0=\u00A0SSL ;jaas=a \\ ;  b;").toString();
    assertThat(PropertiesFile.read(environment(properties, path), properties))
        .isEqualTo(Map.of("security.protocol", "SSL", "jaas", "a b"));
    path = file("s3cret\u00A0;").toString();
    assertThat(SecretFile.read(environment(secret, path), secret)).isEqualTo("s3cret");
  }

  @Test
  void randomValue_isAcceptedOrRejectedAsAConfigError() {
    String[] pieces = "1 0 99999999999 . , e + _ GB i w m = [ ] \" a viewer :".split(" ");
    List<ConfigKey> keys = List.of(ConfigKey.values());
    SplittableRandom random = Seeds.random("SettingSpellingsTest");
    for (int i = 0; i < 2_000; i++) {
      ConfigKey key = keys.get(random.nextInt(keys.size()));
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(6), 0, pieces.length).forEach(p -> text.append(pieces[p]));
      try {
        // An address would be looked up in the DNS.
        if (key.kind() != ConfigKey.Kind.ADDRESS) {
          var _ = environment(key, text.toString());
        }
      } catch (ConfigException e) {
        assertThat(e.getMessage()).startsWith(key.key()).contains("(expected: ");
      }
    }
  }
}
