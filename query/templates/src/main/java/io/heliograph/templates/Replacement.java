package io.heliograph.templates;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import java.util.function.Consumer;

/** Replaces regular expression matches with Go's semantics. */
public final class Replacement {

  private Replacement() {}

  /** Passes each match to the sink. As in Go, an empty match directly after a match is skipped. */
  public static void eachMatch(Pattern pattern, String text, Consumer<Matcher> sink) {
    Matcher matcher = pattern.matcher(text);
    int end = -1;
    while (matcher.find()) {
      if (matcher.end() > matcher.start() || matcher.start() != end) {
        sink.accept(matcher);
      }
      end = matcher.end();
    }
  }

  /**
   * Replaces every match.
   *
   * @param isExpanded whether {@code $1}, {@code $name} and their forms with braces refer to
   *     capture groups, and {@code $$} is a dollar sign
   */
  public static String replaceAll(
      Pattern pattern, String text, String replacement, boolean isExpanded) {
    BoundedStringBuilder out = new BoundedStringBuilder();
    int[] end = {0};
    eachMatch(
        pattern,
        text,
        match -> {
          out.append(text, end[0], match.start());
          end[0] = match.end();
          if (isExpanded) {
            expand(replacement, match, out);
          } else {
            out.append(replacement);
          }
        });
    return out.append(text, end[0], text.length()).toString();
  }

  private static void expand(String replacement, Matcher match, BoundedStringBuilder out) {
    int at = 0;
    for (int dollar = replacement.indexOf('$');
        dollar >= 0;
        dollar = replacement.indexOf('$', at)) {
      out.append(replacement, at, dollar);
      boolean isInBraces = replacement.startsWith("{", dollar + 1);
      int start = dollar + (isInBraces ? 2 : 1);
      int end = start;
      while (end < replacement.length() && isNamePart(replacement.charAt(end))) {
        end++;
      }
      if (end > start && (!isInBraces || replacement.startsWith("}", end))) {
        out.append(group(match, replacement.substring(start, end)));
        at = isInBraces ? end + 1 : end;
      } else {
        out.append("$");
        at = replacement.startsWith("$", dollar + 1) ? dollar + 2 : dollar + 1;
      }
    }
    out.append(replacement, at, replacement.length());
  }

  private static boolean isNamePart(char character) {
    return character == '_' || Character.isLetterOrDigit(character);
  }

  /**
   * Returns a capture group's text, or an empty string if the group is unknown or did not match.
   */
  private static String group(Matcher match, String name) {
    Integer number = match.pattern().namedGroups().get(name);
    if (number == null && name.matches("[0-9]{1,3}")) {
      number = Integer.parseInt(name);
    }
    String text = number == null || number > match.groupCount() ? null : match.group(number);
    return text == null ? "" : text;
  }
}
