package io.heliograph.upgrade.storage;

import io.heliograph.base.file.FileLinks;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.FileConversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the local partitions with an old index commit or old frozen rollups. Pages and index
 * segments of all releases are valid in the current format, so they are not rewritten.
 *
 * @param rollups the conversions of frozen rollups
 */
public record PartitionConversion(List<FileConversion> rollups) implements Conversion {

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Path store : PageStores.in(dataDirectory, "")) {
      for (Path tenant : TenantDirectory.all(store)) {
        for (Lane lane : Lane.in(tenant)) {
          for (Path directory : partitions(lane.directory(tenant))) {
            OldPartition.read(directory, rollups).map(OldPartition::step).ifPresent(steps::add);
          }
        }
      }
    }
    return steps;
  }

  /** Includes the rewrite of a deletion, which the store may put in its partition's place. */
  private static List<Path> partitions(Path lane) throws IOException {
    if (!Files.isDirectory(lane)) {
      return List.of();
    }
    return FileLinks.children(lane).stream()
        .filter(child ->
            PartitionId.ofDirectoryName(
                    String.valueOf(child.getFileName()).replace(".rewritten", ""))
                .isPresent())
        .toList();
  }
}
