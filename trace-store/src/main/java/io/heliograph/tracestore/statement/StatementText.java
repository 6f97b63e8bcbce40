package io.heliograph.tracestore.statement;

import java.util.Locale;

/** Replaces the values in the text of a call with {@code ?}. */
public final class StatementText {

  /** The maximum length of a result. A longer one is truncated, and ends with an ellipsis. */
  public static final int LENGTH_MAX = 2_000;

  /** Further characters are ignored. */
  private static final int INPUT_MAX = 64 << 10;

  private StatementText() {}

  /**
   * Normalizes a database query. The result is empty if the query has only comments.
   *
   * @param system the value of {@code db.system.name} or {@code db.system}; an unknown system is
   *     assumed to use standard SQL
   * @param collection the collection that the span names, or empty
   */
  public static String ofQuery(String system, String query, String collection) {
    String text = prefix(query, INPUT_MAX);
    String name = system.toLowerCase(Locale.ROOT);
    return truncated(
        switch (name) {
          case "redis", "valkey", "memcached" -> KeyValueCommand.normalize(text);
          case "mongodb", "elasticsearch", "opensearch", "couchdb" ->
              DocumentCommand.normalize(text, collection);
          default -> SqlStatement.normalize(text, SqlDialect.of(name));
        });
  }

  /**
   * Normalizes an HTTP request to its method and path.
   *
   * @param url an absolute URL or a path
   */
  public static String ofRequest(String method, String url) {
    String target = prefix(url, INPUT_MAX).split("[?#]", 2)[0];
    int scheme = target.indexOf("://");
    int start = scheme < 0 || target.startsWith("/") ? 0 : target.indexOf('/', scheme + 3);
    String path = start < 0 || target.isEmpty() ? "/" : target.substring(start);
    return truncated(method + " " + NameSegments.maskPath(path));
  }

  /** Limits the length of a text that has no values, such as a span name. */
  public static String truncated(String text) {
    return text.length() <= LENGTH_MAX ? text : prefix(text, LENGTH_MAX - 1) + "…";
  }

  private static String prefix(String text, int length) {
    if (text.length() <= length) {
      return text;
    }
    return text.substring(
        0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length);
  }
}
