package io.heliograph.tracestore.rollup;

import com.google.common.collect.Sets;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupUpdater;
import io.heliograph.tracestore.rollup.RollupUpdate.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Validates, updates and publishes the rollups of one tenant. {@link #view} is thread-safe; the
 * other methods are confined to one thread at a time.
 */
final class TenantRollups {

  /** Everything that an update depends on. */
  private record Input(Map<Path, PartitionState> partitions, long endOffset) {}

  private final String tenant;
  private final ServiceFiles files;

  /** The state of each partition when it last needed no more work, by directory. */
  private final Map<Path, PartitionState> current = new HashMap<>();

  /** The input of the last update, if that left nothing to do. */
  private Optional<Input> finished = Optional.empty();

  private volatile RollupView view;

  TenantRollups(String tenant, ServiceFiles files, RollupView view) {
    this.tenant = tenant;
    this.files = files;
    this.view = view;
  }

  RollupView view() {
    return view;
  }

  /** Makes the next update validate a partition's rollup again. */
  void invalidate(Path partition) {
    if (current.remove(partition) != null) {
      finished = Optional.empty();
    }
  }

  /** See {@link ServiceRollups#update}. */
  boolean update(CommittedPages pages) throws IOException {
    Map<Path, PartitionState> states = new HashMap<>();
    pages.partitions().forEach(each -> states.put(each.directory(), each.state()));
    Optional<Input> input = Optional.of(new Input(states, pages.endOffset()));
    if (input.equals(finished)) {
      return false;
    }
    finished = Optional.empty();
    current.keySet().retainAll(states.keySet());
    List<PartitionReader> behind = new ArrayList<>();
    RollupView valid = validate(pages.partitions(), behind);
    List<PartitionReader> evicted = behind.stream().filter(PartitionReader::isEvicted).toList();
    behind.removeAll(evicted);
    boolean hasMore = advance(valid, pages, behind, RollupUpdater.UPDATE_ROWS);
    if (!hasMore && !evicted.isEmpty()) {
      // Separately, so that an unavailable object store does not hold up the local partitions.
      // An evicted partition can only have a whole rollup.
      var _ = advance(view, pages, evicted.subList(0, 1), Long.MAX_VALUE);
      hasMore = evicted.size() > 1;
    }
    finished = hasMore ? Optional.empty() : input;
    return hasMore;
  }

  /**
   * Returns the view without stale rollups. One whose calls alone are stale keeps its file, which
   * serves the queries for spans until it is replaced.
   *
   * @param behind receives the partitions that need work
   */
  private RollupView validate(List<PartitionReader> partitions, List<PartitionReader> behind)
      throws IOException {
    RollupManifest manifest = view.manifest().validate(partitions);
    Map<Path, Rollup<ServiceHeader>> growing = new HashMap<>(view.growing());
    growing.keySet().retainAll(manifest.partitions().keySet());
    for (PartitionReader partition : partitions) {
      Path directory = partition.directory();
      if (partition.state().equals(current.get(directory))
          && manifest.hasCalls(directory) == view.manifest().hasCalls(directory)) {
        continue;
      }
      current.remove(directory);
      Optional<Rollup<ServiceHeader>>
          rollup = // A thinned partition has a frozen rollup. One of its remaining spans would have
              // low counts.
              partition.isThinned()
                  ? Optional.empty()
                  : view.read(directory, RedTable.SPANS, Optional::of);
      OptionalLong end =
          rollup
              .map(found -> found.coverage().endIn(PartitionPages.committed(partition)))
              .orElse(OptionalLong.empty());
      boolean hasCalls = end.isPresent() && manifest.isCurrent(directory, rollup.orElseThrow());
      if (!hasCalls) {
        manifest = manifest.without(directory);
        growing.remove(directory);
      }
      if (end.isEmpty() || (!hasCalls && !partition.state().isClosed())) {
        files.rollups().delete(directory);
      }
      boolean isNeverBuilt = partition.isThinned() || (partition.isEvicted() && end.isEmpty());
      if (hasCalls ? end.getAsLong() == Coverage.WHOLE : isNeverBuilt) {
        current.put(directory, partition.state());
      } else {
        behind.add(partition);
      }
    }
    return view.with(growing, manifest);
  }

  /** Extends and joins rollups, publishes them, and returns whether pages are left. */
  private boolean advance(
      RollupView valid, CommittedPages pages, List<PartitionReader> behind, long spansMax)
      throws IOException {
    RollupUpdate update = new RollupUpdate(valid, pages);
    Map<PartitionReader, Progress> progress = new HashMap<>();
    for (PartitionReader partition : behind) {
      progress.put(partition, update.extend(partition, spansMax));
    }
    update.join();
    // Files are written before the manifest. After a failure they do not match it, and are rebuilt.
    Map<Path, Rollup<ServiceHeader>> growing = new HashMap<>(valid.growing());
    for (PartitionReader partition : Sets.union(update.changed(), progress.keySet())) {
      current.remove(partition.directory());
      Progress reached = progress.get(partition);
      if (reached != Progress.PAUSED || update.changed().contains(partition)) {
        store(partition, update, reached, growing);
      }
    }
    RollupManifest manifest = update.manifest();
    files.writeManifest(tenant, manifest);
    if (growing.values().stream().mapToLong(Rollup::sizeBytes).sum() > Rollup.GROWING_BYTES) {
      growing.replaceAll((_, rollup) -> rollup.pruneOlder(ServiceSums.SUMMARIES));
    }
    view = valid.with(growing, manifest);
    progress.forEach((partition, reached) -> {
      if (reached.isFinal()) {
        current.put(partition.directory(), partition.state());
      }
    });
    removeSummaries();
    return progress.containsValue(Progress.PAUSED);
  }

  /** Frees the summaries of the pages that a rollup covers, or never will. */
  private void removeSummaries() {
    view.growing()
        .forEach((directory, rollup) ->
            view.newPages().removeBelow(directory, rollup.coverage().endOffset()));
    current.forEach((directory, state) ->
        view.newPages()
            .removeBelow(directory, state.isClosed() ? Long.MAX_VALUE : state.pageFileLength()));
  }

  /**
   * Puts a rollup in its file if it cannot grow, and otherwise in memory.
   *
   * @param progress null if the update only corrected its calls
   */
  private void store(
      PartitionReader partition,
      RollupUpdate update,
      @Nullable Progress progress,
      Map<Path, Rollup<ServiceHeader>> growing)
      throws IOException {
    Path directory = partition.directory();
    Rollup<ServiceHeader> rollup = update.result(partition).orElse(null);
    growing.remove(directory);
    if (rollup == null) {
      files.rollups().delete(directory);
    } else if (partition.state().isClosed() && (progress == null || progress.isFinal())) {
      boolean isWhole = progress == Progress.WHOLE || rollup.coverage().revision() != 0;
      files
          .rollups()
          .write(
              directory,
              isWhole
                  ? rollup.finish(partition.state(), ServiceSums.SUMMARIES)
                  : rollup.pruneOlder(ServiceSums.SUMMARIES));
    } else {
      growing.put(directory, rollup);
      if (update.changed().contains(partition)) {
        files.rollups().delete(directory);
      }
    }
  }

  /** Writes the rollups that are in memory. */
  void save() throws IOException {
    for (Map.Entry<Path, Rollup<ServiceHeader>> open : view.growing().entrySet()) {
      files.rollups().write(open.getKey(), open.getValue().pruneOlder(ServiceSums.SUMMARIES));
    }
  }
}
