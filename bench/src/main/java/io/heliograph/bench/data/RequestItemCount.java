package io.heliograph.bench.data;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A number of items in an option. Immutable.
 *
 * @param items a positive count
 */
public record RequestItemCount(long items) {

  private static final long THOUSAND = 1_000;
  private static final long MILLION = 1_000_000;
  private static final Pattern TEXT = Pattern.compile("([1-9][0-9]{0,9})([kM]?)");

  /**
   * Parses a count such as {@code 500k} or {@code 10M}.
   *
   * @throws IllegalArgumentException if the string is malformed
   */
  public static RequestItemCount parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "items: " + text + " (expected: a count such as 500k or 10M)");
    }
    long factor =
        switch (matcher.group(2)) {
          case "k" -> THOUSAND;
          case "M" -> MILLION;
          default -> 1;
        };
    return new RequestItemCount(Long.parseLong(matcher.group(1)) * factor);
  }
}
