package io.heliograph.logql.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.pipeline.MemoryLogs;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The partial results that shards send, for each kind of aggregate. */
class ReleasedScanResultTest {

  private static final List<String> UNWRAPPED =
      List.of("sum", "avg", "min", "max", "first", "last", "stdvar");

  private final MemoryLogs logs =
      new MemoryLogs(List.of())
          .with(10, "{app=\"a\"}", "n=1.5")
          .with(15, "{app=\"a\"}", "n=3")
          .with(18, "{app=\"a\"}", "n=-11")
          .with(40, "{app=\"a\"}", "n=7");

  @Test
  void every_released_encoding_is_unchanged() throws IOException {
    String values = "{} | logfmt | unwrap n [30s])";
    Map<String, byte[]> samples = new HashMap<>();
    samples.put("count", encoded("count_over_time({}[30s])"));
    samples.put("bytes", encoded("bytes_over_time({}[30s])"));
    samples.put("counter", encoded("rate_counter(" + values));
    samples.put("quantile", encoded("quantile_over_time(0.5, " + values));
    samples.put("grouped", encoded("sum by (app) (count_over_time({} | logfmt [30s]))"));
    UNWRAPPED.forEach(name -> samples.put(name, encoded(name + "_over_time(" + values)));

    assertThat(ReleasedBytes.changed("scan-results.txt", samples)).isEmpty();
  }

  private byte[] encoded(String query) {
    MetricExpr expression = (MetricExpr) Parser.parse(query);
    Pushdown pushdown = new Pushdown(expression);
    var _ = pushdown.of(expression.tree());
    EvaluationSteps steps = EvaluationSteps.between(20_000, 60_000, 20_000);
    RangeScan scan =
        new RangeScan(
            new MetricSearch(query, expression, steps, 5),
            List.copyOf(pushdown.aggregations().values()),
            0,
            60_000_000_000L);
    ByteOutput out = new ByteOutput(64);
    scan.run(logs, MemoryLogs.execution()).writeTo(out);
    return out.toByteArray();
  }
}
