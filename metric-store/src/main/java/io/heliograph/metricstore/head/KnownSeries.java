package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.PointShape;

/**
 * A snapshot of a generation's series. Their entries never change, so checkpoints and merges can
 * read them without the generation's lock. Immutable.
 */
public final class KnownSeries {

  private final PointShape[] shapes;
  private final int[][] ordinals;

  /**
   * @param ordinals the part ordinals, indexed by kind, then by series
   */
  KnownSeries(PointShape[] shapes, int[][] ordinals) {
    this.shapes = shapes;
    this.ordinals = ordinals.clone();
  }

  public PointShape shape(int series) {
    return shapes[series];
  }

  /** The parts of a series: ordinals by kind. */
  public int[] ordinals(int series) {
    int[] parts = new int[PartKind.COUNT];
    for (int kind = 0; kind < parts.length; kind++) {
      parts[kind] = ordinals[kind][series];
    }
    return parts;
  }
}
