package io.heliograph.storage.engine.stripe;

import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Revision;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.PartitionRevisions;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import java.nio.file.Path;
import java.util.List;

/** Records a stripe's partitions in the store's inventory. Thread-safe. */
record StripeInventory(Inventory inventory, String tenant, Lane lane) {

  /** Records the last commit of a partition that is not sealed. */
  void expect(PartitionReader unsealed) {
    PartitionState state = unsealed.state();
    if (!state.frames().isEmpty()) {
      expect(unsealed.directory(), PartitionRevisions.of(state), state, "");
    }
  }

  void expect(SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    expect(
        partition.reader().directory(),
        PartitionRevisions.of(manifest),
        manifest.state(),
        lane.unitName(manifest));
  }

  private void expect(Path directory, Revision revision, PartitionState state, String unit) {
    Content content =
        new Content(
            tenant,
            state.minTimeUnixNanos(),
            state.maxTimeUnixNanos(),
            state.frames().maxUnixNanos(),
            unit,
            state.rows());
    inventory.expect(Entry.data(directory, revision, state.endOffset(), content));
  }

  void forget(PartitionReader partition) {
    inventory.forget(List.of(partition.directory()));
  }
}
