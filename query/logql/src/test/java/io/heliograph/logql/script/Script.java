package io.heliograph.logql.script;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.promql.series.Labels;
import io.heliograph.syntax.GoDuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads Loki's {@code logqltest} format, which its {@code logqltest/README.md} describes. */
final class Script {

  /** The time that the scripts call 0: a midnight in UTC. */
  static final long EPOCH_UNIX_NANOS = 20_000 * 86_400_000_000_000L;

  static final String LABELS = "\\{(?:[^\"}]|\"(?:[^\"\\\\]|\\\\.)*+\")*+\\}";

  private static final String PAIRS = "(?:[^\"\\]]|\"[^\"]*\")*+";
  private static final Pattern ENTRY =
      Pattern.compile(
          ("(?<labels>%s)\\s*(?<line>\"[^\"]*\"|`[^`]*`)\\s*@\\s*(?<start>\\S+)"
                  + "(?:\\s+\\[repeat\\s+every\\s+(?<step>\\S+)\\s+for\\s+(?<count>\\d+)\\s*\\])?"
                  + "(?:\\s+\\[metadata(?<metadata>%s)\\])?(?:\\s+\\[parsed(?<parsed>%s)\\])?")
              .formatted(LABELS, PAIRS, PAIRS));
  private static final Pattern LABEL =
      Pattern.compile("([\\w.]+|\"[^\"]*\")\\s*=\\s*\"((?:[^\"\\\\]|\\\\.)*+)\"");
  private static final Pattern PAIR = Pattern.compile("(\"[^\"]*\"|[^\\s=]+)=\"([^\"]*)\"");
  private static final Pattern COMMENTED =
      Pattern.compile("((?:[^#\"`]|\"[^\"]*\"?|`[^`]*`?)*+).*", Pattern.DOTALL);
  private static final Pattern RUN = Pattern.compile("([+-]?[^+-]+)([+-].+)?x(\\d+)");

  /**
   * A line without indentation, and the indented lines below it.
   *
   * @param place the script's name and the line number
   */
  record Command(String place, String head, List<String> body) {}

  private Script() {}

  static List<Command> read(Path file) throws IOException {
    String name = file.getFileName().toString().replace(".logqltest", "");
    List<Command> commands = new ArrayList<>();
    List<String> lines = Files.readAllLines(file);
    for (int i = 0; i < lines.size(); i++) {
      String text = match(COMMENTED, lines.get(i)).group(1).strip();
      if (!text.isEmpty() && Character.isWhitespace(lines.get(i).charAt(0))) {
        commands.getLast().body.add(text);
      } else if (!text.isEmpty()) {
        commands.add(new Command(name + ":" + (i + 1), text, new ArrayList<>()));
      }
    }
    return commands;
  }

  static Matcher match(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    checkArgument(matcher.matches(), "cannot parse this line: %s", text);
    return matcher;
  }

  static long nanos(String duration) {
    return duration.equals("0") ? 0 : GoDuration.nanos(duration).orElseThrow();
  }

  /** The entries that one line of a script loads or expects. */
  static List<LogqlEntry> entries(String text) {
    Matcher entry = match(ENTRY, text);
    String line = entry.group("line").substring(1, entry.group("line").length() - 1);
    boolean repeats = entry.group("count") != null;
    long step = repeats ? nanos(entry.group("step")) : 0;
    return IntStream.range(0, repeats ? Integer.parseInt(entry.group("count")) : 1)
        .mapToObj(i ->
            new LogqlEntry(
                EPOCH_UNIX_NANOS + nanos(entry.group("start")) + i * step,
                line.replace("{{.i}}", Integer.toString(i)),
                Labels.of(labels(entry.group("labels"))),
                Labels.of(pairs(entry.group("metadata"))),
                pairs(entry.group("parsed"))))
        .toList();
  }

  /** Keeps empty values, which are significant in Loki. */
  static Map<String, String> labels(String text) {
    Map<String, String> labels = new TreeMap<>();
    LABEL
        .matcher(text)
        .results()
        .forEach(label -> labels.put(label.group(1).replace("\"", ""), unescaped(label.group(2))));
    return labels;
  }

  private static String unescaped(String value) {
    return Pattern.compile("\\\\u(\\p{XDigit}{4})|\\\\.")
        .matcher(value)
        .replaceAll(escape ->
            Matcher.quoteReplacement(
                escape.group(1) == null
                    ? escape.group().translateEscapes()
                    : Character.toString(Integer.parseInt(escape.group(1), 16))));
  }

  /** As in a push request, a name is sanitized, and its last value wins. */
  private static Map<String, String> pairs(@Nullable String text) {
    Map<String, String> pairs = new TreeMap<>();
    PAIR.matcher(text == null ? "" : text)
        .results()
        .forEach(pair ->
            pairs.put(pair.group(1).replace("\"", "").replaceAll("\\W", "_"), pair.group(2)));
    return pairs;
  }

  /** The values by step of a text such as {@code 1 _ 2+3x2}. */
  static Map<Integer, Double> points(String text) {
    Map<Integer, Double> points = new TreeMap<>();
    int step = 0;
    for (String word : text.strip().split("\\s+", -1)) {
      Matcher run = RUN.matcher(word);
      if (run.matches()) {
        for (int i = 0; i <= Integer.parseInt(run.group(3)); i++) {
          points.put(
              step++, number(run.group(1)) + (run.group(2) == null ? 0 : i * number(run.group(2))));
        }
      } else if (word.equals("_")) {
        step++;
      } else {
        points.put(step++, number(word));
      }
    }
    return points;
  }

  private static double number(String text) {
    return Double.parseDouble(text.replace("Inf", "Infinity"));
  }
}
