package io.heliograph.alerting.unittest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.heliograph.alerting.unittest.RuleTests.Options;
import io.heliograph.testkit.Seeds;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random rules on random series give the same results as Prometheus, if promtool is installed. */
class PromtoolDifferenceTest {

  private static final int FILES = 20;
  private static final int MINUTES = 40;
  private static final String[] VALUES = {"0", "0", "0", "1", "1", "_", "stale"};
  private static final String[] DURATIONS = {"0s", "0s", "1m", "3m", "5m"};

  /** The output of both tools for a failed test that expects nothing. */
  private static final Pattern LINE_END = Pattern.compile("\\s*\\n\\s*");

  @TempDir Path directory;

  private final SplittableRandom random = Seeds.random("PromtoolDifferenceTest");

  private static Optional<Path> promtool() {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(entry -> Path.of(entry, "promtool"))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private String any(String... texts) {
    return texts[random.nextInt(texts.length)];
  }

  private String rules() {
    return """
    groups:
    - name: first
      rules:
      - {record: r1, expr: 'sum by (job) (up)', labels: {l: '%s'}}
      - {record: r2, expr: 'r1 %s 1'}
      - {alert: A1, expr: 'up == 0', for: %s, keep_firing_for: %s, labels: {v: 'x{{ $value }}'}}
    - name: second
      limit: %s
      query_offset: %s
      rules:
      - {alert: A2, expr: 'up < 1', for: %s, keep_firing_for: %s, annotations: {a: '{{ $value }}'}}
      - {record: r3, expr: 'count(ALERTS{alertname="A1"}) or vector(0)'}
    """
        .formatted(
            any("", "a"),
            any(">", "+", "=="),
            any(DURATIONS),
            any(DURATIONS),
            any("0", "0", "2"),
            any("0s", "1m"),
            any(DURATIONS),
            any(DURATIONS));
  }

  private String series(String labels) {
    String values =
        IntStream.rangeClosed(0, MINUTES)
            .mapToObj(minute -> any(VALUES))
            .collect(Collectors.joining(" "));
    return "  - {series: 'up{" + labels + "}', values: '" + values + "'}\n";
  }

  /** A test that expects nothing at every minute, so that everything is printed. */
  private String test() {
    StringBuilder test = new StringBuilder("rule_files: [rules.yml]\n");
    test.append("group_eval_order: [first, second]\ntests:\n- name: t\n  input_series:\n");
    test.append(series("job=\"a\",host=\"x\"")).append(series("job=\"a\",host=\"y\""));
    test.append(series("job=\"b\",host=\"x\"")).append("  alert_rule_test:\n");
    for (int minute = 0; minute <= MINUTES; minute++) {
      test.append("  - {alertname: A1, eval_time: %dm}\n".formatted(minute));
      test.append("  - {alertname: A2, eval_time: %dm}\n".formatted(minute));
    }
    test.append("  promql_expr_test:\n");
    for (int minute = 0; minute <= MINUTES; minute++) {
      test.append("  - {expr: '{__name__=~\"ALERTS.*|r.\"}', eval_time: %dm}\n".formatted(minute));
    }
    return test.toString();
  }

  private static String normal(String errors) {
    return LINE_END.matcher(errors.strip()).replaceAll("\n");
  }

  private static String run(Path promtool, Path file) throws IOException, InterruptedException {
    Path errors = file.resolveSibling("errors.txt");
    int status =
        new ProcessBuilder(promtool.toString(), "test", "rules", file.toString())
            .redirectError(errors.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor();
    assertThat(status).as(Files.readString(file)).isEqualTo(1);
    return Files.readString(errors, UTF_8).replace("  FAILED:\n", "");
  }

  @SuppressWarnings("SystemOut") // a skipped test must be seen
  @Test
  void randomRules_matchPrometheus() throws IOException, InterruptedException {
    Optional<Path> promtool = promtool();
    if (promtool.isEmpty()) {
      System.out.println("skipped: no promtool on the PATH");
    }
    assumeTrue(promtool.isPresent(), "no promtool on the PATH");
    for (int i = 0; i < FILES; i++) {
      String rules = rules();
      Files.writeString(directory.resolve("rules.yml"), rules);
      Path file = Files.writeString(directory.resolve("test.yml"), test());

      String ours =
          String.join("\n", RuleTests.run(file, new Options(name -> true, false)).errors());
      assertThat(normal(ours)).as(rules).isEqualTo(normal(run(promtool.get(), file)));
    }
  }
}
