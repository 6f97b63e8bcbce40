package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Stage.Choice;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Implements the keep and drop stages. Confined to one thread. */
final class KeepDropStage implements Action {

  private record Conditional(String label, LabelPredicate test) {}

  private final boolean isKeepStage;

  /** The labels that are selected without a condition. */
  private final Set<String> unconditional = new HashSet<>();

  private final List<Conditional> conditional = new ArrayList<>();

  /** The labels to drop from the current line; begins with those of {@link #unconditional}. */
  private final List<String> dropped = new ArrayList<>();

  KeepDropStage(List<Choice> choices, boolean isKeepStage, SearchBudget budget) {
    this.isKeepStage = isKeepStage;
    for (Choice choice : choices) {
      if (choice.condition().isPresent()) {
        conditional.add(
            new Conditional(choice.label(), LabelPredicate.of(choice.condition().get(), budget)));
      } else {
        unconditional.add(choice.label());
      }
    }
    dropped.addAll(unconditional);
  }

  @Override
  public boolean apply(CurrentLine line) {
    if (!isKeepStage) {
      drop(line.labels);
      return true;
    }
    Set<String> selected = unconditional;
    if (!conditional.isEmpty()) {
      selected = new HashSet<>(unconditional);
      for (Conditional each : conditional) {
        if (each.test.matches(line.labels)) {
          selected.add(each.label);
        }
      }
    }
    line.labels.keep(selected);
    return true;
  }

  /** All conditions see the labels as they were before the stage. */
  private void drop(LineLabels labels) {
    while (dropped.size() > unconditional.size()) {
      dropped.removeLast();
    }
    for (Conditional each : conditional) {
      if (each.test.matches(labels)) {
        dropped.add(each.label);
      }
    }
    for (int i = 0; i < dropped.size(); i++) {
      labels.remove(dropped.get(i));
    }
  }
}
