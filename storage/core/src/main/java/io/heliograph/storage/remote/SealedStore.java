package io.heliograph.storage.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A running store whose sealed units can move to an object store. The methods may be slow and are
 * called by one thread outside the store, except that any thread may call {@link #sealed}.
 */
public interface SealedStore {

  /**
   * The units of all tenants, local and evicted. Excludes quarantined units, and local units with a
   * pending deletion, whose item count does not identify their content.
   */
  List<SealedUnit> sealed();

  /**
   * Reads a local unit, verifies its checksums, and writes its summary.
   *
   * @param scratch an empty directory, which the caller deletes
   * @return empty if the unit has changed or is gone
   * @throws io.heliograph.base.file.CorruptFileException if the unit is corrupt
   */
  Optional<PackedUnit> pack(SealedUnit unit, Path scratch) throws IOException;

  /**
   * Atomically replaces a unit, local or evicted, with a stub. Query results do not change, and
   * searches in progress keep using the old unit.
   *
   * @param object a copy with the same name, possibly from another server. It has the same item
   *     count, or a lower one if the unit is evicted and its object is gone; the copy then reflects
   *     deletions that this store has not yet applied
   * @param summary the file with that copy's {@link PackedUnit#summary}
   * @return false if nothing was done, because the unit has changed or is busy, or the store is not
   *     running
   */
  boolean evict(SealedUnit unit, RemoteObject object, Path summary)
      throws IOException, InterruptedException;
}
