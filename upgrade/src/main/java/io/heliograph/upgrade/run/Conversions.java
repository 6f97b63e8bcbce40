package io.heliograph.upgrade.run;

import com.google.common.collect.ImmutableList;
import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.FileConversion;
import io.heliograph.upgrade.documents.DocumentConversions;
import io.heliograph.upgrade.metrics.MetricConversions;
import io.heliograph.upgrade.storage.FrozenCopyConversion;
import io.heliograph.upgrade.storage.InventoryConversion;
import io.heliograph.upgrade.storage.PartitionConversion;
import io.heliograph.upgrade.storage.SegmentConversion;
import io.heliograph.upgrade.storage.StoreManifestConversion;
import java.util.List;

/** All conversions. A format change adds its own here. */
final class Conversions {

  /** For files that may be in the object store: metric blocks, and frozen rollups. */
  static final List<FileConversion> FILES = MetricConversions.FILES;

  /** For a data directory, in the order in which they run. */
  static final List<Conversion> ALL =
      ImmutableList.<Conversion>builder()
          .add(new InventoryConversion(), new SegmentConversion(), new StoreManifestConversion())
          .add(new PartitionConversion(FILES), new FrozenCopyConversion(FILES))
          .addAll(MetricConversions.ALL)
          .addAll(DocumentConversions.ALL)
          .build();

  private Conversions() {}
}
