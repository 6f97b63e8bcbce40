package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockWriter;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.KnownSeries;
import io.heliograph.metricstore.series.SeriesPoints;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** Merges adjacent increments of a generation into one. Confined to one thread. */
public final class IncrementMerge {

  /** The read lock blocks ingestion, so it is held only for this many series. */
  private static final int BATCH_SERIES = 1 << 16;

  private IncrementMerge() {}

  /**
   * Writes and publishes the increment.
   *
   * @param increments oldest first, without a gap
   */
  public static void run(Generation generation, List<StoredIncrement> increments, Path target) {
    List<IncrementScan> scans =
        increments.stream().map(increment -> new IncrementScan(generation, increment)).toList();
    long sequence = increments.getLast().block().summary().sequence();
    try (BlockWriter writer = BlockWriter.create(target, BlockKind.INCREMENT, sequence)) {
      KnownSeries known = generation.knownSeries();
      for (int series : seriesOf(generation, scans)) {
        SeriesPoints points = IncrementScan.read(scans, series, known.shape(series));
        if (points.size() > 0) {
          writer.add(series, known.ordinals(series), points);
        }
      }
      increments.forEach(increment -> increment.block().forEachDefinitions(writer::define));
      writer.finishIncrement();
    }
  }

  private static int[] seriesOf(Generation generation, List<IncrementScan> scans) {
    BitSet series = new BitSet();
    scans.forEach(scan -> scan.addNumbers(series));
    return generation.inOrder(defined(generation, series));
  }

  /** Omits the series whose definition was in a corrupt increment. */
  private static int[] defined(Generation generation, BitSet series) {
    int[] all = series.stream().toArray();
    int count = 0;
    for (int from = 0; from < all.length; from += BATCH_SERIES) {
      IntStream batch = Arrays.stream(all, from, Math.min(all.length, from + BATCH_SERIES));
      int[] defined = generation.whileLocked(batch.filter(generation::isDefined)::toArray);
      System.arraycopy(defined, 0, all, count, defined.length);
      count += defined.length;
    }
    return Arrays.copyOf(all, count);
  }
}
