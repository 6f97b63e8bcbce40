package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.logql.template.LineTemplate;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * A query's stages, divided by where they run: on the columns of a page, or in a {@link Pipeline}.
 *
 * @param labelFilters the selector, and the filters that compare stored labels with strings
 * @param lineFilters the filters that see the stored line
 * @param fieldFilters what the filters on parsed labels require
 * @param residual all other stages, for the rows that pass those filters
 */
record StagePlan(
    List<LabelCondition> labelFilters,
    List<Stage.LineFilter> lineFilters,
    List<FieldFilter> fieldFilters,
    LogQuery residual) {

  static StagePlan of(LogQuery query) {
    List<LabelCondition> labelFilters = new ArrayList<>();
    List<LabelMatcher> otherMatchers = new ArrayList<>();
    for (LabelMatcher matcher : query.labelMatchers()) {
      if (hasColumn(matcher.name())) {
        labelFilters.add(new LabelCondition.Text(matcher));
      } else {
        otherMatchers.add(matcher);
      }
    }
    List<Stage.LineFilter> lineFilters = new ArrayList<>();
    List<Stage> otherStages = new ArrayList<>();
    Set<Stage> stored = Collections.newSetFromMap(new IdentityHashMap<>());
    stored.addAll(StoredFilters.of(query.stages()));
    for (Stage stage : query.stages()) {
      switch (stage) {
        case Stage.LineFilter filter when stored.contains(stage) -> lineFilters.add(filter);
        case Stage.LabelFilter filter
            when stored.contains(stage) && isColumnar(filter.condition()) ->
            labelFilters.add(filter.condition());
        default -> otherStages.add(stage);
      }
    }
    return new StagePlan(
        labelFilters,
        lineFilters,
        FieldFilter.of(query.stages()),
        new LogQuery(otherMatchers, otherStages));
  }

  /** Comparisons with numbers and addresses read or set {@code __error__}. */
  private static boolean isColumnar(LabelCondition condition) {
    return switch (condition) {
      case LabelCondition.All(List<LabelCondition> parts) ->
          parts.stream().allMatch(StagePlan::isColumnar);
      case LabelCondition.Any(List<LabelCondition> parts) ->
          parts.stream().allMatch(StagePlan::isColumnar);
      case LabelCondition.Text(LabelMatcher matcher) -> hasColumn(matcher.name());
      case LabelCondition.Quantity _, LabelCondition.Address _ -> false;
    };
  }

  static boolean hasColumn(String label) {
    return !Stage.isErrorLabel(label) && !label.endsWith(Stage.SUFFIX);
  }

  /**
   * The part of {@link #residual} that selects lines: up to the last stage that can drop one, and
   * before {@code distinct}, which needs the lines in order.
   */
  LogQuery selectingResidual() {
    List<Stage> stages =
        residual.stages().stream().takeWhile(stage -> !(stage instanceof Stage.Distinct)).toList();
    int end = stages.size();
    while (end > 0 && !dropsLines(stages.get(end - 1))) {
      end--;
    }
    return new LogQuery(residual.matchers(), stages.subList(0, end));
  }

  private static boolean dropsLines(Stage stage) {
    return stage instanceof Stage.LineFilter
        || stage instanceof Stage.LabelFilter
        || stage instanceof Stage.Unwrap;
  }

  static boolean isParser(Stage stage) {
    return stage instanceof Stage.Json
        || stage instanceof Stage.Logfmt
        || stage instanceof Stage.Pattern
        || stage instanceof Stage.Regexp
        || stage instanceof Stage.Unpack;
  }

  /** Whether two lines with the same stored labels can get different results. */
  static boolean readsLine(LogQuery query) {
    return query.stages().stream().anyMatch(StagePlan::readsLine);
  }

  static boolean readsLine(Stage stage) {
    return switch (stage) {
      case Stage.LabelFilter _, Stage.Keep _, Stage.Drop _, Stage.Unwrap _ -> false;
      case Stage.LabelFormat format ->
          format.formats().stream()
              .anyMatch(label -> !label.isRenamed() && LineTemplate.readsLine(label.source()));
      default -> true;
    };
  }
}
