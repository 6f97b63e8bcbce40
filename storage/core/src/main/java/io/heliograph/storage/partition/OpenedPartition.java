package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionId;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;
import org.apache.lucene.index.IndexNotFoundException;

/** The result of opening a partition's directory at startup. */
public sealed interface OpenedPartition {

  /** An immutable partition. */
  record Sealed(SealedPartition partition) implements OpenedPartition {}

  /** A partition that was being written, rolled back to its last commit. */
  record Live(LivePartition partition) implements OpenedPartition {}

  /** A corrupt partition. */
  record Corrupt(Path directory, String reason) implements OpenedPartition {
    /** Renames the partition, so that it stays on disk without being opened again. */
    public Path quarantine() throws IOException {
      return PartitionFiles.quarantine(directory);
    }
  }

  /** A partition without committed rows. It was deleted, and its rows are replayed from the log. */
  record Uncommitted() implements OpenedPartition {}

  /**
   * Opens the directory of a partition in any condition.
   *
   * @throws StorageUnavailableException if a disk operation fails
   * @throws UnknownVersionException if another version of the program wrote it
   */
  static OpenedPartition open(Path directory, PartitionId id, RemotePartitions remote) {
    try {
      try {
        return openIntact(directory, id, remote);
      } catch (CorruptFileException e) {
        return new Corrupt(directory, String.valueOf(e.getMessage()));
      } catch (IndexFormatTooOldException | IndexFormatTooNewException e) {
        throw new UnknownVersionException(directory.resolve(LivePartition.INDEX), e);
      } catch (IOException e) {
        if (isCorruption(e)) {
          return new Corrupt(directory, String.valueOf(e.getMessage()));
        }
        throw e;
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open partition: " + directory, e);
    }
  }

  private static OpenedPartition openIntact(Path directory, PartitionId id, RemotePartitions remote)
      throws IOException {
    if (!Stubs.isStub(directory)) {
      PartitionFiles.deleteTemporary(directory);
    }
    if (SealedPartition.isSealed(directory)) {
      return new Sealed(SealedPartition.open(directory, true, remote));
    }
    if (!PageIndexReader.hasCommit(directory.resolve(LivePartition.INDEX))
        && isNeverWritten(directory)) {
      PartitionFiles.drop(directory);
      return new Uncommitted();
    }
    LivePartition live = LivePartition.recover(directory, id);
    if (live.state().frames().isEmpty()) {
      live.close();
      PartitionFiles.drop(directory);
      return new Uncommitted();
    }
    return new Live(live);
  }

  /** Whether no page was ever written, so that nothing can have been lost. */
  static boolean isNeverWritten(Path directory) throws IOException {
    Path pages = directory.resolve(PageFileLayout.FILE_NAME);
    return !Stubs.isStub(directory)
        && (Files.notExists(pages) || Files.size(pages) <= PageFileLayout.FILE_HEADER_LENGTH);
  }

  /** Whether a file is missing or invalid, rather than unreadable for now. */
  static boolean isCorruption(IOException e) {
    return e instanceof CorruptIndexException
        || e instanceof IndexNotFoundException
        || e instanceof NoSuchFileException
        || e instanceof FileNotFoundException
        || e instanceof EOFException;
  }
}
