package io.heliograph.upgrade.traces;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prepares the rebuild of the service rollups beside the trace store. A rollup that can serve
 * queries until then is converted, because its partition may be evicted. The others are deleted.
 */
public final class ServiceRollupFiles implements Conversion {

  private static final OldServiceRollups ROLLUPS = new OldServiceRollups();

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    Path root = dataDirectory.resolve("traces-rollups");
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    List<Step> steps = new ArrayList<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.filter(Files::isRegularFile).sorted().toList()) {
        try (ReadableFile file = ReadableFile.openGrowing(path)) {
          if (ROLLUPS.isOld(file)) {
            steps.add(new Step(path, file.sizeBytes() + 1, target -> convert(path, target)));
          } else if (isUseless(file)) {
            steps.add(Step.deleting(path));
          }
        }
      }
    }
    return List.copyOf(steps);
  }

  private static void convert(Path old, Path replacement) throws IOException {
    try {
      ROLLUPS.copy(old, replacement);
    } catch (CorruptFileException e) {
      // Without a replacement, the rollup is deleted. Nothing is lost, so nothing is reported.
      Files.deleteIfExists(replacement);
    }
  }

  /** A manifest of version 1 describes only rollups whose calls are stale. */
  private static boolean isUseless(ReadableFile file) {
    int rollup = OldServiceRollups.versionOf(file, Integer.BYTES, OldServiceRollups.MAGIC);
    return (rollup > 0 && rollup < OldServiceRollups.OLDEST)
        || OldServiceRollups.versionOf(file, 0, "HGRM") == 1;
  }
}
