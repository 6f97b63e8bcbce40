package io.heliograph.storage.remote;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A running store whose sealed units can move to an object store. The methods are called by one
 * thread, which is none of the store's, and may take long; {@link #sealed} by any.
 */
public interface SealedStore {

  /**
   * The units of all tenants, local and evicted; none that is set aside as damaged, and none whose
   * items do not tell what is in it because a deletion is half-way through it.
   */
  List<SealedUnit> sealed();

  /**
   * Reads a local unit, checks it against its checksums, and makes its summary.
   *
   * @param scratch an empty directory, which the caller deletes
   * @return empty if the store no longer has it as it was
   * @throws io.heliograph.storage.file.CorruptFileException if it is damaged
   */
  Optional<PackedUnit> pack(SealedUnit unit, Path scratch) throws IOException;

  /**
   * Puts a stub in the place of a unit, local or evicted, without a change to what answers say. A
   * crash leaves the one or the other. Searches that are under way go on with what they have.
   *
   * @param object a copy of the same name, perhaps another server's. It has as many items, or fewer
   *     if the unit is evicted and its object is gone: deletions that this store has still to carry
   *     out are then in it
   * @param summary the file with that copy's {@link PackedUnit#summary}
   * @return false if nothing was done, because the store no longer has the unit as it was, or is
   *     busy with it or does not run
   */
  boolean evict(SealedUnit unit, RemoteObject object, Path summary)
      throws IOException, InterruptedException;
}
