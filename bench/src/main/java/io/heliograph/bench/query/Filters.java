package io.heliograph.bench.query;

import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.TextMatch;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;

/** Filters of the query API. */
public final class Filters {

  private Filters() {}

  static Filter of(Condition condition) {
    return Filter.newBuilder().setCondition(condition).build();
  }

  /** Matches items whose intrinsic field equals a string. */
  public static Filter field(String name, String value) {
    return of(equalTo(value).setIntrinsic(name).build());
  }

  /** Matches spans with at least the given duration. */
  static Filter lastingAtLeast(long nanos) {
    return of(
        Condition.newBuilder()
            .setIntrinsic("duration")
            .setComparison(Comparison.COMPARISON_GREATER_OR_EQUAL)
            .setValue(AnyValue.newBuilder().setIntValue(nanos))
            .build());
  }

  /** Matches items with an attribute, at any level, that equals a string. */
  static Condition attribute(String key, String value) {
    return equalTo(value).setAttribute(key).build();
  }

  private static Condition.Builder equalTo(String value) {
    return Condition.newBuilder()
        .setComparison(Comparison.COMPARISON_EQUAL)
        .setValue(AnyValue.newBuilder().setStringValue(value));
  }

  static Filter allOf(Filter... filters) {
    return Filter.newBuilder()
        .setAllOf(FilterList.newBuilder().addAllFilters(List.of(filters)))
        .build();
  }

  /** Matches bodies that contain a word. */
  static Filter word(String word) {
    return text(TextMatch.Mode.MODE_WORD, word);
  }

  /** Matches bodies that contain a match of a regular expression. */
  static Filter regex(String expression) {
    return text(TextMatch.Mode.MODE_REGEX, expression);
  }

  private static Filter text(TextMatch.Mode mode, String text) {
    return Filter.newBuilder().setText(TextMatch.newBuilder().setMode(mode).setText(text)).build();
  }
}
