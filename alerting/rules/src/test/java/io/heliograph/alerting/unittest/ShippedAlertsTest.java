package io.heliograph.alerting.unittest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The alerting rules on the server's own metrics that the packages include. */
class ShippedAlertsTest {

  private static final Path DIRECTORY = Repository.resolve("docs/monitoring");

  @Test
  void rules_passTheirUnitTests() {
    RuleTests.Result result =
        RuleTests.run(
            DIRECTORY.resolve("alerts-test.yaml"), new RuleTests.Options(_ -> true, false));

    assertThat(result.errors()).isEmpty();
    assertThat(result.warnings()).isEmpty();
  }

  @Test
  void rules_useOnlyDocumentedMetrics() throws IOException {
    String manual = Files.readString(Repository.resolve("docs/monitoring.md"));
    String rules = Files.readString(DIRECTORY.resolve("alerts.yaml"));

    assertThat(Pattern.compile("heliograph_\\w+").matcher(rules).results().map(MatchResult::group))
        .isNotEmpty()
        .allSatisfy(metric -> assertThat(manual).contains("| `" + metric + "` |"));
  }
}
