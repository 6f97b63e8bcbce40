package io.heliograph.tracestore.rollup;

import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.AtomicLongMap;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.process.Workers;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.join.CallJoin;
import io.heliograph.tracestore.join.CorrectedFragments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Computes the next generation of a tenant's rollups in memory. It adds pages, whose calls are
 * found within each page, and then corrects the calls of all rollups by a join. Used once. Only
 * {@link #extend} may be called concurrently, for different lanes.
 */
final class RollupUpdate {

  /** Spans and changes are aggregated in batches of this size, which bounds a builder's memory. */
  static final int BATCH_SIZE = 1 << 18;

  /** The reason why {@link #extend} returned. */
  enum Progress {
    /** The rollup covers all pages. */
    WHOLE,
    /** The next page is corrupt, or would exceed the rollup's limits. */
    FULL,
    /** The next page must wait until the spans that arrived before its own are committed. */
    WAITING,
    /** The update has added as many spans of the lane as it may. */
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
  private final Map<PartitionReader, Optional<Rollup<ServiceHeader>>> rollups =
      new ConcurrentHashMap<>();

  private final Set<PartitionReader> changed = ConcurrentHashMap.newKeySet();
  private final Map<PartitionReader, Set<ScannedPage>> added = new ConcurrentHashMap<>();
  private final Map<Path, Set<Path>> dependencies = new ConcurrentHashMap<>();

  /** The number of added spans. */
  private final AtomicLongMap<Lane> spanCounts = AtomicLongMap.create();

  /**
   * @param view validated against the pages
   */
  RollupUpdate(ServiceView view, CommittedPages pages) {
    this.view = view;
    this.pages = pages;
    this.endOffset = Math.max(view.manifest().joinedOffset(), pages.endOffset());
  }

  private Lane lane(PartitionReader partition) {
    return view.files().laneOf(partition.directory());
  }

  Optional<Rollup<ServiceHeader>> rollup(PartitionReader partition) {
    return rollups.computeIfAbsent(
        partition, _ -> view.read(partition.directory(), found -> Optional.of(found.load())));
  }

  /**
   * Adds the next pages of a partition. A rollup whose calls are stale is rebuilt.
   *
   * @param spansMax no batch begins once the update has added this many spans in the partition's
   *     lane
   */
  Progress extend(PartitionReader partition, long spansMax) {
    Lane lane = lane(partition);
    if (spanCounts.get(lane) >= spansMax) {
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
        if (spanCounts.get(lane) >= spansMax && !partition.isEvicted()) {
          return Progress.PAUSED;
        }
        int count = addBatch(partition, ready.subList(next, ready.size()));
        if (count == 0) {
          return Progress.FULL;
        }
        next += count;
      }
      return ready.size() == uncovered.size() ? Progress.WHOLE : Progress.WAITING;
    } catch (CorruptFileException e) {
      pages.skip(e);
      return Progress.FULL;
    }
  }

  /** Adds the first few pages. Returns their number, or 0 if the rollup is full. */
  private int addBatch(PartitionReader partition, List<PageAddress> left) {
    RollupBuilder builder = new RollupBuilder(rollup(partition).orElse(ServiceFormat.EMPTY));
    List<CommittedPages.Page> batch = new ArrayList<>();
    long spans = 0;
    do {
      CommittedPages.Page page = new CommittedPages.Page(partition, left.get(batch.size()));
      builder.add(page.address(), pages.open(page));
      batch.add(page);
      spans += page.summary().rowCount();
    } while (batch.size() < left.size() && spans < BATCH_SIZE && !builder.isFull());
    Optional<Rollup<ServiceHeader>> extended = builder.build();
    if (extended.isPresent()) {
      replace(partition, extended.map(rollup -> rollup.pruneToFit(ServiceSums.SUMMARIES)));
      added.computeIfAbsent(partition, _ -> new LinkedHashSet<>()).addAll(batch);
      spanCounts.addAndGet(lane(partition), spans);
    }
    return extended.isPresent() ? batch.size() : 0;
  }

  /**
   * Corrects the calls of the added pages, and the older calls that new spans change.
   *
   * <p>The lanes of one count share no trace, so they are joined concurrently. The work and its
   * order within each rollup do not depend on the number of threads.
   */
  void join(Workers workers) {
    Map<Lane, List<PartitionReader>> lanes = new TreeMap<>();
    pages
        .partitions()
        .forEach(each -> lanes.computeIfAbsent(lane(each), _ -> new ArrayList<>()).add(each));
    CorrectedFragments corrected = new CorrectedFragments();
    for (int count : lanes.keySet().stream().map(Lane::count).distinct().toList()) {
      List<Lane> disjoint = lanes.keySet().stream().filter(lane -> lane.count() == count).toList();
      workers
          .map(disjoint, lane -> join(lane, lanes, corrected))
          .forEach(LaneCorrections::applyToOtherLanes);
    }
  }

  private LaneCorrections join(
      Lane lane, Map<Lane, List<PartitionReader>> lanes, CorrectedFragments corrected) {
    List<PartitionReader> own = requireNonNull(lanes.get(lane));
    List<PartitionReader> related =
        lanes.entrySet().stream()
            .filter(other -> other.getKey().equals(lane) || other.getKey().count() != lane.count())
            .flatMap(other -> other.getValue().stream())
            .toList();
    RollupManifest manifest = view.manifest();
    boolean hasOlderCalls =
        endOffset > manifest.joinedOffset()
            && manifest.partitions().keySet().stream().anyMatch(manifest::hasCalls);
    LaneCorrections corrections = new LaneCorrections(this, Set.copyOf(own));
    try (SearchBudget budget =
        SearchBudget.unlimited(ProcessBudget.MEMORY.chargingPart(), System::nanoTime)) {
      CallJoin.Offsets offsets = new CallJoin.Offsets(manifest.joinedOffset(), endOffset);
      List<ScannedPage> newPages =
          hasOlderCalls ? CallJoin.newPages(pages.of(own), offsets, TimeRange.ALL) : List.of();
      new CallJoin(pages.of(related), view.hashes(), budget, corrections, offsets, corrected)
          .run(addedTo(own), newPages);
    }
    corrections.apply();
    return corrections;
  }

  /** The added pages of some partitions, in a repeatable order. */
  private Set<ScannedPage> addedTo(List<PartitionReader> partitions) {
    Set<ScannedPage> found = new LinkedHashSet<>();
    partitions.forEach(each -> found.addAll(added.getOrDefault(each, Set.of())));
    return found;
  }

  boolean hasAdded(ScannedPage page) {
    return added.getOrDefault(((CommittedPages.Page) page).partition(), Set.of()).contains(page);
  }

  /**
   * @param rollup empty to drop it
   */
  void replace(PartitionReader partition, Optional<Rollup<ServiceHeader>> rollup) {
    rollups.put(partition, rollup);
    changed.add(partition);
  }

  void addDependency(Path partition, Path other) {
    dependencies.computeIfAbsent(partition, _ -> ConcurrentHashMap.newKeySet()).add(other);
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
