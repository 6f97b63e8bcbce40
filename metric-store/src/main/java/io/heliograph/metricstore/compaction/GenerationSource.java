package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** An ended generation as a merge source. Its index no longer changes. Confined to one thread. */
public final class GenerationSource implements MergeSource {

  private final Generation generation;
  private final List<IncrementScan> increments;
  private final BitSet withPoints;

  /**
   * @param increments oldest first
   */
  public GenerationSource(Generation generation, List<StoredIncrement> increments) {
    this.generation = generation;
    this.increments =
        increments.stream().map(increment -> new IncrementScan(generation, increment)).toList();
    withPoints = new BitSet();
    this.increments.forEach(scan -> scan.addNumbers(withPoints));
  }

  private GenerationSource(GenerationSource all, BitSet withPoints) {
    this.generation = all.generation;
    this.increments = all.increments;
    this.withPoints = withPoints;
  }

  /** Splits the series numbers into {@code slices} equal ranges, and returns one of them. */
  public GenerationSource slice(int slice, int slices) {
    long count = generation.seriesCount();
    BitSet part = new BitSet();
    part.set((int) (count * slice / slices), (int) (count * (slice + 1) / slices));
    part.and(withPoints);
    return new GenerationSource(this, part);
  }

  @Override
  public SeriesIndex index() {
    return generation;
  }

  @Override
  public IntStream series() {
    return withPoints.stream().filter(generation::isDefined);
  }

  @Override
  public SeriesPoints read(int series) {
    return IncrementScan.read(increments, series, generation.shape(series));
  }
}
