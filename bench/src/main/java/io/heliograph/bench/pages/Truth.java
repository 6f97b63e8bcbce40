package io.heliograph.bench.pages;

import io.heliograph.bench.pages.Problem.Kind;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The totals that the generator sent into the pages' time range. Immutable.
 *
 * <p>A page may round its total, so it is right if it is within half a unit of its last digit. With
 * 36,020,000 records, "36.0 M records" is right and "35.9 M records" is wrong. "At least 3.07 M
 * records" is partial, and "at least 37.0 M records" is wrong. An estimate, such as "≈ 35 M
 * records", is right within 3 %.
 *
 * @param traces 0 if none were sent, and then the page has no total to check; likewise {@code
 *     records}
 */
public record Truth(long traces, long records) {

  /** A total starts a line, unlike a number in a warning or in a log record. */
  private static final String TOTAL =
      "(?im)^(at least\\h)?(?:≈\\h)?(\\d[\\d,.]*)(?:\\h([KMG]))?\\h";

  private static final double ESTIMATE_ERROR_MAX = 0.03;

  /**
   * Checks the total of the Traces or Logs page.
   *
   * @param hasAllResponses false if a response was partial or failed, which excuses a missing total
   */
  Optional<Problem> check(RecordedPage page, boolean hasAllResponses) {
    return switch (page.name()) {
      case "/traces" -> check(page.text(), "traces", traces, hasAllResponses);
      case "/logs" -> check(page.text(), "records", records, hasAllResponses);
      default -> Optional.empty();
    };
  }

  private static Optional<Problem> check(
      String text, String noun, long sent, boolean hasAllResponses) {
    if (sent == 0) {
      return Optional.empty();
    }
    String expected = String.format(Locale.ROOT, "; %,d were sent", sent);
    Matcher total = Pattern.compile(TOTAL + noun + "\\b").matcher(text);
    if (!total.find()) {
      Kind kind = hasAllResponses ? Kind.WRONG : Kind.PARTIAL;
      return Optional.of(new Problem(kind, "shows no total of " + noun + expected));
    }
    int exponent = total.group(3) == null ? 0 : 3 + 3 * "KMG".indexOf(total.group(3));
    BigDecimal shown = new BigDecimal(total.group(2).replace(",", "")).scaleByPowerOfTen(exponent);
    double excess = shown.doubleValue() - (double) sent;
    double tolerance =
        total.group().contains("≈")
            ? ESTIMATE_ERROR_MAX * (double) sent
            : shown.ulp().doubleValue() / 2;
    String reason = "shows \"" + total.group() + "\"" + expected;
    if (total.group(1) != null) {
      return Optional.of(new Problem(excess <= tolerance ? Kind.PARTIAL : Kind.WRONG, reason));
    }
    return Math.abs(excess) <= tolerance
        ? Optional.empty()
        : Optional.of(new Problem(Kind.WRONG, reason));
  }

  /** The note that a result needs on what was checked. */
  public String note() {
    return String.format(
        Locale.ROOT,
        "The totals on Traces and Logs were checked against the %,d traces and %,d log records that were sent. An estimate may differ by 3 %%.",
        traces,
        records);
  }
}
