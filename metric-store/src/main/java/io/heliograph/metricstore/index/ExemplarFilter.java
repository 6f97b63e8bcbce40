package io.heliograph.metricstore.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.ValuePredicate;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.metric.ExemplarView;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A filter on the measurement of an exemplar, which has the attributes of its series and its own
 * filtered attributes. As thread-safe as the index.
 */
public final class ExemplarFilter {

  private final Filter filter;
  private final SeriesIndex index;
  private final IdentityHashMap<Filter.Leaf, SeriesFilter> ofSeries = new IdentityHashMap<>();
  private final IdentityHashMap<Filter.Leaf, ValuePredicate> ofValues = new IdentityHashMap<>();

  /** The index must already have the series that will be tested. */
  public ExemplarFilter(Filter filter, SeriesIndex index) {
    this.filter = filter;
    this.index = index;
  }

  /** Whether the attributes of an exemplar can change the result of a filter. */
  public static boolean isAffected(Filter filter) {
    List<Field> fields = new ArrayList<>();
    Filter.forEachField(filter, fields::add);
    return fields.stream().anyMatch(ExemplarFilter::isOfPoint);
  }

  private static boolean isOfPoint(Field field) {
    return field instanceof Field.Attribute attribute && attribute.levels().contains(Level.ITEM);
  }

  /** Tests the OTLP bytes of a series' exemplars without the index; empty if none can match. */
  public synchronized Optional<Predicate<byte[]>> of(int series) {
    Filter rest =
        reduce(
            filter,
            leaf -> {
              if (ofSeries
                  .computeIfAbsent(leaf, _ -> SeriesFilter.of(leaf, index))
                  .matches(series)) {
                return Filter.ALL;
              }
              return isOfPoint(leaf.field()) ? leaf : Filter.NONE;
            });
    return rest.equals(Filter.NONE)
        ? Optional.empty()
        : Optional.of(exemplar -> matches(rest, exemplar));
  }

  private synchronized boolean matches(Filter rest, byte[] exemplar) {
    AttributesView attributes =
        new ExemplarView().wrap(exemplar, 0, exemplar.length).filteredAttributes();
    return reduce(rest, leaf -> hasMatch(leaf, attributes) ? Filter.ALL : Filter.NONE)
        .equals(Filter.ALL);
  }

  private boolean hasMatch(Filter.Leaf leaf, AttributesView attributes) {
    int at = attributes.indexOf(leaf.field().name().getBytes(UTF_8));
    if (at < 0) {
      return false;
    }
    ByteOutput value = new ByteOutput(64);
    SeriesTerm.putValue(value, attributes.at(at).value());
    return SeriesTerm.hasValue(
        ofValues.computeIfAbsent(leaf, PageFilter::valuePredicate),
        value.array(),
        0,
        value.length());
  }

  /** Replaces the leaves of a filter, and folds the constants. */
  private static Filter reduce(Filter filter, Function<Filter.Leaf, Filter> leaves) {
    return switch (filter) {
      case Filter.All _, Filter.None _ -> filter;
      case Filter.Leaf leaf -> leaves.apply(leaf);
      case Filter.Not(Filter part) -> negate(reduce(part, leaves));
      case Filter.And(List<Filter> parts) ->
          allOf(parts.stream().map(part -> reduce(part, leaves)));
      case Filter.Or(List<Filter> parts) ->
          negate(allOf(parts.stream().map(part -> negate(reduce(part, leaves)))));
    };
  }

  private static Filter allOf(Stream<Filter> parts) {
    List<Filter> open = parts.filter(part -> !part.equals(Filter.ALL)).toList();
    if (open.contains(Filter.NONE)) {
      return Filter.NONE;
    }
    return open.isEmpty() ? Filter.ALL : new Filter.And(open);
  }

  private static Filter negate(Filter filter) {
    return switch (filter) {
      case Filter.All _ -> Filter.NONE;
      case Filter.None _ -> Filter.ALL;
      default -> Filter.not(filter);
    };
  }
}
