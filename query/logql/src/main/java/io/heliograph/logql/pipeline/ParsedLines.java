package io.heliograph.logql.pipeline;

import io.heliograph.logql.literal.LinePattern;
import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.Comparator;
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
    List<String> all = new ArrayList<>();
    for (Stage stage : query.stages()) {
      if (!StagePlan.readsLine(stage)) {
        continue;
      }
      Optional<List<String>> texts = requiredTexts(stage, wanted);
      if (texts.isEmpty()) {
        return (page, among) -> among;
      }
      all.addAll(texts.get());
    }
    return containing(all, budget);
  }

  /** Finds at least the rows whose lines contain one of some strings. */
  static ParsedLines containing(List<String> texts, SearchBudget budget) {
    List<LineMatcher> searches =
        texts.stream()
            .map(text -> new LineMatcher(Stage.LineFilter.containing(List.of(text)), budget))
            .toList();
    return (page, among) -> {
      RowSet found = RowSet.none(among.size());
      RowSet rest = among.copy();
      for (int i = 0; i < searches.size() && !rest.isEmpty(); i++) {
        found.or(searches.get(i).candidateRows(page, rest));
        rest.andNot(found);
      }
      return found;
    };
  }

  /** Strings of which a line must contain one to differ from an empty line; empty if unknown. */
  private static Optional<List<String>> requiredTexts(Stage stage, Optional<Set<String>> wanted) {
    return switch (stage) {
      case Stage.Logfmt logfmt -> LogfmtParser.keyParts(logfmt, wanted);
      case Stage.Json json when json.extractions().isEmpty() -> Optional.of(List.of("{"));
      case Stage.Pattern pattern ->
          Optional.of(LinePattern.withLabels(pattern.pattern()).prefix())
              .filter(prefix -> !prefix.isEmpty())
              .map(List::of);
      case Stage.Regexp regexp ->
          literal(TextRegex.anywhere(regexp.expression()).requirement()).map(List::of);
      default -> Optional.empty();
    };
  }

  /** The longest string that every match contains in exactly this case. */
  private static Optional<String> literal(Requirement requirement) {
    return switch (requirement) {
      case Requirement.Text(String text, boolean ignoreCase) when !ignoreCase -> Optional.of(text);
      case Requirement.All(List<Requirement> parts) ->
          parts.stream()
              .flatMap(part -> literal(part).stream())
              .max(Comparator.comparingInt(String::length));
      default -> Optional.empty();
    };
  }
}
