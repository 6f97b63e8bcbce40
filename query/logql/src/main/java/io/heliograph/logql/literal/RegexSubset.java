package io.heliograph.logql.literal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the subset of RE2 syntax that {@link Backtracker} runs: ASCII literals and classes with
 * any repetition, groups with a small bounded repetition, alternatives, anchors, and leading flags
 * {@code i} and {@code s}. The expression must be one that RE2/J accepts. Confined to one thread.
 */
final class RegexSubset {

  /** A part of an expression. */
  sealed interface Part {}

  /**
   * Between {@code min} and {@code max} characters of a class.
   *
   * @param characters the members of the class by ASCII code
   * @param literal the only member if the class is known to have no others, also outside ASCII; or
   *     -1
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Run(boolean[] characters, int literal, int min, int max, boolean isGreedy)
      implements Part {}

  record Sequence(List<Part> parts) implements Part {}

  /** The first alternative that leads to a match. */
  record Choice(List<Part> alternatives) implements Part {}

  /** Saves the current position in a slot. */
  record Save(int slot) implements Part {}

  enum Anchor implements Part {
    BEGIN,
    END,
    WORD_BOUNDARY
  }

  static final int ASCII = 128;

  /** Bounds the size of a backtracker, and so the depth of its recursion. */
  private static final int PARTS_MAX = 400;

  private static final int LENGTH_MAX = 1_000;
  private static final int GROUP_COUNT_MAX = 16;
  private static final Part EMPTY = new Sequence(List.of());

  private static final Pattern FLAGS = Pattern.compile("\\(\\?[is]+\\)");
  private static final Pattern GROUP = Pattern.compile("\\((?:\\?:|\\?P?<(\\w+)>|(?!\\?))");
  private static final Pattern CHARACTER =
      Pattern.compile(
          "\\[\\^?+]?+(?:(?<!-)\\[:\\^?[a-z]+:]|\\\\[^pPQ]|\\[(?!:)|[^\\]\\[\\\\])*+]"
              + "|\\\\[dDsSwWtnr\\p{Punct} ]|[^\\\\\\[(){|*+?]");
  private static final Pattern REPETITION =
      Pattern.compile("(?:([*+?])|\\{(0|[1-9]\\d*)(,(0|[1-9]\\d*)?)?})(\\?)?");

  /** Thrown for syntax outside the subset. */
  private static final class UnsupportedSyntaxException extends Exception {
    private static final long serialVersionUID = 1;
  }

  private final String expression;
  private final List<String> names;
  private String flags = "";
  private int at;
  private int partCount;

  private RegexSubset(String expression, List<String> names) {
    this.expression = expression;
    this.names = names;
  }

  /**
   * Parses an expression; empty if it is outside the subset.
   *
   * @param names the group names; the group at index {@code i} saves to the slots 2i and 2i + 1
   */
  static Optional<Part> parse(String expression, List<String> names) {
    if (expression.length() > LENGTH_MAX || expression.chars().anyMatch(c -> c >= ASCII)) {
      return Optional.empty();
    }
    RegexSubset parser = new RegexSubset(expression, names);
    try {
      parser.flags = parser.take(FLAGS).map(MatchResult::group).orElse("");
      return Optional.of(parser.choice());
    } catch (UnsupportedSyntaxException e) {
      return Optional.empty();
    }
  }

  private Optional<MatchResult> take(Pattern token) {
    Matcher matcher = token.matcher(expression).region(at, expression.length());
    if (!matcher.lookingAt()) {
      return Optional.empty();
    }
    at = matcher.end();
    return Optional.of(matcher);
  }

  private boolean take(String token) {
    boolean isNext = expression.startsWith(token, at);
    at += isNext ? token.length() : 0;
    return isNext;
  }

  private Part choice() throws UnsupportedSyntaxException {
    List<Part> alternatives = new ArrayList<>();
    do {
      List<Part> parts = new ArrayList<>();
      while (at < expression.length() && "|)".indexOf(expression.charAt(at)) < 0) {
        parts.add(item());
      }
      alternatives.add(new Sequence(parts));
    } while (take("|"));
    return alternatives.size() == 1 ? alternatives.getFirst() : new Choice(alternatives);
  }

  private Part item() throws UnsupportedSyntaxException {
    int partsBefore = partCount;
    count(1);
    Optional<MatchResult> group = take(GROUP);
    if (group.isPresent()) {
      Part inner = group(group.get().group(1));
      return repeated(inner, repetition(), partCount - partsBefore);
    }
    if (take("^")) {
      return Anchor.BEGIN;
    }
    if (take("$")) {
      return Anchor.END;
    }
    if (take("\\b")) {
      return Anchor.WORD_BOUNDARY;
    }
    String character = take(CHARACTER).orElseThrow(UnsupportedSyntaxException::new).group();
    Repetition count = repetition();
    return new Run(characters(character), literal(character), count.min, count.max, count.isGreedy);
  }

  private void count(int parts) throws UnsupportedSyntaxException {
    partCount += parts;
    if (partCount > PARTS_MAX) {
      throw new UnsupportedSyntaxException();
    }
  }

  private Part group(@Nullable String name) throws UnsupportedSyntaxException {
    Part inner = choice();
    at++;
    if (name == null) {
      return inner;
    }
    // RE2/J loses the names if the whole expression is a repeated group.
    if (!names.contains(name)) {
      throw new UnsupportedSyntaxException();
    }
    int slot = 2 * names.indexOf(name);
    return new Sequence(List.of(new Save(slot), inner, new Save(slot + 1)));
  }

  private int literal(String character) {
    char last = character.charAt(character.length() - 1);
    boolean isLetter = Character.isLetter(last);
    boolean isLiteral =
        character.length() == 1
            ? last != '.' && !(isLetter && flags.contains("i"))
            : character.startsWith("\\") && !isLetter;
    return isLiteral ? last : -1;
  }

  /** RE2/J decides which characters a class has, so the two cannot disagree. */
  private boolean[] characters(String character) {
    boolean[] characters = new boolean[ASCII];
    if (literal(character) >= 0) {
      characters[literal(character)] = true;
      return characters;
    }
    var pattern = TextRegex.pattern(flags + character, 0);
    for (int code = 0; code < ASCII; code++) {
      characters[code] = pattern.matches(Character.toString(code));
    }
    return characters;
  }

  private record Repetition(int min, int max, boolean isGreedy) {}

  private Repetition repetition() {
    Optional<MatchResult> next = take(REPETITION);
    if (next.isEmpty()) {
      return new Repetition(1, 1, true);
    }
    MatchResult found = next.get();
    boolean isGreedy = found.group(5) == null;
    String operator = found.group(1);
    if (operator != null) {
      int max = operator.equals("?") ? 1 : Integer.MAX_VALUE;
      return new Repetition(operator.equals("+") ? 1 : 0, max, isGreedy);
    }
    int min = Integer.parseInt(found.group(2));
    int max = found.group(4) == null ? Integer.MAX_VALUE : Integer.parseInt(found.group(4));
    return new Repetition(min, found.group(3) == null ? min : max, isGreedy);
  }

  /** Unrolls a repeated group: {@code x{1,3}} is {@code x(?:x(?:x)?)?}. */
  private Part repeated(Part group, Repetition count, int groupParts)
      throws UnsupportedSyntaxException {
    if (count.max > GROUP_COUNT_MAX) {
      throw new UnsupportedSyntaxException();
    }
    count(Math.max(0, count.max - 1) * groupParts);
    Part optional = EMPTY;
    for (int i = count.min; i < count.max; i++) {
      Part more = new Sequence(List.of(group, optional));
      optional = new Choice(count.isGreedy ? List.of(more, EMPTY) : List.of(EMPTY, more));
    }
    List<Part> parts = new ArrayList<>(Collections.nCopies(count.min, group));
    parts.add(optional);
    return new Sequence(parts);
  }
}
