package io.heliograph.logql.pipeline;

import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the rows whose lines can affect the result of some stages. For the other rows, the stages
 * give the same result as for an empty line, so they can run once per group of labels. Confined to
 * one thread.
 */
@FunctionalInterface
interface ParsedLines {

  /** Does not modify {@code among}, but may return it. */
  RowSet rows(LinePage page, RowSet among);

  /**
   * @param wanted labels that the query needs; all if empty
   */
  static ParsedLines of(LogQuery query, Optional<Set<String>> wanted, SearchBudget budget) {
    List<LineMatcher> searches = new ArrayList<>();
    for (Stage stage : query.stages()) {
      if (!StagePlan.readsLine(stage)) {
        continue;
      }
      Optional<List<String>> texts =
          stage instanceof Stage.Logfmt logfmt
              ? LogfmtParser.keyParts(logfmt, wanted)
              : Optional.empty();
      if (texts.isEmpty()) {
        return (page, among) -> among;
      }
      for (String text : texts.get()) {
        List<Stage.Operand> operands = List.of(new Stage.Operand(text, false));
        searches.add(
            new LineMatcher(
                new Stage.LineFilter(Stage.LineMatch.CONTAINS, operands, stage.location()),
                budget));
      }
    }
    return (page, among) -> {
      RowSet found = RowSet.none(among.size());
      RowSet rest = among.copy();
      for (int i = 0; i < searches.size() && !rest.isEmpty(); i++) {
        found.or(searches.get(i).rows(page, rest));
        rest.andNot(found);
      }
      return found;
    };
  }
}
