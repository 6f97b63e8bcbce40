package io.heliograph.gateway.api;

/** Checks on JSON input that do not parse it into objects. */
final class JsonLimits {

  private JsonLimits() {}

  /**
   * Whether the input has more than {@code max} objects, arrays, members and elements. It need not
   * be valid JSON.
   */
  static boolean hasMoreValuesThan(int max, String json) {
    int values = 1;
    boolean isQuoted = false;
    for (int i = 0; i < json.length() && values <= max; i++) {
      switch (json.charAt(i)) {
        case '"' -> isQuoted = !isQuoted;
        case '\\' -> i++;
        case ',', '{', '[' -> values += isQuoted ? 0 : 1;
        default -> {}
      }
    }
    return values > max;
  }
}
