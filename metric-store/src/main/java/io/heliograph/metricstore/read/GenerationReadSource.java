package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.Definitions;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.deletion.DeletedExemplars;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.Generation.Frozen;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointReader;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.wire.Slice;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads a generation: its increments, and the points that were in memory when the read began.
 * Confined to the query thread; acquires the generation's read lock for each call.
 *
 * <p>If a checkpoint writes these points during the read, the read continues in the increment. It
 * then also sees the points that arrived between the start of the read and the checkpoint.
 */
final class GenerationReadSource implements ReadSource {

  /**
   * An increment in a read.
   *
   * @param deleted the points to skip; deletions never apply to points in memory
   */
  record Increment(PointScan scan, DeletedPoints deleted) {}

  private final ReadSession session;
  private final Generation generation;
  private final int revision;

  /** Oldest first, like {@link #inMemory}, whose points are all newer. */
  private final List<Increment> increments;

  private final List<Frozen> inMemory;
  private final PointReader reader = new PointReader();

  /** The depth of {@link #withIndex}. Locking again for each of a million series is slow. */
  private int indexHolds;

  private GenerationReadSource(
      ReadSession session,
      Generation generation,
      List<Increment> increments,
      List<Frozen> inMemory) {
    this.session = session;
    this.generation = generation;
    this.revision = generation.revision();
    this.increments = increments;
    this.inMemory = inMemory;
  }

  static GenerationReadSource of(
      ReadSession session, GenerationView view, List<Increment> increments) {
    Generation generation = view.generation();
    List<Frozen> inMemory = new ArrayList<>(view.frozen());
    int count = generation.whileLocked(() -> generation.count(view.buffer()));
    inMemory.add(new Frozen(view.buffer(), count, Definitions.none(), 0));
    return new GenerationReadSource(session, generation, increments, inMemory);
  }

  @Override
  public GenerationReadSource fork(ReadSession other) {
    List<Increment> forked = new ArrayList<>();
    for (Increment increment : increments) {
      forked.add(new Increment(other.rows().add(increment.scan.fork()), increment.deleted));
    }
    return new GenerationReadSource(other, generation, forked, new ArrayList<>(inMemory));
  }

  @Override
  public PointShape shape(int series) {
    return generation.shape(series);
  }

  @Override
  public long firstTime(int series) {
    return indexHolds > 0
        ? generation.leastTime(series)
        : generation.whileLocked(() -> generation.leastTime(series));
  }

  @Override
  public long lastTime(int series) {
    return indexHolds > 0
        ? generation.greatestTime(series)
        : generation.whileLocked(() -> generation.greatestTime(series));
  }

  @Override
  public void read(int series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    SeriesPoints recent = inMemory(series);
    increments.forEach(increment -> read(increment, series, withExemplars, sink));
    session.rows().showInRange(recent, sink);
  }

  private void read(
      Increment increment, int series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    int row = session.rows().rowOf(increment.scan, series);
    if (row >= 0) {
      List<PointDeletion> matching = deletionsOf(increment, series);
      DeletedExemplars exemplars =
          withExemplars ? exemplarsOf(increment, series) : DeletedExemplars.NONE;
      session
          .rows()
          .read(
              increment.scan,
              row,
              shape(series),
              withExemplars,
              matching.isEmpty() && exemplars.isEmpty()
                  ? sink
                  : points ->
                      DeletedPoints.forEachRemaining(matching, exemplars.removeFrom(points), sink));
    }
  }

  @Override
  public void readNumbers(int series, NumberBuffer into) {
    for (int next = 0; ; switchToIncrement()) {
      for (; next < increments.size(); next++) {
        readNumbers(increments.get(next), series, into);
      }
      if (!hasPointsInMemory() || tryVisitBuffers(points -> readNumbers(points, series, into))) {
        return;
      }
    }
  }

  private void readNumbers(Increment increment, int series, NumberBuffer into) {
    if (!increment.deleted.isEmpty()) {
      read(increment, series, false, into::add);
      return;
    }
    int row = session.rows().rowOf(increment.scan, series);
    if (row >= 0) {
      session.rows().readNumbers(increment.scan, row, into);
    }
  }

  private void readNumbers(Frozen points, int series, NumberBuffer into) {
    int before = into.size();
    if (generation.readNumbers(
        points.buffer(),
        points.count(),
        series,
        session.startUnixNanos(),
        session.endUnixNanos(),
        into)) {
      session.rows().countNumbers(into.size() - before);
    } else {
      SeriesPoints.Builder all = new SeriesPoints.Builder(shape(series), 8);
      generation.read(points.buffer(), points.count(), series, reader, all);
      session.rows().addInRange(all.build(), into);
    }
  }

  private boolean hasPointsInMemory() {
    return !inMemory.isEmpty() && inMemory.getFirst().count() > 0;
  }

  @Override
  public Object identity() {
    return generation;
  }

  @Override
  public int revision() {
    return revision;
  }

  private List<PointDeletion> deletionsOf(Increment increment, int series) {
    return increment.deleted.isEmpty()
        ? List.of()
        : generation.whileLocked(() -> increment.deleted.of(series));
  }

  private DeletedExemplars exemplarsOf(Increment increment, int series) {
    return increment.deleted.isEmpty()
        ? DeletedExemplars.NONE
        : generation.whileLocked(() -> increment.deleted.exemplarsOf(series));
  }

  /** Reads the points that are still in memory. Afterwards, the increments cover all others. */
  private SeriesPoints inMemory(int series) {
    SeriesPoints.Builder recent = new SeriesPoints.Builder(shape(series), 8);
    visitBuffers(
        points -> generation.read(points.buffer(), points.count(), series, reader, recent));
    return recent.build();
  }

  /**
   * Visits the buffers in memory, oldest first, after replacing any written ones with their
   * increments.
   */
  private void visitBuffers(Consumer<Frozen> visitor) {
    while (!tryVisitBuffers(visitor)) {
      switchToIncrement();
    }
  }

  /** Visits the buffers in memory, or returns false if one has been written to an increment. */
  private boolean tryVisitBuffers(Consumer<Frozen> visitor) {
    return tryWithBuffers(() -> inMemory.forEach(visitor));
  }

  /** Runs an action under the lock, or returns false if a buffer has been written. */
  private boolean tryWithBuffers(Runnable action) {
    generation.readLock().lock();
    try {
      if (inMemory.isEmpty() || inMemory.getFirst().buffer().increment().isEmpty()) {
        action.run();
        return true;
      }
      return false;
    } finally {
      generation.readLock().unlock();
    }
  }

  /** Runs without the lock, because loading an increment's index is slow and would block others. */
  private void switchToIncrement() {
    BlockReader increment = inMemory.removeFirst().buffer().increment().orElseThrow();
    session
        .blocks()
        .open(increment)
        .map(scan -> new Increment(scan, new DeletedPoints(List.of(), generation)))
        .ifPresent(increments::add);
  }

  @Override
  public void summaries(int series, SummaryRequest request, Consumer<PointSummary> sink) {
    long[] cuts = request.cutsUnixNanos();
    Consumer<SeriesPoints> summarizing = points -> PointSummary.between(points, cuts).forEach(sink);
    SeriesPoints recent = inMemory(series);
    for (Increment increment : increments) {
      int row = session.rows().rowOf(increment.scan, series);
      if (row >= 0 && increment.deleted.isEmpty()) {
        session.rows().summarize(increment.scan, row, 0, Long.MAX_VALUE, cuts, sink);
      } else if (row >= 0) {
        read(increment, series, false, summarizing);
      }
    }
    session.rows().showInRange(recent, summarizing);
  }

  @Override
  public void places(int series, Places sink) {
    sink.inMemory(inMemory(series));
    for (Increment increment : increments) {
      int row = session.rows().rowOf(increment.scan, series);
      if (row >= 0) {
        sink.stored(increment.scan, row);
      }
    }
  }

  @Override
  public void usage(UsageSink sink) {
    increments.forEach(increment -> usage(increment, sink));
    int count = hasPointsInMemory() ? generation.whileLocked(generation::seriesCount) : 0;
    for (int from = 0; from < count; from += SliceAction.LENGTH) {
      usageInMemory(from, Math.min(count, from + SliceAction.LENGTH), sink);
    }
  }

  private void usage(Increment increment, UsageSink sink) {
    session.budget().checkTime();
    try {
      sink.addBlock(increment.scan, session);
    } catch (CorruptFileException e) {
      session.warnings().corrupt(e);
    }
  }

  /**
   * Reports the points in memory of the series {@code [from, to)}.
   *
   * <p>A checkpoint may write a buffer between two calls. Its points were then already counted for
   * the series below {@code from}, so the new increment counts only for the others.
   */
  private void usageInMemory(int from, int to, UsageSink sink) {
    session.budget().checkTime();
    while (!tryWithBuffers(() -> countInMemory(from, to, sink))) {
      int known = increments.size();
      switchToIncrement();
      if (increments.size() > known) {
        usage(increments.getLast(), new FromSeries(from, sink));
      }
    }
  }

  /** Omits the series below {@code first}. */
  private record FromSeries(int first, UsageSink sink) implements UsageSink {

    @Override
    public int groupOf(int series) {
      return series < first ? -1 : sink.groupOf(series);
    }

    @Override
    public void add(int group, double points, double sizeBytes, boolean isCut) {
      sink.add(group, points, sizeBytes, isCut);
    }
  }

  private void countInMemory(int from, int to, UsageSink sink) {
    long start = session.startUnixNanos();
    long end = session.endUnixNanos();
    for (int series = from; series < to; series++) {
      int count =
          sink.groupOf(series) >= 0 ? generation.countInOrder(inMemory, series, start, end) : 0;
      if (count < 0) {
        SeriesPoints points = inMemory(series);
        count = points.indexOf(end) - points.indexOf(start);
      }
      if (count > 0) {
        sink.addInMemory(series, count);
      }
    }
  }

  @Override
  public boolean hasDeletions() {
    return increments.stream().anyMatch(increment -> !increment.deleted.isEmpty());
  }

  @Override
  public void times(int series, Consumer<long[]> sink) {
    SeriesPoints recent = inMemory(series);
    for (Increment increment : increments) {
      int row = session.rows().rowOf(increment.scan, series);
      if (row >= 0 && deletionsOf(increment, series).isEmpty()) {
        session.rows().times(increment.scan, row, sink);
      } else if (row >= 0) {
        read(
            increment,
            series,
            false,
            points -> sink.accept(Arrays.copyOf(points.times(), points.size())));
      }
    }
    sink.accept(Arrays.copyOf(recent.times(), recent.size()));
  }

  @Override
  public void exemplarsOfTrace(long traceHigh, long traceLow, Consumer<StoredExemplar> sink) {
    List<StoredExemplar> recent = new ArrayList<>();

    visitBuffers(points ->
        generation.forEachExemplarPoint(
            points.buffer(),
            points.count(),
            (bytes, series) -> ofTrace(bytes, series, traceHigh, traceLow, recent::add)));
    for (Increment increment : increments) {
      SealedSource.exemplarsOfTrace(
          increment.scan,
          traceHigh,
          traceLow,
          row -> increment.scan.index().number(row),
          exemplar -> {
            if (!isDeleted(increment, exemplar)) {
              sink.accept(exemplar);
            }
          });
    }
    recent.forEach(sink);
  }

  private boolean isDeleted(Increment increment, StoredExemplar exemplar) {
    return deletionsOf(increment, exemplar.series()).stream()
            .anyMatch(deletion -> deletion.contains(exemplar.pointTime()))
        || exemplarsOf(increment, exemplar.series()).has(exemplar.pointTime(), exemplar.message());
  }

  private void ofTrace(
      Slice bytes, int series, long traceHigh, long traceLow, Consumer<StoredExemplar> sink) {
    SeriesPoints.Builder builder = new SeriesPoints.Builder(generation.shape(series), 1);
    reader.read(generation.shape(series), bytes, builder);
    StoredExemplar.ofTrace(series, builder.build(), traceHigh, traceLow, sink);
  }

  @Override
  public void withIndex(Consumer<SeriesIndex> action) {
    generation.readLock().lock();
    indexHolds++;
    try {
      action.accept(session.masked(generation));
    } finally {
      indexHolds--;
      generation.readLock().unlock();
    }
  }

  @Override
  public boolean isInRange(int series) {
    return generation.leastTime(series) < session.endUnixNanos()
        && generation.greatestTime(series) >= session.startUnixNanos()
        && session.includes(generation, series);
  }
}
