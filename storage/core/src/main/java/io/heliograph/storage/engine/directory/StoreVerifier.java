package io.heliograph.storage.engine.directory;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.stripe.StripeFloor;
import io.heliograph.storage.engine.thinning.ThinningLedger;
import io.heliograph.storage.partition.PartitionDirectories;
import io.heliograph.storage.partition.PartitionVerifier;
import io.heliograph.storage.partition.format.PartitionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads every byte of a page store that no process has open, and reports each corrupt or
 * quarantined file on one line. Changes nothing.
 */
public final class StoreVerifier {

  private final Consumer<String> corruption;
  private int partitions;

  private StoreVerifier(Consumer<String> corruption) {
    this.corruption = corruption;
  }

  /**
   * Verifies all partitions of all tenants.
   *
   * @param directory the store directory of one signal; skipped if it does not exist
   * @param corruption receives a description of each corruption, including the path
   * @return the number of partitions read
   * @throws IOException if a directory cannot be listed
   */
  public static int verify(Path directory, Consumer<String> corruption) throws IOException {
    StoreVerifier verifier = new StoreVerifier(corruption);
    if (Files.isDirectory(directory)) {
      verifier.verifyManifest(directory);
      for (Path tenant : TenantDirectory.all(directory)) {
        for (Lane lane : Lane.in(tenant)) {
          verifier.verifyLane(lane.directory(tenant));
        }
      }
    }
    return verifier.partitions;
  }

  private void verifyManifest(Path directory) throws IOException {
    StoreManifest.corruption(directory).forEach(corruption);
    try {
      StoreManifest.read(directory);
      ThinningLedger.verify(directory);
    } catch (StorageException e) {
      corruption.accept(String.valueOf(e.getMessage()));
    }
  }

  private void verifyLane(Path lane) throws IOException {
    for (Path child : FileLinks.children(lane)) {
      String name = child.getFileName().toString();
      int floor = StripeFloor.logPartition(name);
      if (PartitionId.ofDirectoryName(name).isPresent()) {
        partitions++;
        PartitionVerifier.verify(child).forEach(corruption);
      } else if (PartitionDirectories.isQuarantined(child)) {
        corruption.accept("corrupt partition quarantined: " + child);
      } else if (floor >= 0) {
        verifyFloor(lane, floor);
      }
    }
  }

  private void verifyFloor(Path lane, int logPartition) throws IOException {
    try {
      StripeFloor.read(lane, logPartition);
    } catch (StorageException e) {
      corruption.accept(String.valueOf(e.getMessage()));
    }
  }
}
