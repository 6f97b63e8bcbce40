package io.heliograph.metricstore.state;

import static java.util.Objects.requireNonNull;

import com.google.common.math.IntMath;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.compaction.GenerationSource;
import io.heliograph.metricstore.compaction.IncrementMerge;
import io.heliograph.metricstore.compaction.MergeSource;
import io.heliograph.metricstore.compaction.SealedMerge;
import io.heliograph.metricstore.compaction.SourceWithoutDeleted;
import io.heliograph.metricstore.compaction.StoredIncrement;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.head.PointVolumes;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Rewrites a tenant's blocks, to merge them or to remove deleted points, and replaces the old
 * blocks.
 *
 * <p>Replicas must produce the same blocks, although one may compact hours later than another, and
 * know of more deletions by then. So each method takes a {@code window} of the log's time, and
 * applies only the deletions up to its end. The new block records the newest of them, and reads
 * continue to apply the later ones.
 *
 * <p>Example: a replica catches up at 15:00, and has the deletions 7 from 11:00 and 9 from 13:00.
 * It merges a day with the window from 10:00 to 12:00. The new block lacks the points of deletion
 * 7, and is marked as clean up to 7. It still has the points of deletion 9, exactly as on a replica
 * that merged at 12:00. Both remove them in a later rewrite.
 *
 * <p>Confined to the compaction thread.
 */
final class BlockMerges {

  private static final long DAY_SERIES_BYTES_MAX = 2 * PointVolumes.SERIES_BYTES_MAX;

  private final BlockCatalog catalog;
  private final Runnable pause;
  private final AtomicLong count = new AtomicLong();

  /**
   * @param pause called regularly while sealed blocks are written
   */
  BlockMerges(BlockCatalog catalog, Runnable pause) {
    this.pause = pause;
    this.catalog = catalog;
  }

  /** The number of completed merges. Thread-safe. */
  long count() {
    return count.get();
  }

  /** Merges the increments of an ended generation into sealed blocks. */
  void seal(Tenant tenant, GenerationView ended, Windows windows, long window) {
    TenantView before = tenant.view();
    List<OpenBlock> blocks =
        ended.increments().isEmpty()
            ? List.of()
            : sealSlices(tenant, ended, stored(ended.increments(), before, window), windows);
    List<OpenBlock> clean = clean(blocks, before, window);
    commitOrRelease(
        clean, () -> catalog.commit(tenant, now -> now.withSealed(ended.generation(), clean)));
    ended.increments().forEach(OpenBlock::discard);
  }

  /**
   * Seals a generation in one piece, or in slices of its series if it was filled without a limit or
   * for a larger heap.
   */
  private List<OpenBlock> sealSlices(
      Tenant tenant, GenerationView ended, List<StoredIncrement> increments, Windows windows) {
    int slices = slices(ended.generation().size().storedWeight());
    long sequence = ended.increments().getLast().entry().sequence();
    GenerationSource all = new GenerationSource(ended.generation(), increments);
    List<OpenBlock> blocks = new ArrayList<>();
    try (var _ = MergeMemory.ofMerge(ended.increments())) {
      for (int slice = 0; slice < slices; slice++) {
        int rank = slices == 1 ? 0 : slices + slice;
        merge(
                tenant,
                List.of(all.slice(slice, slices)),
                windows,
                sequence,
                ended.frames(),
                Long.MAX_VALUE)
            .forEach(block -> blocks.add(block.of(0, rank)));
      }
      return blocks;
    } catch (RuntimeException e) {
      blocks.forEach(OpenBlock::discard);
      throw e;
    }
  }

  /** A power of two, so that a rank identifies both the slice and the number of slices. */
  private int slices(int weight) {
    return catalog.isOversized(weight)
        ? IntMath.ceilingPowerOfTwo(Math.ceilDiv(weight, Math.ceilDiv(catalog.seriesOfHeap(), 2)))
        : 1;
  }

  private static List<StoredIncrement> stored(
      List<OpenBlock> increments, TenantView view, long window) {
    return increments.stream()
        .map(block -> new StoredIncrement(block.reader(), view.deletionsOf(block, window)))
        .toList();
  }

  /**
   * Merges sealed blocks of one day into one block. If that would need too much memory, it marks
   * them as {@linkplain BlockReader#isLeftUnmerged left unmerged} instead.
   */
  void mergeSealed(Tenant tenant, List<OpenBlock> old, long window) {
    boolean isRewrite = old.size() == 1;
    if (isRewrite
        || MergeMemory.exemplars(old) <= catalog.log().series().announced().exemplarsOfBlock()) {
      try (var _ = MergeMemory.ofMerge(old)) {
        mergeSealed(tenant, old, window, isRewrite ? Long.MAX_VALUE : DAY_SERIES_BYTES_MAX);
        return;
      } catch (SealedMerge.SeriesTooLargeException e) {
        // Handled below.
      }
    }
    old.forEach(block -> block.reader().leaveUnmerged());
  }

  private void mergeSealed(Tenant tenant, List<OpenBlock> old, long window, long seriesBytesMax) {
    TenantView before = tenant.view();
    List<MergeSource> sources = new ArrayList<>();
    for (OpenBlock block : old) {
      sources.add(SourceWithoutDeleted.of(block.reader(), before.deletionsOf(block, window)));
    }
    long sequence = old.getLast().entry().sequence();
    FrameRange frames =
        old.stream().map(block -> block.entry().frames()).reduce(FrameRange::and).orElseThrow();
    int rank = old.size() == 1 ? old.getFirst().entry().rank() : 0;
    boolean losesExemplars =
        old.stream()
            .anyMatch(block ->
                block.entry().generation() == BlockEntry.WITHOUT_SOME_EXEMPLARS
                    || new BlockSeries(block, Optional.empty())
                        .losesExemplarsTo(before.deletionsOf(block, window)));
    long generation = losesExemplars ? BlockEntry.WITHOUT_SOME_EXEMPLARS : 0;
    List<OpenBlock> merged =
        merge(tenant, sources, Windows.days(), sequence, frames, seriesBytesMax);
    List<OpenBlock> blocks =
        clean(merged.stream().map(block -> block.of(generation, rank)).toList(), before, window);
    commitOrRelease(blocks, () -> catalog.commit(tenant, now -> now.withReplaced(old, blocks)));
    old.forEach(OpenBlock::discard);
  }

  private List<OpenBlock> merge(
      Tenant tenant,
      List<MergeSource> sources,
      Windows windows,
      long sequence,
      FrameRange frames,
      long seriesBytesMax) {
    Map<Path, Long> files = new TreeMap<>();
    List<BlockReader> readers =
        new SealedMerge(
                sources,
                windows,
                sequence,
                () -> {
                  long file = catalog.newFile();
                  Path path = BlockCatalog.path(tenant, file);
                  files.put(path, file);
                  return path;
                })
            .run(catalog.cache(), seriesBytesMax, pause);
    count.incrementAndGet();
    List<OpenBlock> blocks = new ArrayList<>();
    for (BlockReader reader : readers) {
      long file = requireNonNull(files.get(reader.path()), "file");
      blocks.add(OpenBlock.of(tenant.name(), file, reader, frames));
    }
    return blocks;
  }

  /** Merges adjacent increments into one. */
  void mergeIncrements(Tenant tenant, GenerationView view, List<OpenBlock> old, long window) {
    TenantView before = tenant.view();
    long file = catalog.newFile();
    Path path = BlockCatalog.path(tenant, file);
    try (var _ = MergeMemory.ofMerge(old)) {
      IncrementMerge.run(view.generation(), stored(old, before, window), path);
    }
    BlockReader reader = BlockReader.open(path, catalog.cache());
    count.incrementAndGet();
    int rank = old.getFirst().entry().rank() + (old.size() > 1 ? 1 : 0);
    OpenBlock into =
        OpenBlock.of(tenant.name(), file, reader, view.frames())
            .of(view.generation().number(), rank)
            .clean(before.newestDeletion(window));
    commitOrRelease(
        List.of(into),
        () ->
            catalog.commit(
                tenant, now -> now.edit(view.generation(), known -> known.withMerged(old, into))));
    old.forEach(OpenBlock::discard);
  }

  /**
   * Marks blocks as unaffected by deletions up to a sequence number, and drops the deletions that
   * no block needs any more. Returns false if nothing changed.
   */
  boolean markClean(Tenant tenant, List<OpenBlock> checked, long sequenceOfDeletion) {
    TenantView view = tenant.view();
    if (checked.stream().allMatch(block -> block.entry().cleanSequence() >= sequenceOfDeletion)
        && view.withoutSpentDeletions().deletions().size() == view.deletions().size()) {
      return false;
    }
    Set<OpenBlock> clean = Set.copyOf(checked);
    catalog.commit(tenant, now -> now.withClean(clean, sequenceOfDeletion).withoutSpentDeletions());
    return true;
  }

  /** Marks new blocks as clean of the deletions that were applied while writing them. */
  private static List<OpenBlock> clean(List<OpenBlock> blocks, TenantView view, long window) {
    return blocks.stream().map(block -> block.clean(view.newestDeletion(window))).toList();
  }

  /** Keeps the new files after a failed commit, because the manifest may list them. */
  private static void commitOrRelease(List<OpenBlock> blocks, Runnable commit) {
    try {
      commit.run();
    } catch (RuntimeException e) {
      blocks.forEach(block -> block.reader().release());
      throw e;
    }
  }
}
