package io.heliograph.query.promql;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The values of one label in an index, as numbers. They equal {@link SeriesNaming#value}, but no
 * other label is decoded. Confined to one thread.
 */
final class LabelColumn {

  /**
   * A source of the label.
   *
   * @param applies tests whether a series uses this source
   */
  record Layer(LabelSource source, IntPredicate applies) {

    Layer(LabelSource source) {
      this(source, _ -> true);
    }

    private int id(int series) {
      return applies.test(series)
          ? source.id(source.index.ordinal(source.kind, series))
          : LabelSource.ABSENT;
    }
  }

  private final Layer[] layers;
  private final ValueIds values;

  /**
   * @param layers in the order of precedence
   */
  LabelColumn(List<Layer> layers, ValueIds values) {
    this.layers = layers.toArray(Layer[]::new);
    this.values = values;
  }

  List<LabelSource> sources() {
    return Stream.of(layers).map(Layer::source).toList();
  }

  /** Announces that the values of that many series will be read. */
  void expect(int series) {
    sources().forEach(source -> source.expect(series));
  }

  /** The number of a series' value; {@link ValueIds#EMPTY} if it has none. */
  int id(int series) {
    for (Layer layer : layers) {
      int id = layer.id(series);
      if (id != LabelSource.ABSENT) {
        return id;
      }
    }
    return ValueIds.EMPTY;
  }

  /** The number of a resource's value, in a column of {@code target_info}. */
  int idOfResource(int ordinal) {
    for (Layer layer : layers) {
      int id = layer.source.id(ordinal);
      if (id != LabelSource.ABSENT) {
        return id;
      }
    }
    return ValueIds.EMPTY;
  }

  String text(int id) {
    return values.text(id);
  }

  /** Whether a series uses a source, and no earlier source hides that one's value. */
  boolean reaches(LabelSource source, int series) {
    for (Layer layer : layers) {
      if (layer.source.equals(source)) {
        return layer.applies.test(series);
      }
      if (layer.id(series) != LabelSource.ABSENT) {
        break;
      }
    }
    return false;
  }
}
