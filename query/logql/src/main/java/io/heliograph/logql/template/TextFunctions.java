package io.heliograph.logql.template;

import static io.heliograph.logql.template.NumberFunctions.integer;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import io.heliograph.templates.Arguments;
import io.heliograph.templates.BoundedStringBuilder;
import io.heliograph.templates.Escapes;
import io.heliograph.templates.Replacement;
import io.heliograph.templates.TemplateFunction;
import io.heliograph.templates.TemplateValues;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.List;
import java.util.Locale;

/** Template functions for strings. Lengths and indexes count code points. */
final class TextFunctions {

  static final List<TemplateFunction> ALL =
      List.of(
          TemplateFunction.of("__line__", 0, a -> ((TemplateData) a.context()).line()),
          TemplateFunction.of("lower", 1, a -> a.text(0).toLowerCase(Locale.ROOT)),
          TemplateFunction.of("ToLower", 1, a -> a.text(0).toLowerCase(Locale.ROOT)),
          TemplateFunction.of("upper", 1, a -> a.text(0).toUpperCase(Locale.ROOT)),
          TemplateFunction.of("ToUpper", 1, a -> a.text(0).toUpperCase(Locale.ROOT)),
          TemplateFunction.of("title", 1, a -> title(a.text(0))),
          TemplateFunction.of("trunc", 2, a -> truncated(integer(a.value(0)), a.text(1))),
          TemplateFunction.of(
              "substr", 3, a -> part(integer(a.value(0)), integer(a.value(1)), a.text(2))),
          TemplateFunction.of("replace", 3, a -> replaced(a.text(2), a.text(0), a.text(1), -1)),
          TemplateFunction.of(
              "Replace", 4, a -> replaced(a.text(0), a.text(1), a.text(2), integer(a.value(3)))),
          TemplateFunction.of("trim", 1, a -> a.text(0).strip()),
          TemplateFunction.of("TrimSpace", 1, a -> a.text(0).strip()),
          TemplateFunction.of("trimAll", 2, a -> CharMatcher.anyOf(a.text(0)).trimFrom(a.text(1))),
          TemplateFunction.of("Trim", 2, a -> CharMatcher.anyOf(a.text(1)).trimFrom(a.text(0))),
          TemplateFunction.of(
              "TrimLeft", 2, a -> CharMatcher.anyOf(a.text(1)).trimLeadingFrom(a.text(0))),
          TemplateFunction.of(
              "TrimRight", 2, a -> CharMatcher.anyOf(a.text(1)).trimTrailingFrom(a.text(0))),
          TemplateFunction.of("trimPrefix", 2, a -> withoutPrefix(a.text(1), a.text(0))),
          TemplateFunction.of("TrimPrefix", 2, a -> withoutPrefix(a.text(0), a.text(1))),
          TemplateFunction.of("trimSuffix", 2, a -> withoutSuffix(a.text(1), a.text(0))),
          TemplateFunction.of("TrimSuffix", 2, a -> withoutSuffix(a.text(0), a.text(1))),
          TemplateFunction.of("alignLeft", 2, a -> aligned(a, true)),
          TemplateFunction.of("alignRight", 2, a -> aligned(a, false)),
          TemplateFunction.of("indent", 2, a -> indented(a)),
          TemplateFunction.of("nindent", 2, a -> "\n" + indented(a)),
          TemplateFunction.of(
              "repeat",
              2,
              a -> new BoundedStringBuilder().repeat(a.text(1), integer(a.value(0))).toString()),
          TemplateFunction.of("contains", 2, a -> a.text(1).contains(a.text(0))),
          TemplateFunction.of("hasPrefix", 2, a -> a.text(1).startsWith(a.text(0))),
          TemplateFunction.of("hasSuffix", 2, a -> a.text(1).endsWith(a.text(0))),
          TemplateFunction.of(
              "default", 2, a -> TemplateValues.isTrue(a.value(1)) ? a.value(1) : a.value(0)),
          TemplateFunction.of("count", 2, a -> matches(a)),
          TemplateFunction.of("regexReplaceAll", 3, a -> replaced(a, true)),
          TemplateFunction.of("regexReplaceAllLiteral", 3, a -> replaced(a, false)),
          TemplateFunction.of("urlencode", 1, a -> Escapes.url(a.text(0))),
          TemplateFunction.of("urldecode", 1, a -> URLDecoder.decode(a.text(0), UTF_8)),
          TemplateFunction.of(
              "b64enc", 1, a -> Base64.getEncoder().encodeToString(a.text(0).getBytes(UTF_8))),
          TemplateFunction.of(
              "b64dec", 1, a -> new String(Base64.getDecoder().decode(a.text(0)), UTF_8)),
          TemplateFunction.of("fromJson", 1, a -> JsonValues.parse(a.text(0))));

  private TextFunctions() {}

  /** Capitalizes each word. Any character but a letter, digit or underscore separates words. */
  private static String title(String text) {
    StringBuilder title = new StringBuilder(text.length());
    int previous = ' ';
    for (int letter : text.codePoints().toArray()) {
      boolean isInsideWord = previous == '_' || Character.isLetterOrDigit(previous);
      title.appendCodePoint(isInsideWord ? letter : Character.toTitleCase(letter));
      previous = letter;
    }
    return title.toString();
  }

  /** Returns a range of code points, clamped to the string. A negative end means its length. */
  private static String part(long from, long to, String text) {
    int length = text.codePointCount(0, text.length());
    long end = to < 0 ? length : Math.min(to, length);
    long start = Math.max(0, from);
    return start >= end
        ? ""
        : text.substring(
            text.offsetByCodePoints(0, (int) start), text.offsetByCodePoints(0, (int) end));
  }

  /** The first code points, or the last ones if the count is negative. */
  private static String truncated(long count, String text) {
    return count < 0
        ? part(text.codePointCount(0, text.length()) + count, -1, text)
        : part(0, count, text);
  }

  /**
   * @param max maximum number of replacements; negative for no limit
   */
  private static String replaced(String text, String old, String replacement, long max) {
    BoundedStringBuilder replaced = new BoundedStringBuilder();
    int at = 0;
    int next = text.indexOf(old);
    for (long count = 0; next >= 0 && (max < 0 || count < max); count++) {
      replaced.append(text, at, next).append(replacement);
      at = next + old.length();
      // An empty search string matches at every code point boundary.
      boolean isEnd = old.isEmpty() && at == text.length();
      next = isEnd ? -1 : text.indexOf(old, old.isEmpty() ? text.offsetByCodePoints(at, 1) : at);
    }
    return replaced.append(text, at, text.length()).toString();
  }

  private static String replaced(Arguments a, boolean isExpanded) {
    String text = a.text(1);
    return Replacement.replaceAll(a.regex(0, text), text, a.text(2), isExpanded);
  }

  private static long matches(Arguments a) {
    String text = a.text(1);
    long[] count = {0};
    Replacement.eachMatch(a.regex(0, text), text, match -> count[0]++);
    return count[0];
  }

  private static String withoutPrefix(String text, String prefix) {
    return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
  }

  private static String withoutSuffix(String text, String suffix) {
    return text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text;
  }

  /** Truncates or pads a string to the number of code points in the first argument. */
  private static String aligned(Arguments a, boolean isLeft) {
    long count = integer(a.value(0));
    String text = a.text(1);
    int length = text.codePointCount(0, text.length());
    if (count < length) {
      return count < 0 ? text : truncated(isLeft ? count : -count, text);
    }
    BoundedStringBuilder aligned = new BoundedStringBuilder();
    return isLeft
        ? aligned.append(text).repeat(" ", count - length).toString()
        : aligned.repeat(" ", count - length).append(text).toString();
  }

  private static String indented(Arguments a) {
    String space = new BoundedStringBuilder().repeat(" ", integer(a.value(0))).toString();
    return space + replaced(a.text(1), "\n", "\n" + space, -1);
  }
}
