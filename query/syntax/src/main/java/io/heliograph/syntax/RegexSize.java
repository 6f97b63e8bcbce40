package io.heliograph.syntax;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Computes the size of a regular expression in RE2 syntax before it is compiled. RE2/J expands
 * counted repetitions without a limit: {@code ((a{1000}){1000}){1000}} would exhaust the heap.
 * Confined to one thread.
 */
public final class RegexSize {

  /** The maximum number of parts that repetitions may add; about one megabyte. */
  private static final int ADDED_MAX = 20_000;

  /** The tables and buffers that even the smallest expression has, in parts. */
  private static final int FIXED_COST = 50;

  /** A Unicode class is one part that lists hundreds of ranges. */
  private static final int UNICODE_CLASS_COST = 100;

  private static final Pattern COUNT = Pattern.compile("\\{(\\d{1,4})(?:,(\\d{0,4}))?}");

  /** Empty constructs. A repetition after one applies to the preceding part. */
  private static final Pattern NO_PART = Pattern.compile("\\(\\?[imsU-]*\\)|\\\\Q\\\\E");

  /** An escape sequence is one part, even if it contains metacharacters. */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:[pPx]\\{[^}]{0,64}}|.)", Pattern.DOTALL);

  private static final Pattern NAMED_CLASS = Pattern.compile("\\[:\\^?[a-z]++:]");

  private final String expression;

  /** The part count at the start of each open group. */
  private final Deque<Integer> groups = new ArrayDeque<>();

  private int at;
  private int parts;
  private int added;
  private int unicodeClasses;

  /** The number of parts that a repetition at this position would repeat. */
  private int last;

  private RegexSize(String expression) {
    this.expression = expression;
  }

  /**
   * Counts an expression's parts (characters, classes and operators) after expanding repetitions.
   * The syntax is not validated.
   *
   * @throws IllegalArgumentException if repetitions add too many parts
   */
  public static int parts(String expression) {
    return of(expression).parts;
  }

  /**
   * The memory of the compiled expression, in parts.
   *
   * @throws IllegalArgumentException if repetitions add too many parts
   */
  public static long cost(String expression) {
    RegexSize size = of(expression);
    return FIXED_COST + size.parts + (long) UNICODE_CLASS_COST * size.unicodeClasses;
  }

  private static RegexSize of(String expression) {
    RegexSize size = new RegexSize(expression);
    while (size.at < expression.length()) {
      size.read();
    }
    return size;
  }

  private void read() {
    switch (expression.charAt(at)) {
      case '{' -> readCount();
      case '[' -> readClass();
      case '\\' -> readEscape();
      case '(' -> readOpening();
      case ')' -> {
        take(1);
        last = groups.isEmpty() ? 1 : parts - groups.pop();
      }
      case '*', '+', '?' -> {
        int repeated = last;
        take(1);
        last += repeated;
      }
      default -> take(1);
    }
  }

  /** Consumes characters that are one part each. */
  private void take(int length) {
    at += length;
    parts += length;
    last = 1;
  }

  private void readCount() {
    Matcher count = COUNT.matcher(expression).region(at, expression.length());
    if (!count.lookingAt()) {
      take(1);
      return;
    }
    at = count.end();
    String max = count.group(2) == null || count.group(2).isEmpty() ? "0" : count.group(2);
    int times = Math.max(Integer.parseInt(count.group(1)), Integer.parseInt(max));
    long addedParts = (long) last * Math.max(0, times - 1);
    if (added + addedParts > ADDED_MAX) {
      throw new IllegalArgumentException(
          "regular expression: repetitions expand to at least %d more elements (expected: <= %d)"
              .formatted(added + addedParts, ADDED_MAX));
    }
    added += (int) addedParts;
    parts += (int) addedParts;
    last += (int) addedParts;
  }

  private void readClass() {
    at += expression.startsWith("[^", at) ? 2 : 1;
    // A closing bracket in the first position is a literal.
    do {
      if (!skipEscape() && !skip(NAMED_CLASS)) {
        at++;
      }
    } while (at < expression.length() && expression.charAt(at) != ']');
    take(1);
  }

  private void readEscape() {
    if (skip(NO_PART)) {
      return;
    }
    if (expression.startsWith("\\Q", at)) {
      at += 2;
      int end = expression.indexOf("\\E", at);
      take((end < 0 ? expression.length() : end) - at);
      at += 2;
    } else if (skipEscape()) {
      parts++;
      last = 1;
    } else {
      take(1);
    }
  }

  private void readOpening() {
    if (!skip(NO_PART)) {
      groups.push(parts);
      take(1);
    }
  }

  private boolean skipEscape() {
    if (expression.regionMatches(true, at, "\\p", 0, 2)) {
      unicodeClasses++;
    }
    return skip(ESCAPE);
  }

  private boolean skip(Pattern pattern) {
    Matcher found = pattern.matcher(expression).region(at, expression.length());
    boolean isMatch = found.lookingAt();
    at = isMatch ? found.end() : at;
    return isMatch;
  }
}
