package io.heliograph.regex;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses RE2 syntax, as <a href="https://github.com/google/re2/wiki/Syntax">its page</a> defines
 * it. Syntax that only selects among matches or defines captures is checked and dropped. Confined
 * to one thread.
 */
final class Parser {

  /** The maximum count in a counted repetition. */
  private static final int COUNT_MAX = 1_000;

  /** Marks a missing number. */
  private static final int NO_NUMBER = -2;

  private static final CodePoints NO_LINE_FEED = CodePoints.range('\n', '\n').complement();

  /** The minimum and maximum count of a repetition. */
  private record Count(int min, int max) {}

  private final PatternReader in;
  private final ClassParser classes;
  private final Set<String> groupNames = new HashSet<>();
  private Flags flags;

  private Parser(PatternReader in, Flags flags) {
    this.in = in;
    this.flags = flags;
    this.classes = new ClassParser(in);
  }

  /**
   * Parses {@code pattern}.
   *
   * @param flags the flags in force at its beginning
   * @throws IllegalArgumentException if it is malformed
   */
  static RegexNode parse(String pattern, Flags flags) {
    PatternReader in = new PatternReader(pattern);
    RegexNode parsed = new Parser(in, flags).choice();
    if (in.hasNext()) {
      throw in.error(in.position(), "a ( before its )");
    }
    return parsed;
  }

  private RegexNode choice() {
    List<RegexNode> parts = new ArrayList<>();
    do {
      parts.add(sequence());
    } while (in.take("|"));
    return parts.size() == 1 ? parts.getFirst() : new RegexNode.Choice(List.copyOf(parts));
  }

  private RegexNode sequence() {
    List<RegexNode> parts = new ArrayList<>();
    boolean wasRepeated = false;
    while (in.hasNext() && in.peek() != '|' && in.peek() != ')') {
      int begin = in.position();
      Count count = count();
      if (count == null) {
        addItem(parts);
      } else if (parts.isEmpty()) {
        throw in.error(begin, "something to repeat before it");
      } else if (wasRepeated) {
        throw in.error(begin, "one repetition, or parentheses around the first");
      } else {
        parts.add(new RegexNode.Repeat(parts.removeLast(), count.min(), count.max()));
      }
      wasRepeated = count != null;
    }
    return RegexNode.sequence(parts);
  }

  private @Nullable Count count() {
    Count count =
        in.take("*")
            ? new Count(0, RegexNode.UNBOUNDED)
            : in.take("+")
                ? new Count(1, RegexNode.UNBOUNDED)
                : in.take("?") ? new Count(0, 1) : in.peek() == '{' ? countInBraces() : null;
    if (count != null) {
      in.take("?");
    }
    return count;
  }

  /** A count like {2}, {2,} or {2,5}; null if the brace is a literal. */
  private @Nullable Count countInBraces() {
    int begin = in.position();
    in.next();
    int min = number();
    int max = !in.take(",") ? min : in.peek() == '}' ? RegexNode.UNBOUNDED : number();
    if (min == NO_NUMBER || max == NO_NUMBER || !in.take("}")) {
      in.goTo(begin);
      return null;
    }
    if (min > COUNT_MAX || max > COUNT_MAX || (max != RegexNode.UNBOUNDED && min > max)) {
      throw in.error(begin, "ascending counts up to " + COUNT_MAX);
    }
    return new Count(min, max);
  }

  private int number() {
    int begin = in.position();
    int number = 0;
    while (in.peek() >= '0' && in.peek() <= '9') {
      number = Math.min(10 * number + in.next() - '0', COUNT_MAX + 1);
    }
    int digits = in.position() - begin;
    boolean hasLeadingZero = digits > 1 && in.codePointAt(begin) == '0';
    return digits == 0 || hasLeadingZero ? NO_NUMBER : number;
  }

  private void addItem(List<RegexNode> parts) {
    switch (in.peek()) {
      case '(' -> addGroup(parts);
      case '\\' -> addEscape(parts);
      case '[' -> parts.add(new RegexNode.OneOf(classes.inBrackets(flags.ignoreCase())));
      default -> parts.add(single(in.next()));
    }
  }

  private RegexNode single(int codePoint) {
    return switch (codePoint) {
      case '.' -> new RegexNode.OneOf(flags.dotAll() ? CodePoints.ALL : NO_LINE_FEED);
      case '^' ->
          new RegexNode.Assertion(flags.multiLine() ? Condition.LINE_BEGIN : Condition.TEXT_BEGIN);
      case '$' ->
          new RegexNode.Assertion(flags.multiLine() ? Condition.LINE_END : Condition.TEXT_END);
      default -> literal(codePoint);
    };
  }

  private RegexNode literal(int codePoint) {
    CodePoints point = CodePoints.range(codePoint, codePoint);
    return new RegexNode.OneOf(flags.ignoreCase() ? point.ignoringCase() : point);
  }

  private void addEscape(List<RegexNode> parts) {
    int begin = in.position();
    if (in.take("\\A")) {
      parts.add(new RegexNode.Assertion(Condition.TEXT_BEGIN));
    } else if (in.take("\\z")) {
      parts.add(new RegexNode.Assertion(Condition.TEXT_END));
    } else if (in.take("\\b")) {
      parts.add(new RegexNode.Assertion(Condition.WORD_BOUNDARY));
    } else if (in.take("\\B")) {
      parts.add(new RegexNode.Assertion(Condition.NO_WORD_BOUNDARY));
    } else if (in.take("\\Q")) {
      in.readThrough("\\E").codePoints().forEach(quoted -> parts.add(literal(quoted)));
    } else if (in.take("\\C")) {
      throw in.error(begin, "characters, not single bytes");
    } else {
      CodePoints named = classes.named(flags.ignoreCase());
      parts.add(named == null ? literal(classes.escaped()) : new RegexNode.OneOf(named));
    }
  }

  private void addGroup(List<RegexNode> parts) {
    int begin = in.position();
    Flags outside = flags;
    in.next();
    if (in.take("?") && !opensGroup(begin)) {
      return;
    }
    parts.add(choice());
    if (!in.take(")")) {
      throw in.error(begin, "a ) for this (");
    }
    flags = outside;
  }

  /** Consumes a group name or flags. Returns false if the flags apply to the enclosing group. */
  private boolean opensGroup(int begin) {
    if (in.take("P<") || in.take("<")) {
      String name = in.until(">", "> after the group name");
      if (!name.matches("\\w+") || !groupNames.add(name)) {
        throw in.error(begin, "a unique name of letters, digits and underscores");
      }
      return true;
    }
    Flags changed = flags;
    boolean isOn = true;
    boolean isComplete = true;
    while (true) {
      int letter = in.next();
      if (Flags.isFlag(letter)) {
        changed = changed.with(letter, isOn);
        isComplete = true;
      } else if (letter == '-' && isOn) {
        isOn = false;
        isComplete = false;
      } else if ((letter == ':' || letter == ')') && isComplete) {
        flags = changed;
        return letter == ':';
      } else {
        throw in.error(begin, "a group, or flags of i, m, s and U; no look-around");
      }
    }
  }
}
