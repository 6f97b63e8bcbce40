package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockWriter;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.series.SeriesPoints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Merges an ended generation, or several sealed blocks, into one sealed block per {@linkplain
 * Windows time window}. Confined to one thread.
 *
 * <p>A generation holds points by their time of arrival, and its blocks depend on its series IDs.
 * Queries and retention select by the points' own timestamps, so the merge divides the points by
 * those, into self-contained blocks. For example, with two-hour windows, a generation with points
 * from 09:50 to 11:50 becomes two blocks, divided at 10:00.
 *
 * <p>All points together may not fit into the heap. The merge therefore works series by series, so
 * that memory holds only a few ints per series, some pages of each source, and the points of one
 * series.
 */
public final class SealedMerge {

  /** Ends a merge whose caller can do without it. */
  public static final class SeriesTooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Each open block holds buffers and a file. More windows need another pass over the sources. */
  private static final int WRITERS_MAX = 64;

  private static final int SERIES_PER_PAUSE = 1 << 14;

  private final List<MergeSource> sources;
  private final Windows windows;
  private final long sequence;
  private final Supplier<Path> paths;
  private final Map<Long, BlockWriter> writers = new TreeMap<>();

  /** The ends of the windows that earlier passes have written. */
  private final Set<Long> finished = new HashSet<>();

  private boolean needsPass = true;

  /**
   * @param sources oldest first; if two points have the same series and timestamp, the later source
   *     wins
   * @param sequence sequence number of the newest checkpoint among the sources
   * @param paths supplies a new file name for each block
   */
  public SealedMerge(
      List<MergeSource> sources, Windows windows, long sequence, Supplier<Path> paths) {
    this.sources = sources;
    this.windows = windows;
    this.sequence = sequence;
    this.paths = paths;
  }

  /**
   * Writes and publishes the blocks. Leaves no files behind on failure.
   *
   * @param cache the cache of the new blocks
   * @param seriesBytesMax the limit for the decoded points of one series
   * @param pause called regularly, for work that cannot wait for the end of a long merge
   * @throws SeriesTooLargeException if a series exceeds it
   */
  public List<BlockReader> run(PageCache cache, long seriesBytesMax, Runnable pause) {
    List<MergedParts> parts =
        PartKind.all().stream().map(kind -> new MergedParts(kind, sources)).toList();
    List<BlockReader> published = new ArrayList<>();
    try {
      while (needsPass) {
        needsPass = false;
        merge(parts, seriesBytesMax, pause);
        for (BlockWriter writer : writers.values()) {
          writer.finishSealed((kind, ordinal) -> parts.get(kind.index()).part(ordinal));
          published.add(BlockReader.open(writer.target(), cache));
        }
        finished.addAll(writers.keySet());
        writers.clear();
      }
      return published;
    } catch (RuntimeException e) {
      for (BlockReader block : published) {
        block.deleteWhenClosed();
        block.release();
      }
      throw e;
    } finally {
      writers.values().forEach(BlockWriter::close);
    }
  }

  private void merge(List<MergedParts> parts, long seriesBytesMax, Runnable pause) {
    PriorityQueue<MergeInput> inputs = new PriorityQueue<>();
    for (int i = 0; i < sources.size(); i++) {
      MergeInput input = new MergeInput(i, sources.get(i), parts);
      if (!input.isAtEnd()) {
        inputs.add(input);
      }
    }
    for (int merged = 1; !inputs.isEmpty(); merged++) {
      mergeNext(inputs, seriesBytesMax);
      if (merged % SERIES_PER_PAUSE == 0) {
        pause.run();
      }
    }
  }

  private void mergeNext(PriorityQueue<MergeInput> inputs, long seriesBytesMax) {
    long bytes = 0;
    int[] key = inputs.element().key();
    List<SeriesPoints> found = new ArrayList<>();
    while (!inputs.isEmpty() && Arrays.equals(inputs.element().key(), key)) {
      MergeInput input = inputs.remove();
      found.add(input.read());
      bytes += found.getLast().sizeBytes();
      if (bytes > seriesBytesMax) {
        throw new SeriesTooLargeException();
      }
      if (!input.isAtEnd()) {
        inputs.add(input);
      }
    }
    write(key, SeriesPoints.join(found.getFirst().shape(), found));
  }

  private void write(int[] key, SeriesPoints points) {
    for (int from = 0; from < points.size(); ) {
      long end = windows.endOf(points.timeUnixNanos(from));
      int to = points.indexOf(end);
      BlockWriter writer = finished.contains(end) ? null : writer(end);
      if (writer != null) {
        writer.add(0, key, points.slice(from, to));
      }
      from = to;
    }
  }

  /** The writer of a window; null if the window must wait for the next pass. */
  private @Nullable BlockWriter writer(long windowEnd) {
    if (writers.size() == WRITERS_MAX && !writers.containsKey(windowEnd)) {
      needsPass = true;
      return null;
    }
    return writers.computeIfAbsent(
        windowEnd, _ -> BlockWriter.create(paths.get(), BlockKind.SEALED, sequence));
  }
}
