package io.heliograph.storage.partition;

import io.heliograph.storage.file.DurableFiles;
import io.heliograph.storage.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The partitions of a tenant as directories. */
public final class PartitionDirectories {

  private PartitionDirectories() {}

  /** The entries of a directory, by name. */
  public static List<Path> children(Path directory) throws IOException {
    try (Stream<Path> children = Files.list(directory)) {
      return children.sorted().toList();
    }
  }

  /** Ends what was being done with whole partitions when the process ended. */
  public static void tidy(Path tenantDirectory) throws IOException {
    for (Path child : children(tenantDirectory)) {
      if (child.getFileName().toString().endsWith(PartitionFiles.REWRITTEN_SUFFIX)) {
        PartitionFiles.finishReplacing(child);
      }
    }
    List<Path> dropped =
        children(tenantDirectory).stream()
            .filter(child -> child.getFileName().toString().endsWith(PartitionFiles.DROPPED_SUFFIX))
            .toList();
    if (!dropped.isEmpty()) {
      // A killed process may not have got their names durable: they must not come back in parts.
      DurableFiles.forceDirectory(tenantDirectory);
    }
    for (Path child : dropped) {
      FileLinks.deleteTree(child);
    }
  }

  /** Whether a directory is a partition that was set aside as damaged. */
  public static boolean isSetAside(Path directory) {
    return directory.getFileName().toString().endsWith(PartitionFiles.DAMAGED_SUFFIX);
  }
}
