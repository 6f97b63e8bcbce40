package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import io.heliograph.storage.partition.format.Thinned;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which of this server's units are known to be in the archive. Modified by the archive's
 * thread; any thread may read it.
 */
final class UnitCatalog {

  private static final Logger LOG = LoggerFactory.getLogger(UnitCatalog.class);

  private final ObjectStore store;

  /** The uploaded objects, by commit key. */
  private final Map<String, RemoteObject> committed = new ConcurrentHashMap<>();

  UnitCatalog(ObjectStore store) {
    this.store = store;
  }

  /** Where the unit is in the archive; empty if it is not known to be there. */
  Optional<RemoteObject> object(LocalUnit local) {
    return local.unit().remote().or(() -> Optional.ofNullable(committed.get(local.commitKey())));
  }

  /** The keys of the uploaded units' data. */
  Set<String> keys(List<LocalUnit> units) {
    return units.stream()
        .flatMap(local -> object(local).stream())
        .map(RemoteObject::key)
        .collect(Collectors.toUnmodifiableSet());
  }

  void add(LocalUnit local, RemoteObject object) {
    committed.put(local.commitKey(), object);
  }

  /** Adopts a unit's commit, whichever server wrote it. */
  void adopt(LocalUnit local) throws IOException {
    readCommit(local).ifPresent(object -> add(local, object));
  }

  /** A corrupt commit would block the unit's key forever, so it is deleted for a new upload. */
  private Optional<RemoteObject> readCommit(LocalUnit local) throws IOException {
    try {
      return UnitCommit.read(store, local.commitKey()).map(UnitCommit::object);
    } catch (CorruptFileException e) {
      LOG.atError()
          .addKeyValue("why", e.getMessage())
          .log("commit is corrupt; its data will be uploaded again");
      store.delete(local.commitKey());
      return Optional.empty();
    }
  }

  /** Deletes a missing or corrupt upload's objects, so that the unit can be uploaded again. */
  void withdraw(LocalUnit local, RemoteObject object) throws IOException {
    committed.remove(local.commitKey());
    // Another server may already have done so and committed an intact upload.
    if (readCommit(local).equals(Optional.of(object))) {
      store.delete(local.commitKey());
    }
    store.delete(object.key());
  }

  /**
   * Updates the catalog with other servers' uploads and with deleted objects.
   *
   * @param listed the keys of the archive
   */
  void compare(List<LocalUnit> units, Set<String> listed) throws IOException {
    Set<String> wanted = new HashSet<>();
    for (LocalUnit local : units) {
      if (local.isEvicted()) {
        continue;
      }
      if (listed.contains(local.commitKey())) {
        wanted.add(local.commitKey());
        if (object(local).filter(known -> listed.contains(known.key())).isEmpty()) {
          adopt(local);
          requireData(local, listed);
        }
      }
    }
    committed.keySet().retainAll(wanted);
  }

  private void requireData(LocalUnit local, Set<String> listed) throws IOException {
    Optional<RemoteObject> object = object(local);
    // Check again, because the listing is older than the commit that was just read.
    if (object.isPresent()
        && !listed.contains(object.get().key())
        && store.list(object.get().key()).isEmpty()) {
      withdraw(local, object.get());
    }
  }

  /** The commit of the unit's latest revision in the archive; empty if it has none. */
  Optional<ArchiveKeys.Unit> latest(LocalUnit local) throws IOException {
    return commits(local.revisions()).min(Comparator.comparingLong(ArchiveKeys.Unit::items));
  }

  /**
   * The newest commit that can replace a unit's missing object. Unlike {@link #latest}, it can have
   * the name that a later edit of the summaries gave the unit.
   */
  Optional<ArchiveKeys.Unit> successor(LocalUnit local) throws IOException {
    String edits = local.revisions().replaceFirst("(" + Thinned.EDIT + "\\d+)?/$", Thinned.EDIT);
    String oldest = local.revisions().startsWith(edits) ? local.revisions() : edits;
    Optional<ArchiveKeys.Unit> edited =
        commits(edits)
            .filter(commit -> commit.key().compareTo(oldest) > 0)
            .min(
                Comparator.comparingLong(ArchiveKeys.Unit::items)
                    .thenComparing(ArchiveKeys.Unit::key, Comparator.reverseOrder()));
    return edited.isPresent() ? edited : latest(local);
  }

  private Stream<ArchiveKeys.Unit> commits(String prefix) throws IOException {
    return store.list(prefix).stream()
        .map(StoredObject::key)
        .filter(ArchiveKeys::isCommit)
        .flatMap(key -> ArchiveKeys.asUnit(key).stream());
  }
}
