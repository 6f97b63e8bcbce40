package io.heliograph.storage.partition;

import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.UnknownVersionException;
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

/** The format versions that the files of a partition say they have. */
public final class PartitionVersions {

  private PartitionVersions() {}

  /** A look at a file, which throws if the version is unknown or the file is damaged. */
  private interface Look {
    void run() throws IOException;
  }

  /**
   * Looks at the files of a partition, live or sealed, and changes nothing.
   *
   * @throws UnknownVersionException if this program does not know the version of one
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

  private static void check(Path index, Look look) {
    try {
      look.run();
    } catch (IndexFormatTooOldException | IndexFormatTooNewException e) {
      throw new UnknownVersionException(index, e);
    } catch (IOException | CorruptFileException | IllegalArgumentException e) {
      // Opening the partition meets the damage again, and sets it aside.
    }
  }
}
