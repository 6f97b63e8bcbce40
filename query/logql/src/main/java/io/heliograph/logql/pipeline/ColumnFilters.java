package io.heliograph.logql.pipeline;

import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.List;

/** Applies the filters of a {@link StagePlan} to the columns of pages. Confined to one thread. */
final class ColumnFilters {

  /** A column with at most this many codes has all of them tested before any row is decoded. */
  private static final int FEW_CODES = 64;

  @FunctionalInterface
  private interface RowFilter {

    /** The rows of {@code among} that pass. Does not modify that set, but may return it. */
    RowSet apply(LinePage page, RowSet among);
  }

  private final RowFilter filter;

  /** Label filters come first: they cost less, and may save decoding the lines. */
  ColumnFilters(StagePlan plan, SearchBudget budget) {
    List<RowFilter> parts = new ArrayList<>(of(plan.labelFilters(), budget));
    plan.lineFilters().forEach(stage -> parts.add(new LineMatcher(stage, budget)::rows));
    plan.fieldFilters().forEach(ofField -> parts.add(of(ofField, budget)));
    this.filter = allOf(parts, budget);
  }

  /** The rows of {@code among} that pass. Does not modify that set, but may return it. */
  RowSet apply(LinePage page, RowSet among) {
    return filter.apply(page, among);
  }

  private static RowFilter of(FieldFilter filter, SearchBudget budget) {
    List<String> texts = new ArrayList<>(filter.texts());
    texts.add(FieldFilter.ESCAPE);
    return anyOf(
        List.of(of(filter.stored(), budget), ParsedLines.containing(texts, budget)::rows), budget);
  }

  private static RowFilter of(LabelCondition condition, SearchBudget budget) {
    return switch (condition) {
      case LabelCondition.All(List<LabelCondition> parts) -> allOf(of(parts, budget), budget);
      case LabelCondition.Any(List<LabelCondition> parts) -> anyOf(of(parts, budget), budget);
      case LabelCondition.Text(LabelMatcher matcher) -> {
        ValueMatcher test = new ValueMatcher(matcher, budget);
        yield (page, among) -> matching(page, matcher.name(), test, among);
      }
      case LabelCondition.Quantity _, LabelCondition.Address _ ->
          throw new IllegalArgumentException(
              "condition cannot be evaluated on columns: " + condition);
    };
  }

  private static List<RowFilter> of(List<LabelCondition> parts, SearchBudget budget) {
    return parts.stream().map(part -> of(part, budget)).toList();
  }

  private static RowFilter allOf(List<RowFilter> parts, SearchBudget budget) {
    return (page, among) -> {
      RowSet rows = among;
      for (int i = 0; i < parts.size() && !rows.isEmpty(); i++) {
        budget.checkTime();
        rows = parts.get(i).apply(page, rows);
      }
      return rows;
    };
  }

  private static RowFilter anyOf(List<RowFilter> parts, SearchBudget budget) {
    return (page, among) -> {
      RowSet rows = RowSet.none(among.size());
      for (RowFilter part : parts) {
        budget.checkTime();
        rows.or(part.apply(page, among));
      }
      return rows;
    };
  }

  /** A stream's label hides structured metadata of the same name. */
  private static RowSet matching(LinePage page, String name, ValueMatcher test, RowSet among) {
    if (test.matchesAnyValue() && page.isInEveryStream(name)) {
      return among;
    }
    LabelColumn stream = page.streamLabel(name);
    if (stream.isComplete()) {
      return matching(stream, test, among);
    }
    if (stream.isAbsent()) {
      return matching(page.metadataLabel(name), test, among);
    }
    RowSet missing = RowSet.none(stream.codeCount());
    missing.add(LabelColumn.MISSING);
    RowSet others = stream.codes().rowsWith(missing, among);
    RowSet labelled = among.copy();
    labelled.andNot(others);
    RowSet rows = RowSet.none(among.size());
    rows.or(matching(stream, test, labelled));
    rows.or(matching(page.metadataLabel(name), test, others));
    return rows;
  }

  /** Tests each code at most once, and decodes no rows if all codes have the same result. */
  private static RowSet matching(LabelColumn column, ValueMatcher test, RowSet among) {
    RowSet possible = possibleCodes(column, among);
    RowSet passing = test.matching(column, possible);
    if (passing.isEmpty()) {
      return RowSet.none(among.size());
    }
    return passing.equals(possible) ? among : column.codes().rowsWith(passing, among);
  }

  /** The codes that some rows can have. They are read only if there are fewer rows than codes. */
  private static RowSet possibleCodes(LabelColumn column, RowSet rows) {
    RowSet codes = RowSet.none(column.codeCount());
    if (column.codeCount() <= FEW_CODES || column.codeCount() <= rows.count()) {
      codes.add(column.isComplete() ? LabelColumn.MISSING + 1 : 0, column.codeCount());
    } else {
      for (int code : column.codes().read(rows)) {
        codes.add(code);
      }
    }
    return codes;
  }
}
