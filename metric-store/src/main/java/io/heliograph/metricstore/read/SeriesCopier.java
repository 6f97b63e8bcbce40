package io.heliograph.metricstore.read;

import com.google.common.primitives.Longs;
import io.heliograph.metricstore.block.ChunkBatchWriter;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.copy.SeriesCopyBatch;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Copies selected series into batches for another shard. Confined to the thread of its scan. Its
 * methods throw {@link SearchBudgetExceededException} if the budget is exhausted.
 */
public final class SeriesCopier {

  private static final long BATCH_BYTES = 512 << 10;

  /** The approximate encoded size of a series without its parts and points. */
  private static final long ENTRY_BYTES = 32;

  private static final byte[] NO_CHUNK = new byte[0];
  private static final int[] NO_COLUMNS = new int[0];

  private final ReadSession session;
  private final Consumer<SeriesCopyBatch> sink;
  private final EarlierExports exports;
  private final Set<EarlierExports.Sibling> witnesses = new HashSet<>();
  private Batch batch = new Batch();

  /** The batch that is being filled. */
  private static final class Batch {
    final ChunkBatchWriter chunks = new ChunkBatchWriter();
    final List<byte[]> parts = new ArrayList<>();
    final IdentityHashMap<byte[], Integer> numbers = new IdentityHashMap<>();
    final List<SeriesCopyBatch.Entry> series = new ArrayList<>();
    long partBytes;

    int number(byte[] part) {
      Integer known = numbers.putIfAbsent(part, parts.size());
      if (known != null) {
        return known;
      }
      partBytes += part.length;
      parts.add(part);
      return parts.size() - 1;
    }

    long sizeBytes() {
      return partBytes + ENTRY_BYTES * series.size() + chunks.sizeBytes();
    }
  }

  SeriesCopier(ReadSession session, SearchBudget memory, Consumer<SeriesCopyBatch> sink) {
    this.session = session;
    this.sink = sink;
    this.exports = new EarlierExports(session, memory);
  }

  /**
   * Copies a series.
   *
   * @return false if its points were requested and it has none in the range
   */
  public boolean add(SelectedSeries series, CopyDetail detail) {
    int resource = batch.number(series.parts().resource());
    byte[] chunk = NO_CHUNK;
    int[] columns = NO_COLUMNS;
    switch (detail) {
      case IDENTITY -> {}
      case TIMES ->
          columns =
              times(series).stream()
                  .mapToInt(times -> batch.chunks.timeColumn(times, resource))
                  .toArray();
      case POINTS, EXEMPLARS -> {
        SeriesPoints points = session.read(series, detail == CopyDetail.EXEMPLARS);
        if (points.size() == 0) {
          add(series, resource, chunk, columns);
          return false;
        }
        chunk = batch.chunks.chunk(points, resource);
      }
    }
    add(series, resource, chunk, columns);
    return true;
  }

  /**
   * Copies a series' points, and the other series that {@link SeriesScan.Reader#exportBefore} needs
   * at the start of each of its runs.
   */
  public void addWithWitnesses(SelectedSeries series) {
    SeriesPoints points = session.read(series, false);
    add(series.parts(), session.points().extent(series), points);
    for (int i = 0; i < points.size(); i++) {
      long start = points.startUnixNanos(i);
      long time = points.timeUnixNanos(i);
      if ((i == 0 || points.timeUnixNanos(i - 1) < start)
          && time > start
          && !session.points().beginsIn(series, new TimeRange(start, time))) {
        if (series.parts().metricMessage().isDelta()) {
          return;
        }
        if (exports.before(series, time, start) != EarlierExports.NONE) {
          exports.witness().stream().filter(witnesses::add).forEach(this::add);
        }
      }
    }
  }

  private void add(EarlierExports.Sibling witness) {
    List<SeriesParts> parts = new ArrayList<>(1);
    witness.source().withIndex(index -> parts.add(index.parts(witness.row())));
    List<SeriesPoints> runs = new ArrayList<>();
    witness.source().read(witness.row(), false, runs::add);
    add(
        parts.getFirst(),
        LongStream.of(witness.first(), witness.last()).summaryStatistics(),
        SeriesPoints.join(witness.source().shape(witness.row()), runs));
  }

  private void add(SeriesParts parts, LongSummaryStatistics extent, SeriesPoints points) {
    int resource = batch.number(parts.resource());
    byte[] chunk = points.size() == 0 ? NO_CHUNK : batch.chunks.chunk(points, resource);
    add(parts, extent, resource, chunk, NO_COLUMNS);
  }

  /** Copies enough series to cover every timestamp at which their resources have a point. */
  public void addTimesOfResources(List<SelectedSeries> candidates) {
    Map<OtlpBytes, Set<List<Long>>> known = new HashMap<>();
    for (SelectedSeries series : candidates) {
      Set<List<Long>> ofResource =
          known.computeIfAbsent(new OtlpBytes(series.parts().resource()), _ -> new HashSet<>());
      if (ofResource.addAll(times(series).stream().map(Longs::asList).toList())) {
        var _ = add(series, CopyDetail.TIMES);
      }
    }
  }

  private List<long[]> times(SelectedSeries series) {
    List<long[]> all = new ArrayList<>();
    session.points().times(series, all::add);
    all.removeIf(times -> times.length == 0);
    return all;
  }

  private void add(SelectedSeries series, int resource, byte[] chunk, int[] columns) {
    add(series.parts(), session.points().extent(series), resource, chunk, columns);
  }

  private void add(
      SeriesParts parts, LongSummaryStatistics extent, int resource, byte[] chunk, int[] columns) {
    batch.series.add(
        new SeriesCopyBatch.Entry(
            new int[] {
              batch.number(parts.metric()),
              resource,
              batch.number(parts.scope()),
              batch.number(parts.attributes())
            },
            extent.getMin(),
            extent.getMax(),
            chunk,
            columns));
    if (batch.sizeBytes() >= BATCH_BYTES) {
      flush();
    }
  }

  /** Passes the series that are not yet in a batch to the sink. */
  public void flush() {
    if (!batch.series.isEmpty()) {
      Batch full = batch;
      batch = new Batch();
      sink.accept(new SeriesCopyBatch(full.parts, full.chunks.timeColumns(), full.series));
    }
  }
}
