package io.heliograph.logql.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.syntax.SourceRange;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Queries as Loki's documentation and Grafana write them. */
class DocumentedQueriesTest {

  static List<String> queries() throws IOException {
    try (InputStream file = DocumentedQueriesTest.class.getResourceAsStream("documented.txt")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8).lines().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("queries")
  void printedQuery_parsesToAnEqualQuery(String text) {
    Expr query = Parser.parse(text);
    for (String written : List.of(Printer.print(query), LogqlPrettyPrinter.print(query))) {
      assertThat(Parser.parse(written))
          .usingRecursiveComparison()
          .ignoringFieldsOfTypes(SourceRange.class)
          .isEqualTo(query);
    }
  }
}
