package io.heliograph.logql.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.logql.pipeline.LogLine;
import io.heliograph.logql.pipeline.MemoryLogs;
import io.heliograph.logql.script.Evaluation.Difference;
import io.heliograph.logql.script.Evaluation.Kind;
import io.heliograph.testkit.ThirdPartyData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Loki's own test scripts give Loki's results, except for the differences in docs/logql.md. */
class UpstreamScriptsTest {

  private final Map<String, Kind> documented = new HashMap<>();
  private final Map<String, Difference> found = new LinkedHashMap<>();
  private final Set<String> passed = new HashSet<>();

  UpstreamScriptsTest() {
    // Hexadecimal floats, a template's number of arguments, and setting __error_details__
    document(Kind.REJECTED, "binary_operations", 30, 32, 34, 36);
    document(Kind.REJECTED, "formatters", 35, 38, 118, 122, 126);
    // Selectors that match everything
    document(
        Kind.ACCEPTED, "log_selection", IntStream.rangeClosed(215, 310).map(i -> 2 * i).toArray());
    // approx_topk in a range query, a negative quantile, and groupings of approx_count_distinct
    document(Kind.ACCEPTED, "functions", 174);
    document(Kind.ACCEPTED, "range_aggregations", 428, 598, 601);
    // A filter on __error_details__ after unwrap skips lines with errors.
    document(Kind.ACCEPTED, "range_aggregations", 1502);
    // A stored label __error__ fails no query.
    document(Kind.ACCEPTED, "vector_aggregations", 193, 201, 211);
    // Arithmetic after sort
    document(Kind.ORDER, "vector_aggregations", 1180, 1186);
    // The words of __error_details__
    document(Kind.LABELS, "formatters", 268);
    // Empty labels
    document(Kind.LABELS, "label_collisions", 187, 190);
    document(Kind.LABELS, "label_filters", 107, 122, 148, 151, 154, 159);
    document(Kind.LABELS, "parsers", 27, 32, 374);
    document(Kind.LABELS, "range_aggregations", 942, 945, 948, 952, 955, 958);
    document(Kind.LABELS, "range_aggregations", 1755, 1758, 1761, 1765, 1768, 1771);
    document(Kind.EXACT, "range_aggregations", 701, 703);
  }

  private void document(Kind kind, String script, int... lines) {
    for (int line : lines) {
      documented.put(script + ":" + line, kind);
    }
  }

  @Test
  void results_differOnlyAsDocumented() throws IOException {
    try (Stream<Path> files = Files.list(ThirdPartyData.resolve("conformance/logql"))) {
      for (Path file :
          files.filter(path -> path.toString().endsWith(".logqltest")).sorted().toList()) {
        run(file);
      }
    }
    assertThat(passed).hasSizeGreaterThan(1_300);
    assertThat(documented).doesNotContainValue(Kind.WRONG);
    assertThat(found.entrySet())
        .filteredOn(one -> one.getValue().kind() != documented.get(one.getKey()))
        .isEmpty();
    assertThat(documented.keySet()).as("differences that are gone").noneMatch(passed::contains);
  }

  private void run(Path file) throws IOException {
    List<LogLine> lines = new ArrayList<>();
    for (Script.Command command : Script.read(file)) {
      switch (command.head()) {
        case "clear" -> lines.clear();
        case "load" -> {
          command.body().stream()
              .flatMap(text -> Script.entries(text).stream())
              .map(one ->
                  new LogLine(
                      one.unixNanos(), one.line().getBytes(UTF_8), one.stream(), one.metadata()))
              .forEach(lines::add);
          lines.sort(Comparator.comparingLong(LogLine::unixNanos));
        }
        default -> evaluate(command, lines);
      }
    }
  }

  private void evaluate(Script.Command command, List<LogLine> lines) {
    Evaluation evaluation = new Evaluation(command);
    // These set Loki's limits on series, which depend on its shards.
    if (!evaluation.has("limits")) {
      evaluation
          .difference(new MemoryLogs(lines))
          .ifPresentOrElse(
              one -> found.put(command.place(), one), () -> passed.add(command.place()));
    }
  }
}
