package io.heliograph.storage.rollup;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The updaters that run one after the other on a thread. Confined to one thread at a time. */
final class UpdaterGroup {

  private final List<RollupUpdater> before;
  private final List<RollupUpdater> after;
  private final RowTimes times;
  private final InstantSource clock;
  private KindUpdater kindUpdater;

  /** The partitions of the last update; empty if the files have to be compared with them again. */
  private Optional<Set<Path>> lastPartitions = Optional.empty();

  /**
   * @param before run before the kinds
   * @param after run after them
   */
  UpdaterGroup(
      List<RollupUpdater> before, List<RollupUpdater> after, RowTimes times, InstantSource clock) {
    this.clock = clock;
    this.before = List.copyOf(before);
    this.after = List.copyOf(after);
    this.times = times;
    this.kindUpdater = new KindUpdater(List.of(), times, clock);
  }

  /** See {@link Rollups#update}. */
  boolean update(List<KindRollups<?>> kinds, List<TenantPages> tenants) throws IOException {
    if (!kinds.equals(kindUpdater.kinds())) {
      kindUpdater = new KindUpdater(kinds, times, clock);
      lastPartitions = Optional.empty();
    }
    deleteAllBut(tenants);
    return updateTenants(tenants);
  }

  private List<RollupUpdater> updaters() {
    return Stream.of(before, List.<RollupUpdater>of(kindUpdater), after)
        .flatMap(List::stream)
        .toList();
  }

  private void deleteAllBut(List<TenantPages> tenants) throws IOException {
    Set<Path> partitions =
        tenants.stream()
            .flatMap(tenant -> tenant.partitions().stream())
            .map(PartitionPages::directory)
            .collect(Collectors.toSet());
    if (!lastPartitions.map(partitions::containsAll).orElse(false)) {
      Set<String> names = tenants.stream().map(TenantPages::tenant).collect(Collectors.toSet());
      for (RollupUpdater updater : updaters()) {
        updater.retain(names, partitions);
      }
    }
    lastPartitions = Optional.of(partitions);
  }

  /** Runs all updaters for all tenants, even if one fails. */
  private boolean updateTenants(List<TenantPages> tenants) throws IOException {
    boolean hasMore = false;
    Exception failure = null;
    for (TenantPages tenant : tenants) {
      for (RollupUpdater updater : updaters()) {
        try {
          hasMore |= updater.update(tenant);
        } catch (IOException | RuntimeException e) {
          failure = e;
        }
      }
    }
    if (failure != null && !hasMore) {
      Throwables.throwIfInstanceOf(failure, IOException.class);
      Throwables.throwIfUnchecked(failure);
    }
    return hasMore;
  }

  void save() throws IOException {
    for (RollupUpdater updater : updaters()) {
      updater.save();
    }
  }
}
