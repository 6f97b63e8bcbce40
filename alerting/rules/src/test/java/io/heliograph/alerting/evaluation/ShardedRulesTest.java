package io.heliograph.alerting.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.engine.FragmentResult;
import io.heliograph.promql.engine.QueryFragment;
import io.heliograph.promql.engine.ShardedSource;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Counts the work that rules send to shards, and the series that they copy from them. */
class ShardedRulesTest {

  private final MemoryPorts memory = new MemoryPorts();
  private final SeriesSource stored = memory.ports().series().begin().series();
  private int fragments;
  private int copiedSeries;

  private final class RemoteShard implements ShardedSource {
    @Override
    public boolean isSharded() {
      return true;
    }

    @Override
    public List<FragmentResult> evaluate(QueryFragment fragment) {
      fragments++;
      return List.of(fragment.evaluate(stored, EvaluationBudget.UNLIMITED));
    }

    @Override
    public void select(
        List<LabelMatcher> matchers, long from, long to, Consumer<StoredSeries> sink) {
      stored.select(matchers, from, to, sink.andThen(_ -> copiedSeries++));
    }
  }

  private void evaluate(String rules) {
    RulePorts ports =
        new RulePorts(
            SeriesAccess.of(new RemoteShard()),
            memory,
            memory.ports().watermark(),
            _ -> {},
            memory.clock);
    RuleGroup group = MemoryPorts.groups("groups: [{name: g, rules: [" + rules + "]}]").getFirst();
    new GroupEvaluation(group, ports, MemoryPorts.SETTINGS, true).evaluate(0);
  }

  @Test
  void shards_aggregate_and_see_the_results_of_earlier_rules() {
    for (int pod = 0; pod < 50; pod++) {
      memory.put("up{pod=\"" + pod + "\"} 1");
    }

    evaluate("{record: a, expr: sum(up)}, {record: b, expr: '2 * max_over_time(a[5m])'}");

    assertThat(memory.at("b", 0)).isEqualTo("100.0");
    assertThat(copiedSeries).isZero();
    assertThat(fragments).isEqualTo(2);
  }

  @Test
  void info_sees_a_recorded_target_info_without_naming_it() {
    memory.put("up{job=\"j\",instance=\"i\"} 1");

    evaluate("{record: target_info, expr: up, labels: {zone: z}}, {record: b, expr: info(up)}");

    assertThat(memory.at("b{job=\"j\",instance=\"i\",zone=\"z\"}", 0)).isEqualTo("1.0");
  }
}
