package io.heliograph.metricstore.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A filter compiled for one index. It can test only series whose parts were in the index at compile
 * time. Immutable; as thread-safe as the index.
 */
public final class SeriesFilter {

  private final SeriesIndex index;
  private final SeriesCondition condition;

  private SeriesFilter(SeriesIndex index, SeriesCondition condition) {
    this.index = index;
    this.condition = condition;
  }

  /**
   * Compiles a filter against an index.
   *
   * @throws IllegalArgumentException if a regular expression is invalid
   */
  public static SeriesFilter of(Filter filter, SeriesIndex index) {
    return new SeriesFilter(index, new FilterCompiler(index).compile(filter));
  }

  /** False only if the filter matches no series of any metric with this name. */
  public static boolean mayMatch(Filter filter, String metricName) {
    return switch (filter) {
      case Filter.None _ -> false;
      case Filter.And and -> and.parts().stream().allMatch(part -> mayMatch(part, metricName));
      case Filter.Or or -> or.parts().stream().anyMatch(part -> mayMatch(part, metricName));
      case Filter.Leaf leaf when leaf.field().equals(Field.intrinsic("name")) -> {
        byte[] name = SeriesTerm.value(ValueType.STRING, metricName.getBytes(UTF_8));
        yield SeriesTerm.hasValue(PageFilter.valuePredicate(leaf), name, 0, name.length);
      }
      default -> true;
    };
  }

  /** Whether a series, which must be defined, matches. */
  public boolean matches(int series) {
    return condition.matches(
        index.ordinal(PartKind.METRIC, series),
        index.ordinal(PartKind.RESOURCE, series),
        index.ordinal(PartKind.SCOPE, series),
        index.ordinal(PartKind.ATTRIBUTES, series));
  }

  /** Visits the matching series in ascending order of number. */
  public void forEach(IntConsumer visitor) {
    if (condition.equals(SeriesCondition.allOf(List.of()))) {
      for (int series = 0, count = index.seriesCount(); series < count; series++) {
        if (index.isDefined(series)) {
          visitor.accept(series);
        }
      }
      return;
    }
    condition
        .candidates(index)
        .forEach(series -> {
          if (matches(series)) {
            visitor.accept(series);
          }
        });
  }
}
