package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.base.inventory.Revision;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.PageFileChecks;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.partition.format.Thinned;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.lucene.index.IndexFormatTooNewException;
import org.apache.lucene.index.IndexFormatTooOldException;

/** The revisions by which an inventory recognizes an older copy of a partition. */
public final class PartitionRevisions {

  /** Above any offset and row count, so that a sealed partition follows its unsealed states. */
  private static final long SEALED = 1L << 62;

  private PartitionRevisions() {}

  /** The revision of a partition that is not sealed. At one end offset, rows are only removed. */
  public static Revision of(PartitionState state) {
    return new Revision(state.endOffset(), -state.rows());
  }

  /** The revision of a sealed partition, which its stub shares. */
  public static Revision of(PartitionManifest manifest) {
    long editOffset = manifest.thinned().map(Thinned::editOffset).orElse(0L);
    return new Revision(
        manifest.state().endOffset(), SEALED + editOffset - manifest.state().rows());
  }

  /** Reads the revision that a start would find. See {@link io.heliograph.base.inventory.Probe}. */
  public static Revision read(Path partition) throws IOException {
    Path directory = partition;
    if (Files.notExists(directory)) {
      directory = PartitionFiles.rewritten(partition);
      if (!SealedPartition.isSealed(directory)) {
        throw new NoSuchFileException(partition.toString());
      }
    }
    if (!SealedPartition.isSealed(directory)) {
      return readUnsealed(
          directory, PartitionId.ofDirectoryName(partition.getFileName().toString()).orElseThrow());
    }
    PartitionManifest manifest = SealedPartition.readManifest(directory);
    for (PartitionManifest.FileEntry entry : manifest.files()) {
      Path file = directory.resolve(entry.name());
      if (Files.size(file) != entry.sizeBytes()) {
        SealedPartition.checkSize(file, entry.sizeBytes());
      }
    }
    return of(manifest);
  }

  private static Revision readUnsealed(Path directory, PartitionId id) throws IOException {
    if (Stubs.isStub(directory) || Files.exists(directory.resolve(Thinned.ROLLUPS))) {
      throw new NoSuchFileException(directory.resolve(PartitionManifest.FILE_NAME).toString());
    }
    Path index = directory.resolve(LivePartition.INDEX);
    PartitionState state = readIndex(index);
    Path pages = directory.resolve(PageFileLayout.FILE_NAME);
    PageFileChecks.check(pages, id, state.pageFileLength());
    return of(state);
  }

  private static PartitionState readIndex(Path index) throws IOException {
    if (!PageIndexReader.hasCommit(index)) {
      throw new NoSuchFileException(index.resolve("segments_N").toString());
    }
    try {
      for (String name : PageIndexReader.filesOfLastCommit(index)) {
        if (Files.size(index.resolve(name)) == 0) {
          throw new CorruptFileException(index.resolve(name), 0, "the file is empty");
        }
      }
      return PartitionState.ofUserData(index, PageIndexReader.lastCommit(index));
    } catch (IndexFormatTooOldException | IndexFormatTooNewException e) {
      throw new UnknownVersionException(index, e);
    } catch (IOException e) {
      if (e instanceof NoSuchFileException || !OpenedPartition.isCorruption(e)) {
        throw e;
      }
      throw new CorruptFileException(index, 0, e);
    } catch (IllegalArgumentException e) {
      throw new CorruptFileException(index, 0, e);
    }
  }
}
