package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.ExemplarIndex;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/** Reads a sealed block. Confined to the query thread. */
final class SealedSource implements ReadSource {

  private final ReadSession session;
  private final PointScan scan;

  /** The ordinal of the metric that has {@link #lastShape}. Series are ordered by metric. */
  private int lastMetric = -1;

  private PointShape lastShape = PointShape.NUMBER;

  SealedSource(ReadSession session, PointScan scan) {
    this.session = session;
    this.scan = scan;
  }

  @Override
  public PointShape shape(int series) {
    int metric = scan.index().ordinal(PartKind.METRIC, series);
    if (metric != lastMetric) {
      lastShape = PointShape.of(SeriesParts.type(scan.index().part(PartKind.METRIC, metric)));
      lastMetric = metric;
    }
    return lastShape;
  }

  @Override
  public long firstTime(int series) {
    return scan.index().firstTime(series);
  }

  @Override
  public long lastTime(int series) {
    return scan.index().lastTime(series);
  }

  @Override
  public void read(int series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    session.rows().read(scan, series, shape(series), withExemplars, sink);
  }

  @Override
  public void readNumbers(int series, NumberBuffer into) {
    session.rows().readNumbers(scan, series, into);
  }

  @Override
  public Object identity() {
    return scan.block();
  }

  @Override
  public void summaries(int series, SummaryRequest request, Consumer<PointSummary> sink) {
    List<PointSummary> hours = session.rows().summaries(scan, series);
    if (hours.isEmpty() || (request.withFalls() && Double.isNaN(hours.getFirst().fallen()))) {
      session.rows().summarize(scan, series, 0, Long.MAX_VALUE, request.cutsUnixNanos(), sink);
      return;
    }
    for (int hour = 0; hour < hours.size(); ) {
      int next = hour;
      while (next < hours.size() && hours.get(next).isCutBy(request.cutsUnixNanos())) {
        next++;
      }
      if (next > hour) {
        long from = hours.get(hour).firstTimeUnixNanos();
        long to = hours.get(next - 1).lastTimeUnixNanos() + 1;
        session.rows().summarize(scan, series, from, to, request.cutsUnixNanos(), sink);
        hour = next;
      } else {
        if (session.rows().isInRange(hours.get(hour))) {
          sink.accept(hours.get(hour));
        }
        hour++;
      }
    }
  }

  @Override
  public void places(int series, Places sink) {
    sink.stored(scan, series);
  }

  @Override
  public void usage(UsageSink sink) {
    sink.addBlock(scan, session);
  }

  @Override
  public void times(int series, Consumer<long[]> sink) {
    session.rows().times(scan, series, sink);
  }

  @Override
  public SealedSource fork(ReadSession other) {
    return new SealedSource(other, other.rows().add(scan.fork()));
  }

  @Override
  public void exemplarsOfTrace(long traceHigh, long traceLow, Consumer<StoredExemplar> sink) {
    exemplarsOfTrace(scan, traceHigh, traceLow, row -> row, sink);
  }

  /** Passes a trace's exemplars in a block to the sink; {@code numbers} maps rows to series. */
  static void exemplarsOfTrace(
      PointScan scan,
      long traceHigh,
      long traceLow,
      IntUnaryOperator numbers,
      Consumer<StoredExemplar> sink) {
    if (scan.block().summary().exemplarCount() == 0) {
      return;
    }
    ExemplarIndex exemplars = scan.block().exemplarIndex();
    for (int exemplar : exemplars.ofTrace(traceHigh, traceLow)) {
      sink.accept(
          new StoredExemplar(
              numbers.applyAsInt(exemplars.row(exemplar)),
              exemplars.pointTime(exemplar),
              exemplars.time(exemplar),
              scan.exemplar(exemplar)));
    }
  }

  @Override
  public void withIndex(Consumer<SeriesIndex> action) {
    action.accept(session.masked(scan.index()));
  }

  @Override
  public boolean isInRange(int series) {
    return scan.index().overlaps(series, session.startUnixNanos(), session.endUnixNanos())
        && session.includes(scan.index(), series);
  }
}
