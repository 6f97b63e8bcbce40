package io.heliograph.promql.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.ThirdPartyData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The evaluations in Prometheus's own tests give what they expect. */
class UpstreamScriptsTest {

  @SuppressWarnings("SystemOut") // the counts are of interest
  @Test
  void evaluations_giveWhatIsExpected() throws IOException {
    Path directory = ThirdPartyData.resolve("conformance/promql");
    ScriptRunner runner = new ScriptRunner();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".test")).sorted().toList()) {
        runner.run(file);
      }
    }
    System.out.printf(
        "evaluations of upstream's tests: %d, as expected: %d%n",
        runner.evaluations(), runner.evaluations() - runner.failures().size());
    assertThat(runner.failures()).isEmpty();
  }
}
