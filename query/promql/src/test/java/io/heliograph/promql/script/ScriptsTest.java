package io.heliograph.promql.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Core PromQL behaviour, in the format of Prometheus's tests. */
class ScriptsTest {

  @Test
  void evaluations_giveTheExpectedResults() throws IOException, URISyntaxException {
    check(new ScriptRunner(UnaryOperator.identity()));
  }

  @Test
  void evaluations_onThreeShards_giveTheSameResults() throws IOException, URISyntaxException {
    check(new ScriptRunner(series -> new HashedShards(series, 3, UnaryOperator.identity())));
  }

  private void check(ScriptRunner runner) throws IOException, URISyntaxException {
    runner.run(Path.of(Objects.requireNonNull(getClass().getResource("trading.test")).toURI()));
    assertThat(runner.failures()).isEmpty();
    assertThat(runner.evaluations()).isGreaterThan(40);
  }
}
