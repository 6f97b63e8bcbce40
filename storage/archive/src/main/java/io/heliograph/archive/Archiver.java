package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Hold;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Performs all of a server's archive writes except log shipping, in rounds. A round may be
 * interrupted at any point, even by a crash, because each round starts from the current state of
 * the stores and the archive. Confined to one thread, except for {@link #progress}.
 */
final class Archiver {

  private final ArchiveContext context;
  private final TaskErrors errors;
  private final UnitCatalog catalog;
  private final UnitUploads uploads;
  private final UnitEvictions evictions;
  private final SnapshotUploads snapshots;
  private final GarbageCollector garbageCollector;

  /** When the archive was last reconciled with the stores; empty before the first time. */
  private OptionalLong maintenanceNanos = OptionalLong.empty();

  private Optional<String> holdKey = Optional.empty();
  private Set<String> held = Set.of();
  private long objects;
  private long sizeBytes;
  private volatile ArchiveProgress progress = ArchiveProgress.UNKNOWN;

  /**
   * @param logWholeFromOffset the offset from which the shipped log has no gap; 0 if no log is
   *     shipped
   */
  Archiver(ArchiveContext context, TaskErrors errors, LongSupplier logWholeFromOffset) {
    this.context = context;
    this.errors = errors;
    this.catalog = new UnitCatalog(context.store());
    this.uploads = new UnitUploads(context, catalog);
    this.evictions = new UnitEvictions(context, catalog);
    this.snapshots = new SnapshotUploads(context, catalog, logWholeFromOffset);
    this.garbageCollector = new GarbageCollector(context);
  }

  /**
   * Runs the steps that are due. A failure appears in the status, and blocks only dependent steps.
   */
  void round() throws InterruptedException {
    boolean isMaintenanceDue =
        maintenanceNanos.isEmpty()
            || context.hasPassed(
                context.config().maintenanceInterval(), maintenanceNanos.getAsLong());
    if (!isMaintenanceDue
        || errors.attempt("listing", Remedy.CHECK_OBJECT_STORE, this::maintenance)) {
      report();
      if (context.server().isCurrent() && context.server().mayUpload()) {
        errors.attempt("uploading", Remedy.CHECK_OBJECT_STORE, this::upload);
      }
      errors.attempt("evicting", Remedy.CHECK_OBJECT_STORE, this::evict);
    }
    errors.attempt("local files", Remedy.CHECK_DISK, context::deleteScratch);
    report();
  }

  private void evict() throws IOException, InterruptedException {
    // A full volume cannot wait for the next maintenance to hold the latest uploads.
    if (context.server().excessBytes() > 0) {
      Set<String> keys = catalog.keys(LocalUnit.all(context));
      if (!held.containsAll(keys)) {
        hold(keys);
      }
    }
    evictions.evict(held);
  }

  private void upload() throws IOException, InterruptedException {
    // Upload units first, because a snapshot includes the bytes of all units not yet uploaded.
    if (uploads.upload() && !snapshots.isPaused()) {
      errors.attempt("snapshot", Remedy.REPAIR_SNAPSHOT, snapshots::uploadIfDue);
    }
  }

  private void maintenance() throws IOException, InterruptedException {
    ObjectStore store = context.store();
    Timelines.confirm(store, context.timeline());
    List<StoredObject> listed = ArchiveKeys.listOwn(store);
    objects = listed.size();
    sizeBytes = listed.stream().mapToLong(StoredObject::sizeBytes).sum();
    Set<String> keys = listed.stream().map(StoredObject::key).collect(Collectors.toSet());
    List<LocalUnit> units = LocalUnit.all(context);
    catalog.compare(units, keys);
    List<String> lost = evictions.repairStubs(units, keys);
    errors.attempt("evicted data", Remedy.RECOVER_OBJECTS, () -> requireNone(lost));
    hold(catalog.keys(LocalUnit.all(context)));
    snapshots.refreshNewest();
    maintenanceNanos = OptionalLong.of(context.nowNanos());
    errors.attempt(
        "cleaning", Remedy.REPAIR_GARBAGE_COLLECTION, () -> garbageCollector.clean(listed, held));
  }

  private static void requireNone(List<String> lost) throws IOException {
    if (!lost.isEmpty()) {
      throw new IOException(
          "objects missing from the object store: %d, such as %s"
              .formatted(lost.size(), lost.getFirst()));
    }
  }

  private void hold(Set<String> keys) throws IOException {
    String key =
        ArchiveKeys.hold(
            context.timeline().number(),
            context.writer(),
            context.clock().instant().getEpochSecond());
    context.store().put(key, Content.of(Hold.encode(keys)));
    Optional<String> before = holdKey.filter(other -> !other.equals(key));
    holdKey = Optional.of(key);
    held = keys;
    if (before.isPresent()) {
      context.store().delete(before.get());
    }
  }

  /** Updates the progress, without a request. */
  void report() {
    Map<String, Map<String, ArchiveProgress.Units>> units = new TreeMap<>();
    for (LocalUnit local : LocalUnit.all(context)) {
      units
          .computeIfAbsent(local.unit().tenant(), _ -> new TreeMap<>())
          .merge(
              local.store().name(),
              ArchiveProgress.Units.of(
                  local.unit(), catalog.object(local).isPresent(), uploads.isHeldBack(local)),
              ArchiveProgress.Units::plus);
    }
    progress = new ArchiveProgress(units, snapshots.newest(), objects, sizeBytes, Map.of());
  }

  /** The progress as of the last round, with the current errors. Thread-safe. */
  ArchiveProgress progress() {
    ArchiveProgress last = progress;
    return new ArchiveProgress(
        last.units(), last.newestSnapshot(), last.objects(), last.sizeBytes(), errors.now());
  }
}
