package io.heliograph.logql.pipeline;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.heliograph.logql.literal.IpRange;
import io.heliograph.logql.literal.LinePattern;
import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.syntax.Condition.Unit;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.logql.syntax.Stage.LineMatch;
import io.heliograph.logql.template.Template;
import io.heliograph.regex.ByteSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.TerminalSequence;
import io.heliograph.templates.TemplateException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Makes stages ready to be applied. */
final class Actions {

  private Actions() {}

  /**
   * @param budget pays for what the stage remembers
   */
  static Action of(Stage stage, SearchBudget budget) {
    return switch (stage) {
      case Stage.LineFilter filter -> lineFilter(filter, budget);
      case Stage.LabelFilter filter -> {
        LabelPredicate test = LabelPredicate.of(filter.condition(), budget);
        yield line -> test.matches(line.labels);
      }
      case Stage.Json json ->
          json.extractions().isEmpty() ? new JsonParser() : new JsonPathParser(json.extractions());
      case Stage.Logfmt logfmt -> new LogfmtParser(logfmt);
      case Stage.Pattern pattern -> captures(LinePattern.withLabels(pattern.pattern()));
      case Stage.Regexp regexp -> groups(TextRegex.pattern(regexp.expression(), budget));
      case Stage.Unpack unpack -> new Unpacker();
      case Stage.Decolorize decolorize -> Actions::decolorize;
      case Stage.LineFormat format -> lineFormat(Template.parse(format.template()));
      case Stage.LabelFormat format -> new LabelFormatter(format.formats());
      case Stage.Keep keep -> new LabelChoice(keep.choices(), true, budget);
      case Stage.Drop drop -> new LabelChoice(drop.choices(), false, budget);
      case Stage.Distinct distinct -> new DistinctLines(distinct.labels(), budget);
      case Stage.Unwrap unwrap -> line -> unwrap(unwrap.label(), unwrap.unit(), line);
    };
  }

  private static Action lineFilter(Stage.LineFilter filter, SearchBudget budget) {
    List<TextPredicate> tests =
        filter.sought().stream().map(sought -> test(filter.match(), sought, budget)).toList();
    boolean isNegative = filter.match().isNegative();
    return line -> {
      for (TextPredicate test : tests) {
        if (test.matches(line.text(), line.from(), line.to())) {
          return !isNegative;
        }
      }
      return isNegative;
    };
  }

  private static TextPredicate test(LineMatch match, Stage.Sought sought, SearchBudget budget) {
    if (sought.isAddress()) {
      return IpRange.parse(sought.text());
    }
    return switch (match) {
      case CONTAINS, NOT_CONTAINS -> containment(sought.text());
      case REGEX, NOT_REGEX -> TextRegex.anywhere(sought.text()).test(budget);
      case PATTERN, NOT_PATTERN -> LinePattern.withoutLabels(sought.text());
    };
  }

  /** Every line contains an empty text. */
  private static TextPredicate containment(String text) {
    if (text.isEmpty()) {
      return (line, from, to) -> true;
    }
    ByteSearch search = ByteSearch.of(text, false);
    return (line, from, to) -> search.find(line, from, to) >= 0;
  }

  /** Makes labels of the captures of a pattern. */
  private static Action captures(LinePattern pattern) {
    return line -> {
      byte[] text = line.text();
      pattern.capture(
          text,
          line.from(),
          line.textEnd(),
          (name, from, to) -> extract(line, name, text, from, to));
      return true;
    };
  }

  /** Makes labels of the named groups of a regular expression's first match. */
  private static Action groups(Pattern pattern) {
    Map<String, Integer> groups = new TreeMap<>(pattern.namedGroups());
    return line -> {
      byte[] text = Arrays.copyOfRange(line.text(), line.from(), line.textEnd());
      Matcher match = pattern.matcher(text);
      if (match.find()) {
        groups.forEach(
            (name, group) -> extract(line, name, text, match.start(group), match.end(group)));
      }
      return true;
    };
  }

  private static void extract(CurrentLine line, String name, byte[] text, int from, int to) {
    if (to > from) {
      line.labels.extract(name, new TextValue(text, from, to, false));
    }
  }

  private static Action lineFormat(Template template) {
    return line -> {
      try {
        line.setText(template.apply(line));
      } catch (TemplateException e) {
        line.labels.fail("TemplateFormatErr", String.valueOf(e.getMessage()));
      }
      return true;
    };
  }

  /** Removes the escape sequences that colour text in a terminal. */
  private static boolean decolorize(CurrentLine line) {
    byte[] text = line.text();
    int at = line.from();
    while (at < line.to() && text[at] != TerminalSequence.ESCAPE) {
      at++;
    }
    if (at == line.to()) {
      return true;
    }
    byte[] plain = new byte[line.to() - line.from()];
    int length = 0;
    at = line.from();
    while (at < line.to()) {
      if (text[at] == TerminalSequence.ESCAPE) {
        at = TerminalSequence.end(text, at, line.to());
      } else {
        plain[length++] = text[at++];
      }
    }
    line.setText(plain, 0, length);
    return true;
  }

  /** Lines without the label are left out; one whose label is no number counts 0, with an error. */
  private static boolean unwrap(String label, Unit unit, CurrentLine line) {
    String text = line.labels.get(label);
    if (text.isEmpty()) {
      return false;
    }
    OptionalDouble value = unit.parse(text);
    if (value.isEmpty()) {
      line.labels.fail("SampleExtractionErr", "label " + label + ": no " + unit.text());
    }
    line.setValue(value.orElse(0) / (unit == Unit.NANOSECOND ? 1e9 : 1));
    return true;
  }
}
