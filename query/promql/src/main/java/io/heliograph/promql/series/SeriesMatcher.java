package io.heliograph.promql.series;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Tests whether a series' labels satisfy all matchers. Thread-safe. */
public final class SeriesMatcher {

  private record Condition(String label, Predicate<String> value) {}

  private final List<Condition> conditions;

  public SeriesMatcher(List<LabelMatcher> matchers) {
    this.conditions =
        matchers.stream()
            .map(matcher -> new Condition(matcher.name(), matcher.condition()))
            .toList();
  }

  public boolean matches(Labels labels) {
    return matches(labels::get);
  }

  /**
   * @param valueOf returns the value of a label; empty if there is none
   */
  public boolean matches(UnaryOperator<String> valueOf) {
    for (Condition condition : conditions) {
      if (!condition.value.test(valueOf.apply(condition.label))) {
        return false;
      }
    }
    return true;
  }
}
