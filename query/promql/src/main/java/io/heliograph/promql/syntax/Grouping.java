package io.heliograph.promql.syntax;

import io.heliograph.syntax.Tokens;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The {@code by} or {@code without} of an aggregation.
 *
 * @param isWithout whether a group's series agree in all other labels than these, not in these
 */
public record Grouping(boolean isWithout, List<String> labels) {

  /** All series are one group. */
  public static final Grouping NONE = new Grouping(false, List.of());

  public Grouping {
    labels = List.copyOf(labels);
  }

  /**
   * Reads one, if it comes next.
   *
   * @param labels reads a list in parentheses
   */
  public static Optional<Grouping> read(Tokens tokens, Supplier<List<String>> labels) {
    boolean isWithout = tokens.takeWord("without");
    return isWithout || tokens.takeWord("by")
        ? Optional.of(new Grouping(isWithout, labels.get()))
        : Optional.empty();
  }

  /** As it is written. */
  public String text() {
    return (isWithout ? "without " : "by ") + LabelMatcher.list(labels);
  }
}
