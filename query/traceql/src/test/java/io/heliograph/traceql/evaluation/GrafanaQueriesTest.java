package io.heliograph.traceql.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.ThirdPartyData;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Queries captured from Grafana. */
class GrafanaQueriesTest {

  private static final Pattern QUERY = Pattern.compile("\"q\": \"((?:[^\"\\\\]|\\\\.)*)\"");

  private static List<String> queries() throws IOException {
    Path directory = ThirdPartyData.resolve("conformance/grafana");
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(".json"))
          .sorted()
          .map(GrafanaQueriesTest::read)
          .filter(text -> text.contains("\"datasource\": \"tempo\""))
          .flatMap(text -> QUERY.matcher(text).results().map(match -> match.group(1)))
          .map(query -> query.replace("\\\"", "\""))
          .toList();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void queries_areCompiled() throws IOException {
    assertThat(queries())
        .hasSizeGreaterThan(5)
        .allSatisfy(text -> {
          switch (Parser.parse(text)) {
            case Query.Spans spans -> SpansetQuery.compile(spans);
            case Query.Metrics metrics ->
                SpanSeriesQuery.compile(metrics, MetricSteps.instant(0, 1), 10);
          }
        });
  }
}
