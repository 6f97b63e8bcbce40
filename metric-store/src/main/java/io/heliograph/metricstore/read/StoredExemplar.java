package io.heliograph.metricstore.read;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.wire.metric.ExemplarView;
import java.util.function.Consumer;

/**
 * A stored exemplar.
 *
 * @param series number of its series in the {@link ReadSource}
 * @param pointTime timestamp of its data point, in Unix nanoseconds
 * @param time timestamp of the exemplar, in Unix nanoseconds
 * @param message OTLP bytes of the Exemplar
 */
// Lives for one read and is never compared.
@SuppressWarnings("ArrayRecordComponent")
public record StoredExemplar(int series, long pointTime, long time, byte[] message) {

  /** Passes the exemplars of one trace among some points to the sink. */
  static void ofTrace(
      int series,
      SeriesPoints points,
      long traceHigh,
      long traceLow,
      Consumer<StoredExemplar> sink) {
    ExemplarView view = new ExemplarView();
    for (int point = 0; point < points.size(); point++) {
      for (ByteInput in = new ByteInput(points.exemplars(point)); in.remaining() > 0; ) {
        byte[] exemplar = in.byteString();
        view.wrap(exemplar, 0, exemplar.length);
        if (view.hasTraceId() && view.traceIdHigh() == traceHigh && view.traceIdLow() == traceLow) {
          sink.accept(
              new StoredExemplar(
                  series, points.timeUnixNanos(point), view.timeUnixNanos(), exemplar));
        }
      }
    }
  }
}
