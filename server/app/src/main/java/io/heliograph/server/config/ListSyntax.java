package io.heliograph.server.config;

import io.heliograph.syntax.file.TextFiles;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Splits the value of a list setting. A comma separates entries, except where it can be part of
 * one: in a URL, a label value, an LDAP group name, or a path in a YAML list. Thread-safe.
 */
final class ListSyntax {

  private static final Pattern COMMA = Pattern.compile(",");
  private static final Pattern COMMA_BEFORE_PAIR = Pattern.compile(",(?=[\\h,]*+([^=,]++=|$))");
  private static final Pattern COMMA_BEFORE_URL =
      Pattern.compile(",(?=\\h|[\"']?(https?://|\\$\\{)|,*+$)|(?<=\\h),");
  private static final Pattern COMMA_AFTER_ROLE =
      Pattern.compile(
          "(?i)(?<==\\h{0,8}(viewer|editor|administrator)(\\h{0,8}:[^,=]{1,200})?[\"']?\\h{0,8}),");

  /** Brackets around a list, but not those of an IPv6 address. */
  private static final Pattern BRACKETED_LIST =
      Pattern.compile("(?s)(?!\\[[\\p{XDigit}.]*:[\\p{XDigit}:.]*])\\[.*]");

  private ListSyntax() {}

  /**
   * Whether the entries of a setting are {@code NAME=VALUE}, so that a YAML mapping can be used.
   */
  static boolean acceptsMapping(ConfigKey key) {
    return switch (key.kind()) {
      case PAIRS, TENANT_COUNTS, TENANT_DURATIONS, TENANT_SIZES -> true;
      default -> key == ConfigKey.OIDC_ROLES;
    };
  }

  /** The entries in one string: {@code a,b}, {@code [a, "b"]}, or one per line. */
  static List<String> splitValue(ConfigKey key, String value) {
    String text = TextFiles.strip(value);
    return BRACKETED_LIST.matcher(text).matches()
        ? split(key, text.substring(1, text.length() - 1)).stream()
            .map(ListSyntax::unquoted)
            .toList()
        : split(key, text);
  }

  /** The entries in one item of a YAML list. {@code ["a:9092,b:9092"]} are still two brokers. */
  static List<String> splitYamlItem(ConfigKey key, String item) {
    boolean isOneEntry = key.key().endsWith(".files") || (isUrlList(key) && item.contains("?"));
    return isOneEntry && !item.isBlank() ? List.of(TextFiles.strip(item)) : split(key, item);
  }

  /** Removes one pair of surrounding quotes. */
  static String unquoted(String text) {
    return text.matches("\"[^\"]*\"|'[^']*'") ? text.substring(1, text.length() - 1) : text;
  }

  private static List<String> split(ConfigKey key, String text) {
    return text.lines()
        .flatMap(separator(key)::splitAsStream)
        .map(TextFiles::strip)
        .filter(entry -> !entry.isEmpty())
        .toList();
  }

  private static Pattern separator(ConfigKey key) {
    if (key == ConfigKey.OIDC_ROLES) {
      return COMMA_AFTER_ROLE;
    }
    return isUrlList(key)
        ? COMMA_BEFORE_URL
        : key.kind() == ConfigKey.Kind.PAIRS ? COMMA_BEFORE_PAIR : COMMA;
  }

  private static boolean isUrlList(ConfigKey key) {
    return key == ConfigKey.ALERTS_WEBHOOKS || key == ConfigKey.ALERTS_ALERTMANAGERS;
  }
}
