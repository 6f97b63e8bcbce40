package io.heliograph.cli.prometheus;

import com.google.common.collect.Lists;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;

/**
 * The settings of a Prometheus that affect its remote read responses.
 *
 * @param readsRemotely whether the responses include the series of its {@code remote_read}
 *     endpoints
 */
record SourceConfiguration(Labels externalLabels, boolean readsRemotely) {

  static final SourceConfiguration UNKNOWN = new SourceConfiguration(Labels.EMPTY, false);

  /**
   * Converts a selector of imported series to selectors of stored series. Prometheus matches before
   * it adds the external labels, and a series' own label takes precedence.
   */
  List<List<LabelMatcher>> stored(List<LabelMatcher> selector) {
    return Lists.cartesianProduct(selector.stream().map(this::alternatives).toList()).stream()
        .map(parts -> parts.stream().flatMap(List::stream).toList())
        .toList();
  }

  private List<List<LabelMatcher>> alternatives(LabelMatcher matcher) {
    String name = matcher.name();
    if (externalLabels.get(name).isEmpty()) {
      return List.of(List.of(matcher));
    }
    // Prometheus would rewrite an equality with the external value to "label absent".
    List<LabelMatcher> own =
        List.of(
            matcher.kind() == LabelMatcher.Kind.EQUAL
                ? Steps.oneOf(name, List.of(matcher.value()))
                : matcher,
            new LabelMatcher(name, LabelMatcher.Kind.NOT_EQUAL, ""));
    List<LabelMatcher> inherited =
        List.of(
            new LabelMatcher(name, LabelMatcher.Kind.EQUAL, ""),
            new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.NOT_EQUAL, ""));
    return new SeriesMatcher(List.of(matcher)).matches(externalLabels)
        ? List.of(own, inherited)
        : List.of(own);
  }
}
