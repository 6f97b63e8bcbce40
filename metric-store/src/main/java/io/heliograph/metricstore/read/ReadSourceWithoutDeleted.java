package io.heliograph.metricstore.read;

import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Hides the deleted points of an immutable source. Confined to the query thread. */
final class ReadSourceWithoutDeleted implements ReadSource {

  private final ReadSource source;
  private final DeletedPoints deleted;

  private ReadSourceWithoutDeleted(ReadSource source, DeletedPoints deleted) {
    this.source = source;
    this.deleted = deleted;
  }

  /** Wraps a source, or returns it unchanged if there are no deletions. */
  static ReadSource of(ReadSource source, List<PointDeletion> deletions) {
    if (deletions.isEmpty()) {
      return source;
    }
    List<DeletedPoints> deleted = new ArrayList<>();
    source.withIndex(index -> deleted.add(new DeletedPoints(deletions, index)));
    return new ReadSourceWithoutDeleted(source, deleted.getFirst());
  }

  @Override
  public PointShape shape(int series) {
    return source.shape(series);
  }

  @Override
  public long firstTime(int series) {
    return source.firstTime(series);
  }

  @Override
  public long lastTime(int series) {
    return source.lastTime(series);
  }

  private boolean mayHaveDeletedPoints(int series) {
    return deleted.hits(series, source.firstTime(series), source.lastTime(series));
  }

  @Override
  public void read(int series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    source.read(
        series,
        withExemplars,
        withExemplars || mayHaveDeletedPoints(series)
            ? points -> deleted.forEachRemaining(series, points, sink)
            : sink);
  }

  @Override
  public void readNumbers(int series, NumberBuffer into) {
    if (mayHaveDeletedPoints(series)) {
      read(series, false, into::add);
    } else {
      source.readNumbers(series, into);
    }
  }

  @Override
  public Object identity() {
    return source.identity();
  }

  @Override
  public void summaries(int series, SummaryRequest request, Consumer<PointSummary> sink) {
    if (mayHaveDeletedPoints(series)) {
      read(
          series,
          false,
          points -> PointSummary.between(points, request.cutsUnixNanos()).forEach(sink));
    } else {
      source.summaries(series, request, sink);
    }
  }

  @Override
  public void usage(UsageSink sink) {
    source.usage(sink);
  }

  @Override
  public boolean hasDeletions() {
    return true;
  }

  @Override
  public void places(int series, Places sink) {
    source.places(series, sink);
  }

  @Override
  public void times(int series, Consumer<long[]> sink) {
    if (mayHaveDeletedPoints(series)) {
      read(series, false, points -> sink.accept(Arrays.copyOf(points.times(), points.size())));
    } else {
      source.times(series, sink);
    }
  }

  @Override
  public ReadSource fork(ReadSession other) {
    return new ReadSourceWithoutDeleted(source.fork(other), deleted);
  }

  @Override
  public void exemplarsOfTrace(long traceHigh, long traceLow, Consumer<StoredExemplar> sink) {
    source.exemplarsOfTrace(
        traceHigh,
        traceLow,
        exemplar -> {
          if (!deleted.has(exemplar.series(), exemplar.pointTime())
              && !deleted
                  .exemplarsOf(exemplar.series())
                  .has(exemplar.pointTime(), exemplar.message())) {
            sink.accept(exemplar);
          }
        });
  }

  @Override
  public void withIndex(Consumer<SeriesIndex> action) {
    source.withIndex(action);
  }

  @Override
  public boolean isInRange(int series) {
    return source.isInRange(series)
        && !deleted.hasAll(series, source.firstTime(series), source.lastTime(series));
  }
}
