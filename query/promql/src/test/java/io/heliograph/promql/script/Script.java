package io.heliograph.promql.script;

import io.heliograph.promql.evaluation.EvaluationSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Prometheus's format for tests of PromQL: commands that load series and evaluate queries. */
final class Script {

  private static final Pattern EVALUATION =
      Pattern.compile(
          "eval(\\w*) (?:instant at (\\S+)|range from (\\S+) to (\\S+) step (\\S+)) (.*)");

  private static final Pattern DURATION = Pattern.compile("([0-9.]+)(ms|[smhdwy])?");

  private Script() {}

  /** A command and the lines below it. */
  sealed interface Command {

    record Clear() implements Command {}

    /**
     * Series with a sample at each interval from 1970 on.
     *
     * @param convertsClassic whether classic histograms become native ones as well
     */
    record Load(long interval, boolean convertsClassic, List<String> lines) implements Command {}

    /**
     * A query with its expected result.
     *
     * @param kind the suffix after {@code eval}, such as {@code _fail}
     * @param place file and line
     */
    record Evaluate(
        String place, String kind, EvaluationSteps steps, String query, List<String> lines)
        implements Command {}
  }

  static List<Command> read(Path file) throws IOException {
    List<Command> commands = new ArrayList<>();
    List<String> lines = Files.readAllLines(file).stream().map(Script::content).toList();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isEmpty()) {
        int end = i + 1;
        boolean hasBody = !lines.get(i).equals("clear");
        while (hasBody && end < lines.size() && !lines.get(end).isEmpty()) {
          end++;
        }
        commands.add(
            command(file.getFileName() + ":" + (i + 1), lines.get(i), lines.subList(i + 1, end)));
        i = end - 1;
      }
    }
    return commands;
  }

  private static String content(String line) {
    String content = line.replace('\t', ' ').strip();
    return content.startsWith("#") ? "" : content;
  }

  private static Command command(String place, String line, List<String> body) {
    Matcher evaluation = EVALUATION.matcher(line);
    if (line.equals("clear")) {
      return new Command.Clear();
    }
    if (line.startsWith("load")) {
      String[] words = line.split("\\s+");
      return new Command.Load(millis(words[1]), words[0].equals("load_with_nhcb"), body);
    }
    if (!evaluation.matches()) {
      throw new IllegalArgumentException(place + ": " + line);
    }
    EvaluationSteps steps =
        evaluation.group(2) != null
            ? EvaluationSteps.at(millis(evaluation.group(2)))
            : EvaluationSteps.between(
                millis(evaluation.group(3)),
                millis(evaluation.group(4)),
                millis(evaluation.group(5)));
    return new Command.Evaluate(place, evaluation.group(1), steps, evaluation.group(6), body);
  }

  /** A duration; without a unit, seconds. */
  static long millis(String text) {
    Matcher parts = DURATION.matcher(text);
    double millis = 0;
    while (parts.find()) {
      millis +=
          Double.parseDouble(parts.group(1))
              * switch (parts.group(2) == null ? "s" : parts.group(2)) {
                case "ms" -> 1;
                case "s" -> 1e3;
                case "m" -> 60e3;
                case "h" -> 3_600e3;
                case "d" -> 86_400e3;
                case "w" -> 604_800e3;
                default -> 31_536_000e3;
              };
    }
    return Math.round(text.startsWith("-") ? -millis : millis);
  }
}
