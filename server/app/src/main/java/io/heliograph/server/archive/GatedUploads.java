package io.heliograph.server.archive;

import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Postpones the uploads of a store while another server cannot read its format. Thread-safe.
 *
 * <p>Replicas share the first copy of a unit that is uploaded. An old server could not evict its
 * unit if that copy had a newer format. With this gate, the old server uploads its own copy, which
 * all can read. Until then, snapshots include the unit.
 */
record GatedUploads(SealedStore store, BooleanSupplier mayUpload) implements SealedStore {

  @Override
  public List<SealedUnit> sealed() {
    return store.sealed();
  }

  @Override
  public Optional<PackedUnit> pack(SealedUnit unit, Path scratch) throws IOException {
    return mayUpload.getAsBoolean() ? store.pack(unit, scratch) : Optional.empty();
  }

  @Override
  public boolean evict(SealedUnit unit, RemoteObject object, Path summary)
      throws IOException, InterruptedException {
    return store.evict(unit, object, summary);
  }
}
