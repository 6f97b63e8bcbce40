package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.cli.text.Terminal;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Telemetry content cannot make any command send control sequences to the terminal. */
@Timeout(120)
class HostileAnswersTest {

  private static final List<String> TRACE_FORMS =
      List.of(
          "trace T",
          "trace T --critical-path",
          "trace T -o otlp",
          "trace T --summary",
          "attributes",
          "attributes x --logs",
          "changes --root-cause",
          "traces",
          "traces -o json",
          "compare T",
          "compare T U -o json",
          "correlate T",
          "correlate T -o json",
          "correlate 0-1-2",
          "correlate up",
          "changes",
          "changes -o json",
          "errors",
          "errors x",
          "errors x --set resolved",
          "errors -o json",
          "incidents",
          "incidents x",
          "incidents x --label noise",
          "incidents -o json",
          "incident x --export",
          "incident x --detach y --comment z",
          "alerts",
          "silence a=b --for 1h --dry-run",
          "detection",
          "detection try alone=5",
          "explain x",
          "services",
          "services x",
          "dependencies",
          "dependencies x",
          "services --calls");

  private static final List<String> OTHER_FORMS =
      List.of(
          "logs",
          "logs --ids",
          "logs -o json",
          "logs -o otlp",
          "logs {a=\"b\"}",
          "logs -o json {a=\"b\"}",
          "logs --follow --limit 1",
          "logs --follow --limit 1 {a=\"b\"}",
          "delete logs x --dry-run",
          "delete logs x --yes",
          "delete spans a=b --yes",
          "delete points a=b --yes -o json",
          "delete profiles a=b --yes",
          "patterns",
          "metrics",
          "metrics a.b",
          "metrics a.b -o otlp",
          "metrics up+1",
          "metrics up+1 --since 1h",
          "metrics up+1 -o json",
          "hosts",
          "pods cart",
          "hosts x",
          "clocks --windows",
          "latency a b --by name",
          "plan promql up",
          "retention",
          "retention preview",
          "retention keep",
          "servers",
          "shards",
          "servers -o json",
          "slos",
          "usage",
          "limits",
          "slos x",
          "slow-queries",
          "slow-queries -o json",
          "complete services",
          "complete traces",
          "complete metrics");

  static Stream<String> commands() {
    return Stream.concat(TRACE_FORMS.stream(), OTHER_FORMS.stream());
  }

  private static boolean isActive(int point) {
    int type = Character.getType(point);
    return point != '\n' && (type == Character.CONTROL || type == Character.FORMAT);
  }

  @ParameterizedTest
  @MethodSource("commands")
  @Tag("slow")
  void command_prints_nothing_that_a_terminal_acts_on(String command) {
    String[] arguments = command.replace("T", SampleTelemetry.TRACE_ID).split(" ", -1);
    int printed = 0;
    for (int variant : IntStream.range(0, 7).toArray()) {
      try (Console console = new Console()) {
        HostileApi.answer(console.api, variant);
        for (Terminal terminal : List.of(Terminal.NONE, new Terminal(80, true))) {
          int status = console.run(terminal, arguments);

          // The responses report an unavailable shard, which makes "servers" fail.
          assertThat(status).as(console.err()).isIn(0, command.startsWith("servers") ? 1 : 3);
          // The output without the client's own colour sequences.
          String text = (console.out() + console.err()).replaceAll("\u001b\\[\\d+m", "");
          assertThat(text.codePoints().filter(HostileAnswersTest::isActive)).isEmpty();
          printed += console.out().length();
        }
      }
    }
    assertThat(printed).isPositive();
  }
}
