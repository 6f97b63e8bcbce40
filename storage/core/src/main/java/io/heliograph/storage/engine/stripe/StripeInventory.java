package io.heliograph.storage.engine.stripe;

import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Revision;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.PartitionRevisions;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Records a stripe's partitions in the store's inventory. Thread-safe. */
record StripeInventory(
    Inventory inventory,
    String tenant,
    Lane lane,
    Optional<Function<PageReader, LongColumn>> times) {

  /** Records the last commit of a partition that is not sealed. */
  void expect(PartitionReader unsealed) {
    PartitionState state = unsealed.state();
    if (!state.frames().isEmpty()) {
      expect(unsealed, PartitionRevisions.of(state), state, "");
    }
  }

  void expect(SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    expect(
        partition.reader(),
        PartitionRevisions.of(manifest),
        manifest.state(),
        lane.unitName(manifest));
  }

  private void expect(
      PartitionReader partition, Revision revision, PartitionState state, String unit) {
    Path directory = partition.directory();
    Content content =
        new Content(
            tenant,
            state.minTimeUnixNanos(),
            state.maxTimeUnixNanos(),
            state.frames().maxUnixNanos(),
            unit,
            state.rows(),
            TimeGaps.of(partition, inventory.entry(directory), times));
    inventory.expect(Entry.data(directory, revision, state.endOffset(), content));
  }

  void forget(PartitionReader partition) {
    inventory.forget(List.of(partition.directory()));
  }
}
