package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.Token;
import io.heliograph.syntax.Token.Kind;
import io.heliograph.syntax.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Parses selectors with their pipelines and time ranges. Confined to one thread. */
final class LogQueryParser {

  private final Tokens tokens;
  private final StageParser stages;
  private final ConditionParser conditions;

  LogQueryParser(Tokens tokens) {
    this.tokens = tokens;
    this.stages = new StageParser(tokens);
    this.conditions = new ConditionParser(tokens);
  }

  /** Whether a log query comes next, possibly in parentheses. */
  boolean isNext() {
    int ahead = 0;
    while (tokens.peek(ahead).is("(")) {
      ahead++;
    }
    return tokens.peek(ahead).is("{");
  }

  /** A partly parsed query. Its range may come before or after its stages. */
  private static final class Draft {
    private final List<LabelMatcher> matchers;
    private final List<Stage> stages = new ArrayList<>();
    private long rangeNanos;
    private long offsetNanos;

    Draft(List<LabelMatcher> matchers) {
      this.matchers = matchers;
    }

    LogQuery query() {
      return new LogQuery(matchers, stages);
    }
  }

  /** Parses a log query, which must not have a range. */
  LogQuery lines() {
    SourceRange first = tokens.peek().location();
    Draft draft = draft();
    SourceRange location = tokens.since(first);
    if (draft.rangeNanos != 0) {
      throw tokens.error(
          location, "a log range is allowed only in a function such as count_over_time");
    }
    for (Stage stage : draft.stages) {
      if (stage instanceof Stage.Unwrap unwrap) {
        throw tokens.error(
            unwrap.location(), "unwrap without a range (expected: a range such as [5m])");
      }
    }
    return draft.query();
  }

  /**
   * Parses the log query and range of an aggregation, and the closing parenthesis.
   *
   * @param name the location of the aggregation's name
   */
  RangeAggregation ranged(RangeOperation operation, OptionalDouble parameter, SourceRange name) {
    if (!isNext()) {
      throw tokens.unexpected(operation.text(), "a selector in braces");
    }
    Draft draft = draft();
    if (draft.rangeNanos == 0) {
      throw tokens.unexpected("range aggregation", "a range such as [5m]");
    }
    tokens.expect(")", operation.text());
    requireInput(operation, name, draft.query());
    return new RangeAggregation(
        operation, parameter, draft.query(), draft.rangeNanos, draft.offsetNanos, Optional.empty());
  }

  private void requireInput(RangeOperation operation, SourceRange first, LogQuery query) {
    boolean hasValues = false;
    for (Stage stage : query.stages()) {
      if (hasValues && !(stage instanceof Stage.LabelFilter)) {
        throw tokens.error(
            stage.location(), "this stage cannot follow unwrap (expected: label filters only)");
      }
      hasValues |= stage instanceof Stage.Unwrap;
    }
    boolean isValid =
        switch (operation.input()) {
          case LINES -> !hasValues;
          case VALUES -> hasValues;
          case ANY -> true;
        };
    if (!isValid) {
      String problem = hasValues ? " does not support unwrap" : " requires unwrap";
      throw tokens.error(first, operation.text() + problem);
    }
  }

  private Draft draft() {
    Draft draft;
    if (tokens.take("(")) {
      draft = tokens.nested(this::draft);
      tokens.expect(")", "parentheses");
    } else {
      draft = new Draft(selector());
    }
    while (true) {
      if (tokens.peek().is("[")) {
        range(draft);
      } else if (stages.isNext()) {
        draft.stages.add(stages.stage());
      } else {
        return draft;
      }
    }
  }

  /** Parses a stream selector. */
  private List<LabelMatcher> selector() {
    String where = "selector";
    tokens.expect("{", where);
    return tokens.itemsUntil("}", where, () -> matcher(where));
  }

  private LabelMatcher matcher(String where) {
    SourceRange name = tokens.peek().location();
    LabelMatcher matcher = conditions.matcher(where);
    if (matcher.name().equals(LogQuery.SEARCH) && !LogQuery.isSearch(matcher)) {
      throw tokens.error(name, "unsupported operator after " + LogQuery.SEARCH + " (expected: =)");
    }
    return matcher;
  }

  private void range(Draft draft) {
    Token open = tokens.next();
    if (draft.rangeNanos != 0) {
      throw tokens.error(open.location(), "duplicate range");
    }
    draft.rangeNanos = duration("range");
    tokens.expect("]", "range");
    if (draft.rangeNanos <= 0) {
      throw tokens.error(open.location(), "range: 0s (expected: > 0)");
    }
    if (tokens.takeWord("offset")) {
      boolean isNegative = tokens.take("-");
      long offset = duration("offset");
      draft.offsetNanos = isNegative ? -offset : offset;
    }
  }

  private long duration(String where) {
    Token token = tokens.expect(Kind.DURATION, where, "a duration such as 5m");
    return GoDuration.nanos(token.text()).orElseThrow();
  }
}
