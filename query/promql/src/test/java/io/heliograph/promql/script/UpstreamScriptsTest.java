package io.heliograph.promql.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The evaluations in Prometheus's own tests give the expected results. */
class UpstreamScriptsTest {

  @SuppressWarnings("SystemOut") // prints the counts for the developer
  @Test
  void evaluations_giveTheExpectedResults() throws IOException {
    ScriptRunner runner = new ScriptRunner(UnaryOperator.identity());
    runner.runUpstream();
    System.out.printf(
        "evaluations of upstream's tests: %d, as expected: %d%n",
        runner.evaluations(), runner.evaluations() - runner.failures().size());
    assertThat(runner.failures()).isEmpty();
  }

  @Test
  @Tag("slow")
  void evaluations_whoseJoinsOmitSeries_giveTheExpectedResults() throws IOException {
    ScriptRunner runner =
        new ScriptRunner(series -> new OmittingSource(series, Seeds.random("OmittingSource")));
    runner.runUpstream();
    assertThat(runner.failures()).isEmpty();
  }
}
