package io.heliograph.metricstore.read;

import io.heliograph.metricstore.block.ChunkBatchReader;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads the series that were copied from other shards. Confined to the query thread. */
final class CopiedSource implements ReadSource {

  private final ReadSession session;
  private final SeriesCopies copies;
  private final TimeRange range;

  /** The reader of the batch that was read last, and that batch's columns. */
  private ChunkBatchReader reader = new ChunkBatchReader(List.of());

  private List<byte[]> timeColumns = List.of();

  CopiedSource(ReadSession session, SeriesCopies copies) {
    this.session = session;
    this.copies = copies;
    this.range =
        new TimeRange(
            Math.min(session.startUnixNanos(), session.endUnixNanos()), session.endUnixNanos());
  }

  @SuppressWarnings("ReferenceEquality") // Each batch has its own list.
  private ChunkBatchReader reader(SeriesCopies.Copy copy) {
    if (copy.timeColumns() != timeColumns) {
      timeColumns = copy.timeColumns();
      reader = new ChunkBatchReader(timeColumns);
    }
    return reader;
  }

  @Override
  public PointShape shape(int series) {
    return PointShape.of(
        SeriesParts.type(copies.part(PartKind.METRIC, copies.ordinal(PartKind.METRIC, series))));
  }

  @Override
  public boolean isShare(int series) {
    return SpanShares.isScope(copies.part(PartKind.SCOPE, copies.ordinal(PartKind.SCOPE, series)));
  }

  @Override
  public long firstTime(int series) {
    return copies.copy(series).entry().firstUnixNanos();
  }

  @Override
  public long lastTime(int series) {
    return copies.copy(series).entry().lastUnixNanos();
  }

  @Override
  public void read(int series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    SeriesCopies.Copy copy = copies.copy(series);
    byte[] chunk = copy.entry().chunk();
    if (chunk.length > 0) {
      SeriesPoints points = reader(copy).points(chunk, shape(series), range, withExemplars);
      session.rows().showInRange(isShare(series) ? SpanShares.marked(points) : points, sink);
    }
  }

  @Override
  public void readNumbers(int series, NumberBuffer into) {
    read(series, false, into::add);
  }

  @Override
  public Object identity() {
    return copies;
  }

  @Override
  public void summaries(int series, SummaryRequest request, Consumer<PointSummary> sink) {
    read(
        series,
        false,
        points -> PointSummary.between(points, request.cutsUnixNanos()).forEach(sink));
  }

  @Override
  public void times(int series, Consumer<long[]> sink) {
    SeriesCopies.Copy copy = copies.copy(series);
    if (copy.entry().chunk().length > 0) {
      sink.accept(reader(copy).times(copy.entry().chunk()));
    }
    for (int column : copy.entry().timeColumns()) {
      sink.accept(reader(copy).timeColumn(column));
    }
  }

  @Override
  public void places(int series, Places sink) {
    read(series, false, sink::inMemory);
  }

  @Override
  public void usage(UsageSink sink) {
    IntStream.range(0, copies.seriesCount())
        .filter(series -> sink.groupOf(series) >= 0)
        .forEach(series -> read(series, false, points -> sink.addInMemory(series, points.size())));
  }

  @Override
  public CopiedSource fork(ReadSession other) {
    return new CopiedSource(other, copies);
  }

  @Override
  public void exemplarsOfTrace(long traceHigh, long traceLow, Consumer<StoredExemplar> sink) {
    for (int i = 0; i < copies.seriesCount(); i++) {
      int series = i;
      read(
          series,
          true,
          points -> StoredExemplar.ofTrace(series, points, traceHigh, traceLow, sink));
    }
  }

  @Override
  public void withIndex(Consumer<SeriesIndex> action) {
    action.accept(copies);
  }

  @Override
  public boolean isInRange(int series) {
    return range.meets(firstTime(series), lastTime(series));
  }
}
