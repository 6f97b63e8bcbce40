package io.heliograph.query.promql;

import com.google.common.primitives.Longs;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Approximates a selector by a {@link Filter}, for the requests between servers that take one, such
 * as those for exemplars. A filter cannot express the precedence of labels, so it has only the
 * metric names and the target. The caller still has to match the series.
 */
final class SelectorFilter {

  private SelectorFilter() {}

  static Filter of(StoreSelector selector, SeriesScan scan) {
    return of(selector.matchers(), selector.metricNames(scan));
  }

  /**
   * @param metricNames see {@link StoreSelector#metricNames}
   */
  static Filter of(List<LabelMatcher> matchers, List<String> metricNames) {
    if (metricNames.isEmpty()) {
      return Filter.NONE;
    }
    List<Filter> parts = new ArrayList<>();
    parts.add(new Filter.In(Field.intrinsic("name"), metricNames.stream().map(Value::of).toList()));
    matchers.stream()
        .filter(matcher -> matcher.kind() == LabelMatcher.Kind.EQUAL && !matcher.value().isEmpty())
        .filter(matcher -> ResourceNaming.TARGET.contains(matcher.name()))
        .forEach(matcher -> ofTarget(matcher).ifPresent(parts::add));
    return new Filter.And(parts);
  }

  /** Matches the identifying attribute, or an attribute that has the label's own name. */
  private static Optional<Filter> ofTarget(LabelMatcher matcher) {
    String key = matcher.name().equals("job") ? ResourceNaming.SERVICE : ResourceNaming.INSTANCE;
    return ValueMatcher.withEnds(Set.of(matcher.value()), '/')
        .map(texts -> texts.stream().sorted().flatMap(SelectorFilter::values).toList())
        .map(values ->
            Filter.or(
                new Filter.In(Field.attribute(Level.RESOURCE, key), values),
                Filter.exists(Field.anyAttribute(matcher.name()))));
  }

  /** Some exporters send a numeric instance ID as an integer. */
  private static Stream<Value> values(String text) {
    return Stream.concat(
        Stream.of(Value.of(text)), Stream.ofNullable(Longs.tryParse(text)).map(Value.Int::new));
  }
}
