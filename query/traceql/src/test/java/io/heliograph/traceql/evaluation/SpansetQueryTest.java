package io.heliograph.traceql.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.table.SpanColumnTable;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpansetQueryTest {

  private static final Filter ORDER =
      Filter.equal(Field.attribute(Level.ITEM, "order"), Value.of("17"));

  private static SpansetQuery query(String text) {
    return SpansetQuery.compile((Query.Spans) Parser.parse(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ span.order = \"17\" }",
        "{ } >> { span.order = \"17\" }",
        "{ span.order = \"17\" } && { status = error }",
        "{ duration > 1s } !~ { span.order = \"17\" }",
        "({ span.order = \"17\" } | count() > 2) && { kind = server } | by(name)",
        "{ name != nil } | { span.order = \"17\" && childCount > 2 }",
      })
  void candidates_areOfTheRarestCondition(String text) {
    assertThat(query(text).candidates()).isEqualTo(ORDER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ nestedSetParent > 1 }",
        "({ span.order = \"17\" } | count()) = 0",
        "{ span.order = \"17\" } || { !(span.order = \"17\") }",
      })
  void candidates_areAllWhereNoneCanBeOmitted(String text) {
    assertThat(query(text).candidates()).isEqualTo(Filter.ALL);
  }

  @Test
  void wholeTraces_areNeededWhereOtherSpansMatter() {
    assertThat(List.of("{ .a = 1 } || { name = \"a\" } | select(.b)", "{ resource.a = event.b }"))
        .noneMatch(text -> query(text).needsWholeTraces());
    assertThat(List.of("{ } && { }", "{ childCount = 0 }", "{ } | count() > 1", "{ parent.a }"))
        .allMatch(text -> query(text).needsWholeTraces());
  }

  @Test
  void fields_areThoseOfConditionsAndSelected() {
    assertThat(query("{ .a = 1 && duration > 2ms } >> { .a } | select(name, .a)").fields())
        .extracting(Printer::print)
        .containsExactly(".a", "duration", "name");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "{ .a → '|| .a ' → 1000 → }",
        "{ .a → '&& .a || .a ' → 48 → }",
        "{ .a → '+ 1 > .a || .a ' → 333 → }",
        "{ } → '&& { } || { } ' → 500 → ''",
        "{ } → '>> { } ' → 1000 → ''",
      })
  void longestChain_isEvaluated(String begin, String part, int parts, String end) {
    SpansetQuery query = query(begin + " " + part.repeat(parts) + end);
    SpanColumnTable table = new MemorySpanTable(List.of(), true);

    assertThat(query.candidates()).isNotNull();
    assertThat(query.evaluate(table, TestBudgets.unlimited()).traces()).isEmpty();
  }
}
