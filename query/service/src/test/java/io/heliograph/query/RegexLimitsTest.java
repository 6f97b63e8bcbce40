package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.TextMatch;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.syntax.RegexBudget;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Regular expressions that are accepted one by one are rejected if they are too large together. */
class RegexLimitsTest {

  private static final String LARGE = "a{1000}".repeat(9);
  private static final int FEW = 10;
  private static final int MANY = 80;

  private interface Query {
    void parse(int expressions) throws Exception;
  }

  private static void assertBounded(Query query) throws Exception {
    query.parse(FEW);
    assertThatThrownBy(() -> query.parse(MANY))
        .hasMessageContainingAll("regular expressions: ", "in total");
  }

  private static void parse(String language, String query) throws Exception {
    Object _ =
        switch (language) {
          case "PromQL" -> Parser.parse(query);
          case "LogQL" -> io.heliograph.logql.syntax.Parser.parse(query);
          case "TraceQL" -> io.heliograph.traceql.syntax.Parser.parse(query);
          default -> SearchBox.filter(query);
        };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "PromQL → up{%s} → a=~`RE`,",
        "PromQL → %s up → up{a!~`RE`} or",
        "PromQL → %s up → label_replace(up, `a`, `b`, `c`, (`RE`)) or",
        "LogQL → {%s a=`b`} → a=~`RE`,",
        "LogQL → {a=`b`} %s → |~ `RE`",
        "LogQL → {a=`b`} %s → | a !~ `RE`",
        "LogQL → {a=`b`} %s → | regexp `(?P<a>RE)`",
        "LogQL → %s vector(1) → label_replace(vector(1), `a`, `b`, `c`, `RE`) or",
        "TraceQL → {%s true} → .a =~ `RE` &&",
        "search → %s → /RE/",
        "search → %s → a:/RE/"
      })
  @Tag("slow")
  void query_language(String language, String frame, String part) throws Exception {
    String one = part.replace("RE", LARGE) + " ";

    assertBounded(count -> parse(language, frame.replace("%s", one.repeat(count))));
  }

  @Test
  void selectors_of_one_request() throws Exception {
    assertBounded(count -> {
      RegexBudget regexes = new RegexBudget();
      IntStream.range(0, count)
          .forEach(_ -> Parser.parseSelector("up{a=~`" + LARGE + "`}", regexes));
    });
  }

  @Test
  void structured_filter() throws Exception {
    Filter match =
        Filter.newBuilder()
            .setText(TextMatch.newBuilder().setMode(TextMatch.Mode.MODE_REGEX).setText(LARGE))
            .build();

    assertBounded(count ->
        FilterTranslator.translate(
            Filter.newBuilder()
                .setAnyOf(FilterList.newBuilder().addAllFilters(Collections.nCopies(count, match)))
                .build(),
            FilteredItem.LOG_RECORD,
            "filter"));
  }

  @Test
  void unicode_classes_in_one_expression() throws Exception {
    assertBounded(count -> parse("LogQL", "{a=`b`} |~ `" + "\\pL".repeat(50 * count) + "`"));
  }

  @Test
  @Tag("slow")
  void long_lists_and_many_small_expressions_are_accepted() throws Exception {
    parse("PromQL", "up{a=~`" + "pod-12345|".repeat(12_000) + "x`}");
    parse("PromQL", "up{" + "a=~`api-.*`,".repeat(1_000) + "}");
    parse("search", "*timeout* ".repeat(50));
  }
}
