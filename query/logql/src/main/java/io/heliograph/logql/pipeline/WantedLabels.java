package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Condition;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.logql.template.Template;
import io.heliograph.promql.syntax.Grouping;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the labels that anything depends on if the lines only become numbers of grouped series, so
 * that parsers needn't take others from the lines.
 */
final class WantedLabels {

  private final Set<String> names = new HashSet<>();
  private boolean areAll;

  private WantedLabels() {}

  /** The names, or empty if all labels matter. */
  static Optional<Set<String>> of(List<Stage> stages, List<Optional<Grouping>> groupings) {
    WantedLabels wanted = new WantedLabels();
    groupings.forEach(wanted::add);
    stages.forEach(wanted::add);
    return wanted.areAll ? Optional.empty() : Optional.of(wanted.names);
  }

  private void add(Optional<Grouping> grouping) {
    areAll |= grouping.isEmpty() || grouping.get().isWithout();
    grouping.ifPresent(by -> names.addAll(by.labels()));
  }

  private void add(Stage stage) {
    switch (stage) {
      case Stage.LabelFilter filter -> add(filter.condition());
      case Stage.LineFormat format -> addTemplate(format.template());
      case Stage.LabelFormat format -> format.formats().forEach(this::add);
      case Stage.Distinct distinct -> names.addAll(distinct.labels());
      case Stage.Unwrap unwrap -> names.add(unwrap.label());
      case Stage.Keep keep -> add(keep.choices());
      case Stage.Drop drop -> add(drop.choices());
      case Stage.LineFilter filter -> {}
      case Stage.Json json -> {}
      case Stage.Logfmt logfmt -> {}
      case Stage.Pattern pattern -> {}
      case Stage.Regexp regexp -> {}
      case Stage.Unpack unpack -> {}
      case Stage.Decolorize decolorize -> {}
    }
  }

  private void add(List<Stage.Choice> choices) {
    choices.forEach(choice -> names.add(choice.label()));
  }

  private void add(Stage.Format format) {
    if (format.isRenamed()) {
      names.add(format.source());
    } else {
      addTemplate(format.source());
    }
  }

  private void addTemplate(String template) {
    Template.parse(template).labels().ifPresentOrElse(names::addAll, () -> areAll = true);
  }

  private void add(Condition condition) {
    switch (condition) {
      case Condition.All(List<Condition> parts) -> parts.forEach(this::add);
      case Condition.Any(List<Condition> parts) -> parts.forEach(this::add);
      case Condition.Text text -> names.add(text.matcher().name());
      case Condition.Quantity quantity -> names.add(quantity.label());
      case Condition.Address address -> names.add(address.label());
    }
  }
}
