package io.heliograph.traceql.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.testkit.release.ReleasedBytes;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SeriesAccumulator;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.reference.ReferenceSpan;
import io.heliograph.traceql.reference.ReferenceSpan.Attribute;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpanKind;
import io.heliograph.traceql.syntax.SpanStatus;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The partial results that shards send, for each function and each type of label. */
class ReleasedSeriesTest {

  /** Its spans have one status, because it writes values in the order of their hash codes. */
  private static final String COMPARE = "compare({ span.value = -7 }, 2)";

  private static final List<String> FUNCTIONS =
      List.of(
          "rate() by (span.value, status, kind, duration, span.missing)",
          "count_over_time()",
          "sum_over_time(duration)",
          "avg_over_time(duration)",
          "min_over_time(duration)",
          "max_over_time(duration)",
          "quantile_over_time(duration, 0.5)",
          "histogram_over_time(duration)",
          COMPARE);

  private static final List<FieldValue> VALUES =
      List.of(
          new FieldValue.Text("text"),
          new FieldValue.Int(-7),
          new FieldValue.Real(1.5),
          new FieldValue.Bool(true),
          new FieldValue.Array(List.of(new FieldValue.Int(3))));

  @Test
  void every_released_encoding_is_unchanged() throws IOException {
    assertThat(ReleasedBytes.changed("series.txt", Maps.toMap(FUNCTIONS, this::encoded))).isEmpty();
  }

  private byte[] encoded(String function) {
    List<MemorySpanTable.Row> rows =
        IntStream.range(0, VALUES.size())
            .mapToObj(number ->
                new MemorySpanTable.Row(
                    span(number, number == 1 && !function.equals(COMPARE)), true))
            .toList();
    SeriesAccumulator partial = accumulator(function, 2);
    if (function.contains(" by ") || function.equals(COMPARE)) {
      add(rows, partial);
    } else {
      // The release chose the last of these spans as the exemplar, so only that one is offered.
      SeriesAccumulator others = accumulator(function, 0);
      add(rows.subList(0, rows.size() - 1), others);
      partial.merge(others);
      add(List.of(rows.getLast()), partial);
    }
    ByteOutput out = new ByteOutput(64);
    partial.encode(out);
    return out.toByteArray();
  }

  private static SeriesAccumulator accumulator(String function, int exemplars) {
    Query.Metrics query = (Query.Metrics) Parser.parse("{ } | " + function);
    return SpanSeriesQuery.compile(query, new MetricSteps(10, 20, 4), exemplars)
        .accumulator(TestBudgets.unlimited());
  }

  private static void add(List<MemorySpanTable.Row> rows, SeriesAccumulator partial) {
    MemorySpanTable table = new MemorySpanTable(List.of(rows), true);
    partial.add(table, table.visible());
  }

  private static ReferenceSpan span(int number, boolean hasFailed) {
    return new ReferenceSpan(
        number,
        "%032x".formatted(7),
        number + 1,
        0,
        "order",
        SpanKind.SERVER,
        hasFailed ? SpanStatus.ERROR : SpanStatus.OK,
        "",
        11 + 8L * number,
        1_000L << (3 * number),
        List.of(new Attribute("value", VALUES.get(number))),
        List.of(),
        new ReferenceSpan.Scope("", "", List.of()),
        List.of(),
        List.of());
  }
}
