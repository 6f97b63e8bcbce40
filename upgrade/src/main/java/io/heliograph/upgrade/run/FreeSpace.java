package io.heliograph.upgrade.run;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.upgrade.Conversion.Step;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a conversion fits on the disk. Confined to one thread.
 *
 * <p>Each step frees its old file before the next one starts. For example, 100 files that each grow
 * from 1 GiB to 1.1 GiB need 11 GiB: the growth of 99 files, and the whole last one.
 */
final class FreeSpace {

  /** For the directories of a step, the last block of its file, and its entry in the journal. */
  private static final long STEP_BYTES = 16 << 10;

  private final Path directory;
  private long growthBytes;
  private long peakBytes;

  private FreeSpace(Path directory) {
    this.directory = directory;
  }

  /**
   * @throws IOException if a volume has too little
   */
  static void require(Path root, List<Step> steps) throws IOException {
    Map<Path, FileStore> volumes = new HashMap<>();
    Map<FileStore, FreeSpace> needs = new LinkedHashMap<>();
    for (Step step : steps) {
      // A store's directory may be a link to another volume.
      Path name = root.relativize(step.target());
      Path part = name.getNameCount() > 1 ? root.resolve(name.getName(0)) : root;
      FileStore volume = volumes.get(part);
      if (volume == null) {
        volume = Files.getFileStore(part);
        volumes.put(part, volume);
      }
      needs.computeIfAbsent(volume, _ -> new FreeSpace(part)).add(step);
    }
    for (Map.Entry<FileStore, FreeSpace> need : needs.entrySet()) {
      need.getValue().requireIn(DiskSpace.usableBytes(need.getKey()));
    }
  }

  private void add(Step step) throws IOException {
    peakBytes = Math.max(peakBytes, growthBytes + step.sizeBytes() + STEP_BYTES);
    // A new directory may link to the old one's files, which then stay.
    growthBytes +=
        step.sizeBytes() - (Files.isRegularFile(step.target()) ? Files.size(step.target()) : 0);
  }

  private void requireIn(long freeBytes) throws IOException {
    if (freeBytes < peakBytes) {
      throw new IOException(
          "not enough free space to convert the data of an earlier release: the volume of %s has %s (expected: %s). No data was changed. Free some space or enlarge the volume, and try again"
              .formatted(directory, HumanUnits.size(freeBytes), HumanUnits.size(peakBytes)));
    }
  }
}
