package io.heliograph.metricstore.deletion;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.List;
import java.util.function.Predicate;

/**
 * The exemplars of one series that deletions select by their own attributes. Their points stay.
 * Thread-safe.
 */
public record DeletedExemplars(List<Selection> selections) {

  public static final DeletedExemplars NONE = new DeletedExemplars(List.of());

  /**
   * @param exemplars tests OTLP bytes
   */
  public record Selection(PointDeletion deletion, Predicate<byte[]> exemplars) {}

  public boolean isEmpty() {
    return selections.isEmpty();
  }

  public boolean has(long pointUnixNanos, byte[] exemplar) {
    return selections.stream()
        .anyMatch(each -> each.deletion.contains(pointUnixNanos) && each.exemplars.test(exemplar));
  }

  /** Returns points without these exemplars. */
  public SeriesPoints removeFrom(SeriesPoints points) {
    if (isEmpty() || !points.hasExemplars()) {
      return points;
    }
    SeriesPoints.Builder edited = new SeriesPoints.Builder(points.shape(), points.size());
    for (int point = 0; point < points.size(); point++) {
      ByteOutput kept = new ByteOutput(points.exemplars(point).length);
      for (ByteInput in = new ByteInput(points.exemplars(point)); in.remaining() > 0; ) {
        byte[] exemplar = in.byteString();
        if (!has(points.timeUnixNanos(point), exemplar)) {
          kept.byteString(exemplar);
        }
      }
      edited.copy(points, point, point + 1);
      var _ = edited.exemplars(kept.toByteArray());
    }
    return edited.build();
  }
}
