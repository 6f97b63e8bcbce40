package io.heliograph.storage.partition;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Operations on a tenant's partition directories. */
public final class PartitionDirectories {

  private PartitionDirectories() {}

  /** Completes the partition replacements and deletions that a shutdown or crash interrupted. */
  public static void recover(Path tenantDirectory) throws IOException {
    for (Path child : FileLinks.children(tenantDirectory)) {
      if (child.getFileName().toString().endsWith(PartitionFiles.REWRITTEN_SUFFIX)) {
        PartitionFiles.finishReplacing(child);
      }
    }
    List<Path> dropped =
        FileLinks.children(tenantDirectory).stream()
            .filter(child -> child.getFileName().toString().endsWith(PartitionFiles.DROPPED_SUFFIX))
            .toList();
    if (!dropped.isEmpty()) {
      // Make the renames durable first, so that a partly deleted partition cannot reappear.
      DurableFiles.forceDirectory(tenantDirectory);
    }
    for (Path child : dropped) {
      FileLinks.deleteTree(child);
    }
  }

  /** Whether a directory is a quarantined partition. */
  public static boolean isQuarantined(Path directory) {
    return directory.getFileName().toString().endsWith(PartitionFiles.CORRUPT_SUFFIX);
  }
}
