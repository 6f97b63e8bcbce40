package io.heliograph.storage.engine.directory;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Probe;
import io.heliograph.base.inventory.Revision;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.thinning.ThinningLedger;
import io.heliograph.storage.partition.PartitionRevisions;
import io.heliograph.storage.partition.Stubs;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Operations on the files of a page store that do not open it. Stateless. */
public final class PartitionFormat implements UnitFormat, Probe {

  public static final PartitionFormat INSTANCE = new PartitionFormat();

  private PartitionFormat() {}

  @Override
  public Revision revisionOf(Entry entry) throws IOException {
    Path file = entry.path();
    if (entry.role() != Entry.Role.MANIFEST) {
      return PartitionRevisions.read(file);
    }
    Path directory = requireNonNull(file.getParent());
    Optional<Revision> revision =
        file.equals(StoreManifest.file(directory))
            ? StoreManifest.read(directory).map(StoreManifest::revision)
            : ThinningLedger.revisionIn(directory);
    return revision.orElseThrow(() -> new NoSuchFileException(file.toString()));
  }

  /**
   * Replaces a manifest that is lost, and whose file is absent.
   *
   * @return the consequences, for the operator
   */
  public String rebuild(Path manifest) {
    Path directory = requireNonNull(manifest.getParent());
    if (manifest.equals(StoreManifest.file(directory))) {
      // Without a manifest, a store reads the log from its start and skips the frames that it has.
      return "the store continues from its partitions and the ingest log. A deletion that was still running may be incomplete, so repeat recent ones. Warnings about earlier gaps in the ingest log are lost";
    }
    ThinningLedger.reset(directory);
    return "no data expires by age until the leader has sent the retention rules again";
  }

  @Override
  public void writeStub(Path path, RemoteObject object, InputStream summary) throws IOException {
    Stubs.write(path, object, summary);
  }

  @Override
  public void stubs(Path storeDirectory, StubVisitor visitor) throws IOException {
    if (!Files.isDirectory(storeDirectory)) {
      return;
    }
    for (Path tenant : TenantDirectory.all(storeDirectory)) {
      for (Lane lane : Lane.in(tenant)) {
        for (Path child : FileLinks.children(lane.directory(tenant))) {
          Stubs.objectOf(child).ifPresent(object -> visitor.visit(child, object));
        }
      }
    }
  }
}
