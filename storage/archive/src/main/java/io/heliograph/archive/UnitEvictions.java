package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.archive.layout.UnitObject;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.remote.RemoteObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes units from the local disk once they are archived, and old enough or in excess of the
 * volume.
 *
 * <p>After an eviction, the object may be the only copy of the unit. So it must be safe from
 * garbage collection, and intact: its key must be in the hold that this server has published, and
 * all its bytes are read and verified first.
 *
 * <p>Example, with a local retention of 3 days: a partition that ends on Monday at 12:00 is due on
 * Thursday at 12:00. If its object passes the check, the store replaces the partition by a stub
 * with the object's summary. If the object is missing or corrupt, the partition stays on the disk
 * and is uploaded again.
 *
 * <p>Confined to the archive's thread.
 */
final class UnitEvictions {

  private static final Logger LOG = LoggerFactory.getLogger(UnitEvictions.class);

  private final ArchiveContext context;
  private final UnitCatalog catalog;

  /**
   * Keys of objects that are already verified, so that a retry for a busy store need not read them.
   */
  private final Set<String> verified = new HashSet<>();

  UnitEvictions(ArchiveContext context, UnitCatalog catalog) {
    this.context = context;
    this.catalog = catalog;
  }

  /**
   * Evicts the units that are due, oldest first, for a limited time.
   *
   * @param held the keys in this server's hold, which garbage collection keeps
   */
  void evict(Set<String> held) throws IOException, InterruptedException {
    long startNanos = context.nowNanos();
    List<LocalUnit> due = due(held);
    verified.retainAll(catalog.keys(due));
    for (LocalUnit local : due) {
      evict(local, catalog.object(local).orElseThrow());
      if (context.hasPassed(context.config().timeout(), startNanos)) {
        return;
      }
    }
  }

  /** Units that the store will still rewrite go last, because it must then download them. */
  private List<LocalUnit> due(Set<String> held) {
    List<LocalUnit> archived =
        LocalUnit.all(context).stream()
            .filter(local -> !local.isEvicted())
            .filter(
                local -> catalog.object(local).filter(it -> held.contains(it.key())).isPresent())
            .sorted(
                Comparator.comparing((LocalUnit local) -> !local.unit().isFinal())
                    .thenComparingLong(local -> local.unit().lastUnixNanos()))
            .toList();
    long excessBytes = context.server().excessBytes();
    List<LocalUnit> due = new ArrayList<>();
    for (LocalUnit local : archived) {
      if (excessBytes > 0 || isOld(local)) {
        due.add(local);
        excessBytes -= local.unit().sizeBytes();
      }
    }
    return due;
  }

  private boolean isOld(LocalUnit local) {
    long ageNanos = UnixNanos.of(context.trustedTime()) - local.unit().lastUnixNanos();
    return local.unit().isFinal()
        && Duration.ofNanos(ageNanos).compareTo(local.store().localRetention()) >= 0;
  }

  /** Verifies the whole object first, because the local copy may be the last intact one. */
  private void evict(LocalUnit local, RemoteObject object)
      throws IOException, InterruptedException {
    Path summary;
    try {
      if (!verified.contains(object.key())) {
        UnitObject.verifyData(context.store(), object);
        verified.add(object.key());
      }
      summary = summary(object);
    } catch (NoSuchFileException | EOFException | CorruptFileException e) {
      LOG.atWarn()
          .addKeyValue("key", object.key())
          .addKeyValue("why", e.toString())
          .log("object is missing or corrupt; it will be uploaded again");
      catalog.withdraw(local, object);
      return;
    }
    var _ = local.store().units().evict(local.unit(), object, summary);
  }

  private Path summary(RemoteObject object) throws IOException {
    Path file = context.scratch().resolve("summary");
    try (OutputStream out = Files.newOutputStream(file)) {
      UnitObject.readSummary(context.store(), object, out);
    }
    return file;
  }

  /**
   * Repoints stubs whose object no longer exists to the unit's latest revision. This is needed when
   * deletions replaced the objects while the server was down.
   *
   * @param listed the keys of the archive
   * @return the keys of missing objects that have no replacement
   */
  List<String> repairStubs(List<LocalUnit> units, Set<String> listed)
      throws IOException, InterruptedException {
    List<String> lost = new ArrayList<>();
    for (LocalUnit local : units) {
      Optional<RemoteObject> missing =
          local.unit().remote().filter(at -> !listed.contains(at.key()));
      if (missing.isPresent() && !replace(local)) {
        lost.add(missing.get().key());
      }
    }
    return lost;
  }

  private boolean replace(LocalUnit local) throws IOException, InterruptedException {
    Optional<ArchiveKeys.Unit> latest =
        catalog.successor(local).filter(commit -> commit.items() <= local.unit().items());
    Optional<UnitCommit> commit =
        latest.isEmpty() ? Optional.empty() : UnitCommit.read(context.store(), latest.get().key());
    if (commit.isEmpty()) {
      return false;
    }
    try {
      RemoteObject object = commit.get().object();
      return local.store().units().evict(local.unit(), object, summary(object));
    } catch (NoSuchFileException | EOFException | CorruptFileException e) {
      return false;
    }
  }
}
