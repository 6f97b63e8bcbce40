package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.Optional;

/**
 * Lines of logs.
 *
 * @param matchers conditions that a line's labels meet all; without any, every line is meant
 * @param stages what is done with each line, one after the other
 */
public record LogQuery(List<LabelMatcher> matchers, List<Stage> stages) implements Expr {
  public LogQuery {
    matchers = List.copyOf(matchers);
    stages = List.copyOf(stages);
  }

  /** The {@code unwrap} stage, if there is one. */
  public Optional<Stage.Unwrap> unwrap() {
    return stages.stream()
        .filter(Stage.Unwrap.class::isInstance)
        .map(Stage.Unwrap.class::cast)
        .findFirst();
  }

  /** Whether a stage depends on the order of the lines. */
  public boolean hasDistinct() {
    return stages.stream().anyMatch(Stage.Distinct.class::isInstance);
  }
}
