package io.heliograph.promql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.syntax.SyntaxException;
import io.heliograph.testkit.ThirdPartyData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every query in Prometheus's own tests parses, and its printed form parses to the same tree. */
class UpstreamQueriesTest {

  private static final Pattern EVALUATION =
      Pattern.compile(
          "eval\\S* (?:instant at \\S+|range from \\S+ to \\S+ step \\S+) (.*)", Pattern.DOTALL);

  /** A query, and whether the test expects it to fail, be it here or later. */
  private record Case(String file, String query, boolean mayFail) {}

  @SuppressWarnings("SystemOut") // prints the count for the developer
  private static List<Case> cases() throws IOException {
    Path directory = ThirdPartyData.resolve("conformance/promql");
    List<Case> cases = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".test")).sorted().toList()) {
        read(file, cases);
      }
    }
    System.out.println("queries of upstream's tests: " + cases.size());
    return cases;
  }

  private static void read(Path file, List<Case> cases) throws IOException {
    for (String block : Files.readString(file).split("\n(?=\\s*(?:eval|load|clear|\n))")) {
      String[] lines = block.strip().split("\n", 2);
      Matcher evaluation = EVALUATION.matcher(lines[0].strip());
      if (evaluation.matches()) {
        boolean mayFail = lines[0].startsWith("eval_fail") || block.contains("expect fail");
        cases.add(new Case(file.getFileName().toString(), evaluation.group(1), mayFail));
      }
    }
  }

  @Test
  void queries_areRead_andPrintedToBeReadAgain() throws IOException {
    List<String> rejected = new ArrayList<>();
    for (Case one : cases()) {
      try {
        String printed = Printer.print(Parser.parse(one.query));
        assertThat(Printer.print(Parser.parse(printed))).as(one.query).isEqualTo(printed);
      } catch (SyntaxException e) {
        if (!one.mayFail) {
          rejected.add(one.file + ": " + one.query + ": " + e.getMessage());
        }
      }
    }
    assertThat(rejected).isEmpty();
  }
}
