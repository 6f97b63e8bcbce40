package io.heliograph.tracestore.rollup;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.join.CallJoin;
import io.heliograph.tracestore.join.CountedCalls;
import io.heliograph.tracestore.join.CountedCalls.Basis;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.red.RedKey;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Computes the next generation of a tenant's rollups in memory. It adds pages, whose calls are
 * found within each page, and then corrects the calls of all rollups by a join. Used once, by one
 * thread.
 */
final class RollupUpdate implements CountedCalls {

  /** Spans and changes are aggregated in batches of this size, which bounds a builder's memory. */
  private static final int BATCH_SIZE = 1 << 18;

  /** The reason why {@link #extend} returned. */
  enum Progress {
    /** The rollup covers all pages. */
    WHOLE,
    /** The next page is corrupt, or would exceed the rollup's limits. */
    FULL,
    /** The next page must wait until the spans that arrived before its own are committed. */
    WAITING,
    /** The update has added as many spans as it may. */
    PAUSED;

    /** Whether the rollup needs no more work until the partition changes. */
    boolean isFinal() {
      return this == WHOLE || this == FULL;
    }
  }

  private final ServiceView view;
  private final CommittedPages pages;
  private final long endOffset;

  /** The rollups that were needed so far; empty for a partition whose calls are stale. */
  private final Map<PartitionReader, Optional<Rollup<ServiceHeader>>> rollups = new HashMap<>();

  private final Set<PartitionReader> changed = new HashSet<>();
  private final Set<ScannedPage> added = new HashSet<>();
  private final Map<Path, Set<Path>> dependencies = new HashMap<>();
  private final Map<PartitionReader, RollupBuilder> corrections = new HashMap<>();
  private int changeCount;
  private long spanCount;

  /**
   * @param view validated against the pages
   */
  RollupUpdate(ServiceView view, CommittedPages pages) {
    this.view = view;
    this.pages = pages;
    this.endOffset = Math.max(view.manifest().joinedOffset(), pages.endOffset());
  }

  private Optional<Rollup<ServiceHeader>> rollup(PartitionReader partition) {
    return rollups.computeIfAbsent(
        partition, _ -> view.read(partition.directory(), found -> Optional.of(found.load())));
  }

  /**
   * Adds the next pages of a partition. A rollup whose calls are stale is rebuilt.
   *
   * @param spansMax no batch begins once the update has added this many spans
   */
  Progress extend(PartitionReader partition, long spansMax) {
    if (spanCount >= spansMax) {
      return Progress.PAUSED;
    }
    try {
      Coverage covered = rollup(partition).orElse(ServiceFormat.EMPTY).coverage();
      List<PageAddress> uncovered =
          partition.pages().stream()
              .filter(page -> !covered.covers(page.offset()))
              .sorted(Comparator.comparingLong(PageAddress::offset))
              .toList();
      List<PageAddress> ready =
          uncovered.stream().takeWhile(page -> page.summary().maxLogOffset() < endOffset).toList();
      for (int next = 0; next < ready.size(); ) {
        // A part of an evicted partition's rollup would replace a file that serves the spans.
        if (spanCount >= spansMax && !partition.isEvicted()) {
          return Progress.PAUSED;
        }
        List<PageAddress> batch = batch(ready.subList(next, ready.size()));
        if (!add(partition, batch)) {
          return Progress.FULL;
        }
        next += batch.size();
      }
      return ready.size() == uncovered.size() ? Progress.WHOLE : Progress.WAITING;
    } catch (CorruptFileException e) {
      pages.skip(e);
      return Progress.FULL;
    }
  }

  private static List<PageAddress> batch(List<PageAddress> left) {
    int count = 0;
    for (int spans = 0; count < left.size() && spans < BATCH_SIZE; count++) {
      spans += left.get(count).summary().rowCount();
    }
    return left.subList(0, count);
  }

  /** Returns false, and changes nothing, if the rollup is full. */
  private boolean add(PartitionReader partition, List<PageAddress> addresses) {
    List<CommittedPages.Page> batch =
        addresses.stream().map(address -> new CommittedPages.Page(partition, address)).toList();
    RollupBuilder builder = new RollupBuilder(rollup(partition).orElse(ServiceFormat.EMPTY));
    batch.forEach(page -> builder.add(page.address(), pages.open(page)));
    Optional<Rollup<ServiceHeader>> extended = builder.build();
    if (extended.isPresent()) {
      rollups.put(partition, extended.map(rollup -> rollup.pruneToFit(ServiceSums.SUMMARIES)));
      changed.add(partition);
      added.addAll(batch);
      spanCount += batch.stream().mapToLong(page -> page.summary().rowCount()).sum();
    }
    return extended.isPresent();
  }

  /** Corrects the calls of the added pages, and the older calls that new spans change. */
  void join() {
    RollupManifest manifest = view.manifest();
    boolean hasOlderCalls =
        endOffset > manifest.joinedOffset()
            && manifest.partitions().keySet().stream().anyMatch(manifest::hasCalls);
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(Long.MAX_VALUE), System::nanoTime)) {
      CallJoin.Offsets offsets = new CallJoin.Offsets(manifest.joinedOffset(), endOffset);
      CallJoin join = new CallJoin(pages, view.hashes(), budget, this, offsets);
      join.run(added, hasOlderCalls ? join.newPages(TimeRange.ALL) : List.of());
    }
    applyCorrections();
  }

  private static PartitionReader partition(ScannedPage page) {
    return ((CommittedPages.Page) page).partition();
  }

  @Override
  public LongFunction<Basis> bases(ScannedPage page) {
    Basis basis = added.contains(page) ? Basis.PAGE : isJoined(page) ? Basis.JOINED : Basis.NONE;
    return _ -> basis;
  }

  @Override
  public boolean isJoined(ScannedPage page) {
    long offset = ((CommittedPages.Page) page).address().offset();
    return !added.contains(page)
        && rollup(partition(page)).filter(rollup -> rollup.coverage().covers(offset)).isPresent();
  }

  @Override
  public void change(ScannedPage page, RedKey.Calls key, PageCall call, boolean isRetracted) {
    rollup(partition(page))
        .ifPresent(rollup ->
            corrections
                .computeIfAbsent(partition(page), _ -> new RollupBuilder(rollup))
                .change(key, call, isRetracted));
    if (++changeCount % BATCH_SIZE == 0) {
      applyCorrections();
    }
  }

  /** A rollup that the corrections make too large is dropped. */
  private void applyCorrections() {
    corrections.forEach((partition, builder) -> rollups.put(partition, builder.build()));
    changed.addAll(corrections.keySet());
    corrections.clear();
  }

  @Override
  public void dependsOn(ScannedPage page, ScannedPage other) {
    dependencies
        .computeIfAbsent(partition(page).directory(), _ -> new HashSet<>())
        .add(partition(other).directory());
  }

  /** The partitions whose rollups have changed. */
  Set<PartitionReader> changed() {
    return changed;
  }

  /** A partition's rollup after the update; empty if it has none whose calls are current. */
  Optional<Rollup<ServiceHeader>> result(PartitionReader partition) {
    long generation = view.manifest().generation() + 1;
    return rollup(partition)
        .map(rollup ->
            changed.contains(partition)
                ? rollup.withHeader(rollup.header().with(generation, rollup.header().keys()))
                : rollup);
  }

  /** The manifest that describes the rollups after the update. */
  RollupManifest manifest() {
    RollupManifest known = view.manifest();
    Set<Path> directories = new HashSet<>();
    for (Map.Entry<PartitionReader, Optional<Rollup<ServiceHeader>>> needed : rollups.entrySet()) {
      if (needed.getValue().isEmpty()) {
        // Its file may only have been unreadable, and then has missed this update.
        known = known.without(needed.getKey().directory());
      } else if (changed.contains(needed.getKey())) {
        directories.add(needed.getKey().directory());
      }
    }
    return known.next(endOffset, pages.partitions(), directories, dependencies);
  }
}
