package io.heliograph.analysis.errors.fingerprint;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reduces a message to its constant words. It removes more than a log pattern does, because a
 * group's ID must not depend on other messages.
 */
final class MessageMask {

  private static final int WORDS_MAX = 12;

  /** Quoted or bracketed text, and the value of {@code key=value}. */
  private static final Pattern VALUE =
      Pattern.compile(
          "\"[^\"]*+\"|(?<!\\p{L})'[^']*+'|`[^`]*+`|\\[[^\\[\\]]*+]|\\{[^{}]*+}|=\\S*+");

  private static final Pattern TOKEN = Pattern.compile("[^\\s,;()]++");

  /** Numbers, IDs, addresses, paths, and short codes such as currencies and ticker symbols. */
  private static final Pattern VARIABLE =
      Pattern.compile("[\\d@/\\\\]|^[A-Z]{1,5}\\W*$|^[a-fA-F-]{8,}\\W*$|^\\P{L}*$");

  private static final Pattern RUNTIME_ERROR = Pattern.compile("^runtime error: [a-z ]*[a-z]");

  private MessageMask() {}

  static String constantWords(String message) {
    List<String> words =
        TOKEN
            .matcher(VALUE.matcher(message).replaceAll(" "))
            .results()
            .map(MatchResult::group)
            .filter(token -> !VARIABLE.matcher(token).find())
            .limit(WORDS_MAX)
            .toList();
    return String.join(" ", words);
  }

  /** The kind of a Go runtime error, which stands in for its type; empty for other panics. */
  static String runtimeError(String message) {
    return RUNTIME_ERROR.matcher(message).results().map(MatchResult::group).findFirst().orElse("");
  }
}
