package io.heliograph.promql.syntax;

import io.heliograph.syntax.Tokens;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The {@code by} or {@code without} clause of an aggregation.
 *
 * @param isWithout whether series are grouped by all labels except these
 */
public record Grouping(boolean isWithout, List<String> labels) {

  /** All series are one group. */
  public static final Grouping NONE = new Grouping(false, List.of());

  public Grouping {
    labels = List.copyOf(labels);
  }

  /**
   * Parses a grouping clause, if one comes next.
   *
   * @param labels parses a list in parentheses
   */
  public static Optional<Grouping> read(Tokens tokens, Supplier<List<String>> labels) {
    boolean isWithout = tokens.takeWord("without");
    return isWithout || tokens.takeWord("by")
        ? Optional.of(new Grouping(isWithout, labels.get()))
        : Optional.empty();
  }

  /** The clause in PromQL syntax. */
  public String text() {
    return (isWithout ? "without " : "by ") + LabelMatcher.list(labels);
  }
}
