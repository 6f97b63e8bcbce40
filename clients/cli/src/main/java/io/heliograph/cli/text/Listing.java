package io.heliograph.cli.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A table that grows with the fleet, so a {@link Page} may show only its first rows. Abnormal rows
 * come first, and otherwise rows keep the order in which they were added. Confined to one thread.
 */
public final class Listing {
  private static final int NAMES_MAX = 3;

  private final String noun;
  private final String[] heads;
  private final List<String[]> abnormal = new ArrayList<>();
  private final List<String[]> others = new ArrayList<>();
  private long total;
  private boolean isLastColumnOptional;

  /**
   * @param noun what the rows are, in the plural
   * @param heads as for a {@link Table}
   */
  public Listing(String noun, String... heads) {
    this.noun = noun;
    this.heads = heads.clone();
  }

  /** Formats a cell such as "a, b, c and 77 more". A page without a width gets all names. */
  public static String names(List<String> names, Page page) {
    boolean isCut = page.valueColumns() > 0 && names.size() > NAMES_MAX + 1;
    return Formats.printable(
        isCut
            ? String.join(", ", names.subList(0, NAMES_MAX))
                + " and "
                + (names.size() - NAMES_MAX)
                + " more"
            : String.join(", ", names));
  }

  /** Adds a row to a list that is already in its final order. */
  public void row(String... cells) {
    row(false, cells);
  }

  public void row(boolean isAbnormal, String... cells) {
    (isAbnormal ? abnormal : others).add(cells);
  }

  /** Sets the number of rows that exist, including those that the server did not return. */
  public Listing withTotal(long count) {
    total = count;
    return this;
  }

  /** Omits the last column unless a shown row has a value in it. */
  public Listing withOptionalLastColumn() {
    isLastColumnOptional = true;
    return this;
  }

  /** Returns up to this many rows. */
  public Table first(int count) {
    Table table = new Table(heads);
    Stream.concat(abnormal.stream(), others.stream()).limit(count).forEach(table::row);
    return isLastColumnOptional ? table.withoutEmptyLastColumn() : table;
  }

  /**
   * Describes what the first rows omit, if anything: "showing 50 of 600 services, and 50 of 113
   * abnormal ones".
   */
  public Optional<String> omission(int count) {
    int received = abnormal.size() + others.size();
    int shown = Math.min(count, received);
    // Rows that the server did not return may be abnormal too.
    String atLeast = total > received ? "at least " : Completeness.atLeast();
    String suffix =
        abnormal.size() > shown
            ? ", and " + shown + " of " + atLeast + abnormal.size() + " abnormal ones"
            : "";
    return omission(shown, Math.max(total, received), noun).map(text -> text + suffix);
  }

  /** The same for output that is not a table. */
  public static Optional<String> omission(int shown, long total, String noun) {
    return shown < total
        ? Optional.of("showing " + shown + " of " + Completeness.atLeast() + total + " " + noun)
        : Optional.empty();
  }
}
