package io.heliograph.upgrade.storage;

import io.heliograph.base.file.FileLinks;
import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.FileConversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the old local copies of the frozen rollups of evicted partitions. The store downloads
 * them again, and they are converted then.
 *
 * @param rollups the conversions of frozen rollups
 */
public record FrozenCopyConversion(List<FileConversion> rollups) implements Conversion {

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Path copies : PageStores.in(dataDirectory, "-frozen")) {
      find(copies, steps);
    }
    return steps;
  }

  private void find(Path path, List<Step> steps) throws IOException {
    if (Files.isDirectory(path)) {
      for (Path child : FileLinks.children(path)) {
        find(child, steps);
      }
    } else if (FileConversion.of(path, rollups).isPresent()) {
      steps.add(Step.deleting(path));
    }
  }
}
