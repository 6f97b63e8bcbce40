package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that each third-party API is defined in one place. The compiler inlines string constants
 * such as paths and keys, so this test reads the sources.
 */
class ForeignApiHomesTest {

  /** The modules that have routes, or the words of another system's API. */
  private static final List<String> MODULES =
      List.of(
          "proto",
          "otlp",
          "otlp-receiver",
          "alerting/rules",
          "alerting/runtime",
          "server/access",
          "query/service",
          "query/analysis",
          "query/gateway",
          "server/app");

  /** By their paths below {@code io/heliograph}. */
  private static final Map<String, String> SOURCES = new TreeMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (String module : MODULES) {
      Path root = Repository.resolve(module + "/src/main/java/io/heliograph");
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          SOURCES.put(root.relativize(file).toString(), Files.readString(file));
        }
      }
    }
  }

  private static List<String> filesWith(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return SOURCES.keySet().stream()
        .filter(file -> pattern.matcher(SOURCES.get(file)).find())
        .toList();
  }

  /** The gate names paths too, to say which rights they need. */
  @ParameterizedTest
  @ValueSource(strings = {"prometheus", "loki", "tempo", "jaeger", "zipkin"})
  @Tag("slow")
  void query_paths_are_in_the_gateway_and_write_paths_in_the_receiver(String system) {
    assertThat(filesWith("(?<!ROOT \\+ )\"/" + system + "[/\"]"))
        .isNotEmpty()
        .allMatch(file -> file.matches("(gateway/" + system + "|receiver|access/gate)/.*"));
  }

  /** Jaeger has three APIs. The rules of Prometheus's API are served where they run. */
  @Test
  void each_api_has_one_table_of_paths() {
    assertThat(filesWith("\\.(route\\(\\)|service(Under)?\\(\\s*[A-Z\"])"))
        .filteredOn(file -> file.matches("(gateway|alertingruntime)/(?!api/|reference/).*/.*"))
        .containsExactly(
            "alertingruntime/prometheus/RulePaths.java",
            "gateway/jaeger/rpc/ApiV3Paths.java",
            "gateway/jaeger/ui/JaegerMetricPaths.java",
            "gateway/jaeger/ui/UiPaths.java",
            "gateway/loki/LokiPaths.java",
            "gateway/prometheus/PrometheusPaths.java",
            "gateway/tempo/TempoPaths.java",
            "gateway/zipkin/ZipkinPaths.java");
  }

  @Test
  void envelope_of_prometheus_is_written_once() {
    assertThat(filesWith("\"errorType\"")).containsExactly("gateway/bridge/ResponseEnvelope.java");
  }

  @Test
  void keys_and_kinds_of_the_zipkin_mapping_are_shared_by_both_directions() {
    assertThat(
            filesWith(
                "\"(zipkin\\.(?!proto3)|otel\\.(scope|status)|network\\.|peer\\.|service\\.name|timestamp_missing)"
                    + "|SPAN_KIND_|STATUS_CODE_"))
        .filteredOn(file -> file.contains("/zipkin/"))
        .containsExactly("wire/zipkin/ZipkinKeys.java", "wire/zipkin/ZipkinStatus.java");
  }
}
