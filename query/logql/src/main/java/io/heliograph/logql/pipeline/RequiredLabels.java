package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.logql.template.LineTemplate;
import io.heliograph.promql.syntax.Grouping;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the labels that a metric query depends on, so that parsers can skip extracting the others.
 */
final class RequiredLabels {

  /** Metadata gets a suffix if the stream has its name; a parsed label may then get a second. */
  private static final int SUFFIXES_MAX = 2;

  private final Set<String> names = new HashSet<>();
  private boolean needsAll;

  private RequiredLabels() {}

  /**
   * Returns the label names, or empty if all labels are needed. A name with the suffix {@code
   * _extracted} also adds the name without it.
   */
  static Optional<Set<String>> of(LogQuery query, List<Optional<Grouping>> groupings) {
    RequiredLabels wanted = new RequiredLabels();
    query.labelMatchers().forEach(matcher -> wanted.names.add(matcher.name()));
    groupings.forEach(grouping -> wanted.add(grouping, query.stages()));
    query.stages().forEach(wanted::add);
    return wanted.needsAll ? Optional.empty() : Optional.of(wanted.withOriginals());
  }

  private Set<String> withOriginals() {
    Set<String> all = new HashSet<>(names);
    for (String name : names) {
      String shorter = name;
      for (int i = 0; i < SUFFIXES_MAX && shorter.endsWith(Stage.SUFFIX); i++) {
        shorter = LineLabels.original(shorter);
        all.add(shorter);
        all.add(shorter.replaceFirst("_$", "")); // for a blank JSON key
      }
    }
    return all;
  }

  private void add(Optional<Grouping> grouping, List<Stage> stages) {
    if (grouping.isPresent() && !grouping.get().isWithout()) {
      names.addAll(grouping.get().labels());
    } else {
      finalKeep(stages)
          .ifPresentOrElse(
              keep -> keep.choices().forEach(choice -> names.add(choice.label())),
              () -> needsAll = true);
    }
  }

  /** The last {@code keep} stage, unless a parser follows it. */
  private static Optional<Stage.Keep> finalKeep(List<Stage> stages) {
    for (Stage stage : stages.reversed()) {
      if (stage instanceof Stage.Keep keep) {
        return Optional.of(keep);
      }
      if (StagePlan.isParser(stage)) {
        break;
      }
    }
    return Optional.empty();
  }

  private void add(Stage stage) {
    switch (stage) {
      case Stage.LabelFilter filter -> add(filter.condition());
      case Stage.LineFormat format -> addTemplate(format.template());
      case Stage.LabelFormat format -> format.formats().forEach(this::add);
      case Stage.Distinct distinct -> names.addAll(distinct.labels());
      case Stage.Unwrap unwrap -> names.add(unwrap.label());
      // Removing a label matters only if something else needs that label.
      case Stage.Keep keep -> {}
      case Stage.Drop drop -> {}
      case Stage.LineFilter filter when filter.match().isPattern() -> names.add(LineMatcher.EVENT);
      case Stage.LineFilter filter -> {}
      case Stage.Json json -> {}
      case Stage.Logfmt logfmt -> {}
      case Stage.Pattern pattern -> {}
      case Stage.Regexp regexp -> {}
      case Stage.Unpack unpack -> {}
      case Stage.Decolorize decolorize -> {}
    }
  }

  private void add(Stage.Format format) {
    if (format.isRenamed()) {
      names.add(format.source());
    } else {
      addTemplate(format.source());
    }
  }

  private void addTemplate(String template) {
    LineTemplate.parse(template).labels().ifPresentOrElse(names::addAll, () -> needsAll = true);
  }

  private void add(LabelCondition condition) {
    switch (condition) {
      case LabelCondition.All(List<LabelCondition> parts) -> parts.forEach(this::add);
      case LabelCondition.Any(List<LabelCondition> parts) -> parts.forEach(this::add);
      case LabelCondition.Text text -> names.add(text.matcher().name());
      case LabelCondition.Quantity quantity -> names.add(quantity.label());
      case LabelCondition.Address address -> names.add(address.label());
    }
  }
}
