package io.heliograph.logql.syntax;

import com.google.re2j.Pattern;
import io.heliograph.logql.literal.JsonPath;
import io.heliograph.logql.literal.LinePattern;
import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.syntax.LabelCondition.Unit;
import io.heliograph.logql.syntax.Stage.Extraction;
import io.heliograph.logql.syntax.Stage.LineMatch;
import io.heliograph.logql.syntax.Stage.Operand;
import io.heliograph.logql.template.LineTemplate;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import io.heliograph.templates.TemplateException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Parses the stages of a pipeline. Confined to one thread. */
final class StageParser {

  private static final Map<String, LineMatch> LINE_MATCHES =
      Stream.of(LineMatch.values())
          .collect(Collectors.toMap(LineMatch::text, UnaryOperator.identity()));

  /** A word followed by one of these is a label, even if it is also a stage name. */
  private static final Set<String> COMPARISONS = Set.of("=", "==", "=~", "<", "<=", ">", ">=");

  private static final String STRICT = "--strict";
  private static final String KEEP_EMPTY = "--keep-empty";

  private final Tokens tokens;
  private final ConditionParser conditions;

  StageParser(Tokens tokens) {
    this.tokens = tokens;
    this.conditions = new ConditionParser(tokens);
  }

  /** Whether a stage begins here. */
  boolean isNext() {
    Token token = tokens.peek();
    return token.is("|") || (token.kind() == Kind.SIGN && LINE_MATCHES.containsKey(token.text()));
  }

  /** Reads the stage that begins here. */
  Stage stage() {
    Token first = tokens.next();
    LineMatch match = LINE_MATCHES.get(first.text());
    return match == null ? piped(first.location()) : lineFilter(first.location(), match);
  }

  private Stage lineFilter(SourceRange first, LineMatch match) {
    List<Operand> operands = new ArrayList<>();
    do {
      operands.add(operand(match));
    } while (tokens.takeWord("or"));
    return new Stage.LineFilter(match, operands, tokens.since(first));
  }

  private Operand operand(LineMatch match) {
    String where = "line filter";
    if (tokens.peek().isWord("ip")) {
      if (match != LineMatch.CONTAINS && match != LineMatch.NOT_CONTAINS) {
        throw tokens.error(
            tokens.peek().location(), "ip() cannot follow " + match.text() + " (expected: |=)");
      }
      return new Operand(conditions.address(where), true);
    }
    String text =
        switch (match) {
          case CONTAINS, NOT_CONTAINS -> tokens.string(where);
          case REGEX, NOT_REGEX -> tokens.regex(where, TextRegex::anywhere);
          case PATTERN, NOT_PATTERN -> tokens.string(where, LinePattern::withoutLabels);
        };
    return new Operand(text, false);
  }

  private Stage piped(SourceRange first) {
    Token word = tokens.peek();
    Token following = tokens.peek(1);
    boolean isLabel = following.kind() == Kind.SIGN && COMPARISONS.contains(following.text());
    if (word.kind() != Kind.WORD || isLabel) {
      return labelFilter(first);
    }
    return switch (word.text().toLowerCase(Locale.ROOT)) {
      case "json" -> {
        tokens.next();
        yield new Stage.Json(extractions(JsonPath::parse), tokens.since(first));
      }
      case "logfmt" -> {
        tokens.next();
        yield logfmt(first);
      }
      case "pattern" -> new Stage.Pattern(argument(LinePattern::withLabels), tokens.since(first));
      case "regexp" ->
          new Stage.Regexp(
              tokens.regex(tokens.next().text(), StageParser::checkGroups), tokens.since(first));
      case "line_format" ->
          new Stage.LineFormat(argument(StageParser::checkTemplate), tokens.since(first));
      case "unpack" -> new Stage.Unpack(afterWord(first));
      case "decolorize" -> new Stage.Decolorize(afterWord(first));
      case "label_format" -> new Stage.LabelFormat(formats(), tokens.since(first));
      case "keep" -> new Stage.Keep(choices("keep"), tokens.since(first));
      case "drop" -> new Stage.Drop(choices("drop"), tokens.since(first));
      case "distinct" -> new Stage.Distinct(labels(), tokens.since(first));
      case "unwrap" -> unwrap(first);
      default -> labelFilter(first);
    };
  }

  private Stage labelFilter(SourceRange first) {
    LabelCondition condition = conditions.condition();
    return new Stage.LabelFilter(condition, tokens.since(first));
  }

  private SourceRange afterWord(SourceRange first) {
    tokens.next();
    return tokens.since(first);
  }

  /** Parses a stage's name and returns its string argument. */
  private String argument(Consumer<String> check) {
    String name = tokens.next().text();
    return tokens.string(name, check);
  }

  private static void checkGroups(String expression) {
    Pattern pattern = TextRegex.pattern(expression, 0);
    if (pattern.namedGroups().isEmpty()) {
      throw new IllegalArgumentException(
          "invalid regular expression: "
              + expression
              + " (expected: a named group such as (?P<name>...))");
    }
  }

  private static void checkTemplate(String text) {
    try {
      LineTemplate.parse(text);
    } catch (TemplateException e) {
      throw new IllegalArgumentException("template " + e.getMessage(), e);
    }
  }

  private List<Extraction> extractions(Consumer<String> check) {
    return tokens.peek().kind() == Kind.WORD ? tokens.items(() -> extraction(check)) : List.of();
  }

  private Extraction extraction(Consumer<String> check) {
    String label = conditions.label("parser");
    return new Extraction(label, tokens.take("=") ? tokens.string("parser", check) : label);
  }

  private Stage logfmt(SourceRange first) {
    Set<String> flags = new HashSet<>();
    while (tokens.peek().kind() == Kind.FLAG) {
      Token flag = tokens.next();
      if (!Set.of(STRICT, KEEP_EMPTY).contains(flag.text()) || !flags.add(flag.text())) {
        throw tokens.error(
            flag.location(),
            "invalid flag %s (expected: %s or %s, each once)"
                .formatted(flag.text(), STRICT, KEEP_EMPTY));
      }
    }
    return new Stage.Logfmt(
        flags.contains(STRICT),
        flags.contains(KEEP_EMPTY),
        extractions(text -> {}),
        tokens.since(first));
  }

  private List<Stage.Format> formats() {
    tokens.next();
    Set<String> labels = new HashSet<>();
    return tokens.items(() -> {
      Token label = tokens.peek();
      Stage.Format format = format();
      if (!labels.add(format.label())) {
        throw tokens.error(
            label.location(), "label " + format.label() + " is set twice in one stage");
      }
      return format;
    });
  }

  private Stage.Format format() {
    String where = "label_format";
    String label = formattedLabel(where);
    tokens.expect("=", where);
    if (tokens.peek(1).is("(") && tokens.takeWord(AttributeLabel.FUNCTION)) {
      tokens.next();
      String key = tokens.string(where);
      tokens.expect(")", where);
      return new Stage.Format(label, true, AttributeLabel.name(key));
    }
    boolean isRenamed = tokens.peek().kind() == Kind.WORD;
    return new Stage.Format(
        label,
        isRenamed,
        isRenamed ? formattedLabel(where) : tokens.string(where, StageParser::checkTemplate));
  }

  private String formattedLabel(String where) {
    Token token = tokens.peek();
    String label = conditions.label(where);
    if (Stage.isErrorLabel(label)) {
      throw tokens.error(token.location(), "label " + label + " is reserved and cannot be changed");
    }
    return label;
  }

  private List<Stage.Choice> choices(String where) {
    tokens.next();
    return tokens.items(() -> conditions.choice(where));
  }

  private List<String> labels() {
    tokens.next();
    return tokens.items(() -> conditions.label("distinct"));
  }

  private Stage unwrap(SourceRange first) {
    String where = "unwrap";
    tokens.next();
    Token name = tokens.peek();
    String label = conditions.label(where);
    Unit unit = Unit.ONE;
    if (tokens.take("(")) {
      unit = conversion(name);
      label = conditions.label(where);
      tokens.expect(")", where);
    }
    return new Stage.Unwrap(label, unit, tokens.since(first));
  }

  private Unit conversion(Token name) {
    return switch (name.text().toLowerCase(Locale.ROOT)) {
      case "duration", "duration_seconds" -> Unit.NANOSECOND;
      case "bytes" -> Unit.BYTE;
      default ->
          throw tokens.error(
              name.location(),
              "unknown conversion "
                  + name.text()
                  + " (expected: duration, duration_seconds or bytes)");
    };
  }
}
