package io.heliograph.query.usage;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.regex.Regex;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The regular expression for the messages of a log pattern. It goes into rules that remove data, so
 * a wildcard matches one word only: {@code job <*>} must not select "job 7 failed". Thread-safe.
 */
final class TemplateRegex {

  private static final String ELLIPSIS = "…";
  private static final String METACHARACTERS = "\\.+*?()|[]{}^$";
  private static final String WORD = "\\S+";

  /** A date such as Mon Jan 5 is one variable with several words. */
  private static final String WORD_OR_DATE = "\\S(?:\\S| +[\\dA-Z])*";

  /** Leaves room for the last wildcard, and for the query's own additions. */
  private static final int LENGTH_MAX = Regex.LENGTH_MAX - 100;

  /** A shorter prefix is the first line of a stack trace, or ends before a very long word. */
  private static final int CUT_LENGTH_MIN = 200;

  private final String template;
  private final boolean isPrefix;
  private final List<String> literals;
  private final String longestLiteral;
  private final Supplier<Regex> compiled;

  /** The template as a message. More text follows a prefix, usually on another line. */
  private final String example;

  TemplateRegex(String template) {
    this.template = template;
    this.isPrefix = template.endsWith(ELLIPSIS);
    String text = isPrefix ? template.substring(0, template.length() - 1) : template;
    this.example = isPrefix ? text + "\n" : text;
    this.literals = Splitter.on(MessagePattern.WILDCARD).splitToList(text);
    this.longestLiteral = Collections.max(literals, Comparator.comparingInt(String::length));
    this.compiled = Suppliers.memoize(() -> Regex.compileWithAnyDot(expression(false) + ".*"));
  }

  String template() {
    return template;
  }

  /** The longest text between wildcards. Every pattern that this one covers contains it. */
  String longestLiteral() {
    return longestLiteral;
  }

  /** Whether this expression also matches the messages of another pattern. */
  boolean covers(TemplateRegex other) {
    return other.example.contains(longestLiteral) && compiled.get().matches(other.example);
  }

  /** Whether the messages continue after the template. */
  boolean isPrefix() {
    return isPrefix;
  }

  /**
   * Whether another pattern is a special case of this one. Two long prefixes are not: they can be
   * one message, which numbers of different lengths have caused to be cut in different places.
   */
  boolean isWiderThan(TemplateRegex other) {
    boolean areCut = isPrefix && other.isPrefix && template.length() >= CUT_LENGTH_MIN;
    return !areCut && !template.equals(other.template) && covers(other) && !other.covers(this);
  }

  /** The expression in RE2 syntax, anchored at the start. One that is too long becomes a prefix. */
  String expression(boolean mayHaveDate) {
    StringBuilder regex = new StringBuilder("^");
    for (int i = 0; i < literals.size(); i++) {
      if (i > 0) {
        // A template omits the padding of a number.
        regex.append(literals.get(i - 1).endsWith(" ") ? "+" : "");
        regex.append(mayHaveDate ? WORD_OR_DATE : WORD);
      }
      for (int point : literals.get(i).codePoints().toArray()) {
        if (regex.length() > LENGTH_MAX) {
          return regex.toString();
        }
        regex.append(escaped(point));
      }
    }
    return regex.append(isPrefix ? "" : "$").toString();
  }

  /** An expression that matches exactly this text. */
  static String escaped(String text) {
    StringBuilder regex = new StringBuilder();
    text.codePoints().forEach(point -> regex.append(escaped(point)));
    return regex.toString();
  }

  private static String escaped(int point) {
    if (Character.isISOControl(point)) {
      return "\\x%02x".formatted(point);
    }
    return (METACHARACTERS.indexOf(point) < 0 ? "" : "\\") + Character.toString(point);
  }
}
