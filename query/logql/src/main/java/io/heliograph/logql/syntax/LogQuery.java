package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;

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
}
