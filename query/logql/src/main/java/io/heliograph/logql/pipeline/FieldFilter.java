package io.heliograph.logql.pipeline;

import io.heliograph.logql.literal.TextRegex;
import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.regex.Regex;
import io.heliograph.regex.Requirement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parsing every line is slow. This condition on the stored record follows from a filter on parsed
 * labels, so a line that fails it is dropped without parsing.
 *
 * <p>{@code | json | level="error"} keeps a line only if it has that stored label, or contains
 * {@code error}, or has a Unicode {@link #ESCAPE}, which can spell any letter.
 *
 * @param stored the condition on stored labels
 * @param texts the line must contain one of them
 */
public record FieldFilter(LabelCondition stored, List<String> texts) {

  public static final String ESCAPE = "\\u";

  /**
   * The characters of a value that may differ in the stored line: a quote can be escaped, and
   * invalid UTF-8 becomes a space. For {@code path="/a/b"}, the search is for {@code a} and {@code
   * b}.
   */
  private static final Pattern NOT_LITERAL = Pattern.compile("[\\x00- \"'\\\\/\\x{fffd}]+");

  /** With more searches, parsing a line costs less. */
  private static final int TEXTS_MAX = 16;

  /** Further parts of a value rule out few more lines. */
  private static final int PARTS_MAX = 3;

  /** The filters of a pipeline, as long as each label is stored or is a part of the stored line. */
  static List<FieldFilter> of(List<Stage> stages) {
    List<FieldFilter> filters = new ArrayList<>();
    boolean isLineStored = true;
    boolean isParsed = false;
    for (Stage stage : stages) {
      if (stage instanceof Stage.LabelFormat
          || stage instanceof Stage.Distinct
          || (StagePlan.isParser(stage) && !isLineStored)) {
        break;
      }
      if (isParsed && stage instanceof Stage.LabelFilter filter) {
        filters.addAll(of(filter.condition()));
      }
      isParsed |= StagePlan.isParser(stage);
      isLineStored &= !StoredFilters.changesLine(stage);
    }
    return filters.stream().filter(filter -> filter.texts.size() <= TEXTS_MAX).toList();
  }

  private static List<FieldFilter> of(LabelCondition condition) {
    return switch (condition) {
      case LabelCondition.All(var parts) ->
          parts.stream().flatMap(part -> of(part).stream()).toList();
      case LabelCondition.Any(var parts) -> anyOf(parts.stream().map(FieldFilter::of).toList());
      case LabelCondition.Text(var matcher) when StagePlan.hasColumn(matcher.name()) ->
          of(condition, requirement(matcher)).stream().limit(PARTS_MAX).toList();
      default -> List.of();
    };
  }

  private static Requirement requirement(LabelMatcher matcher) {
    return switch (matcher.kind()) {
      case EQUAL -> new Requirement.Text(matcher.value(), false);
      case REGEX ->
          matcher.value().length() <= Regex.LENGTH_MAX
              ? TextRegex.whole(matcher.value()).requirement()
              : Requirement.NOTHING;
      case NOT_EQUAL, NOT_REGEX -> Requirement.NOTHING;
    };
  }

  private static List<FieldFilter> of(LabelCondition stored, Requirement ofValue) {
    return switch (ofValue) {
      case Requirement.All(var parts) ->
          parts.stream().flatMap(part -> of(stored, part).stream()).toList();
      case Requirement.Any(var parts) ->
          anyOf(parts.stream().map(part -> of(stored, part)).toList());
      case Requirement.Text(String text, boolean ignoreCase) ->
          NOT_LITERAL
              .splitAsStream(text)
              .filter(part -> !part.isEmpty() && !ignoreCase)
              .sorted(Comparator.comparingInt(String::length).reversed())
              .map(part -> new FieldFilter(stored, List.of(part)))
              .toList();
    };
  }

  /** Joins the first filter of each alternative. One without any allows every line. */
  private static List<FieldFilter> anyOf(List<List<FieldFilter>> alternatives) {
    if (alternatives.contains(List.of())) {
      return List.of();
    }
    List<FieldFilter> parts = alternatives.stream().map(List::getFirst).toList();
    return List.of(
        new FieldFilter(
            new LabelCondition.Any(parts.stream().map(FieldFilter::stored).distinct().toList()),
            parts.stream().flatMap(part -> part.texts.stream()).distinct().toList()));
  }
}
