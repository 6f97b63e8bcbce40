package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.PageFileChecks;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.summary.PartitionSummary;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;

/** Checks the format versions of a partition's files. */
public final class PartitionVersions {

  private PartitionVersions() {}

  /** Reads a file, and throws if its version is unknown or it is corrupt. */
  private interface VersionCheck {
    void run() throws IOException;
  }

  /**
   * Checks the files of a live or sealed partition. Changes nothing.
   *
   * @throws UnknownVersionException if a file has an unknown version
   */
  public static void check(Path directory, PartitionId id) {
    Path index = directory.resolve(LivePartition.INDEX);
    check(index, () -> SealedPartition.readManifest(directory));
    if (Stubs.isStub(directory)) {
      check(index, () -> PartitionSummary.checkVersion(Stubs.summary(directory)));
      return;
    }
    check(index, () -> PageFileChecks.check(directory.resolve(PageFileLayout.FILE_NAME), id, 0));
    check(index, () -> PartitionState.ofUserData(index, PageIndexReader.lastCommit(index)));
  }

  private static void check(Path index, VersionCheck versionCheck) {
    try {
      versionCheck.run();
    } catch (IndexFormatTooOldException | IndexFormatTooNewException e) {
      throw new UnknownVersionException(index, e);
    } catch (IOException | CorruptFileException | IllegalArgumentException e) {
      // Opening the partition detects the corruption again and quarantines it.
    }
  }
}
