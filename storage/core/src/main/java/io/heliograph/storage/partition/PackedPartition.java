package io.heliograph.storage.partition;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.JoinedFiles;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.summary.Identifiers;
import io.heliograph.storage.summary.PartitionSummary;
import io.heliograph.storage.summary.SummaryWriter;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A local partition prepared for upload: its files concatenated in manifest order, which is the
 * index and then the page file. The files are held open, so deleting them does not affect the
 * upload. Thread-safe.
 */
public final class PackedPartition implements PackedUnit {

  private final JoinedFiles data;
  private final Path summary;

  private PackedPartition(JoinedFiles data, Path summary) {
    this.data = data;
    this.summary = summary;
  }

  /**
   * Verifies a partition's files against its manifest, and writes its summary.
   *
   * @param partition the partition, whose reader the caller has retained
   * @param scratch the directory for the summary
   * @return empty if the partition was dropped or replaced in the meantime
   * @throws CorruptFileException if the partition is corrupt
   */
  public static Optional<PackedUnit> of(
      SealedPartition partition, Identifiers identifiers, Path scratch) throws IOException {
    List<ReadableFile> files = new ArrayList<>();
    try {
      for (PartitionManifest.FileEntry entry : partition.manifest().files()) {
        files.add(open(partition.reader().directory().resolve(entry.name())));
        PartitionFiles.check(files.getLast(), entry, FileChunks.checksum(files.getLast()));
      }
      JoinedFiles data = new JoinedFiles(partition.reader().directory(), files);
      Path summary = scratch.resolve(PartitionSummary.FILE_NAME);
      long indexBytes = data.sizeBytes() - files.getLast().sizeBytes();
      writeSummary(partition, new FilePart(data, 0, indexBytes), identifiers, summary);
      return Optional.of(new PackedPartition(data, summary));
    } catch (IOException | RuntimeException e) {
      files.forEach(ReadableFile::close);
      if (partition.isCurrent()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static ReadableFile open(Path file) throws IOException {
    try {
      return ReadableFile.open(file);
    } catch (NoSuchFileException e) {
      throw new CorruptFileException(file, 0, "file is listed in the manifest but missing");
    }
  }

  private static void writeSummary(
      SealedPartition partition, ReadableFile indexFiles, Identifiers identifiers, Path summary)
      throws IOException {
    String last = partition.manifest().files().getLast().name();
    checkState(
        last.equals(PageFileLayout.FILE_NAME), "wrong last file: %s (expected: pages)", last);
    PartitionReader reader = partition.reader();
    try (LocalIndex.Lease index = reader.index()) {
      SummaryWriter.write(
          new SummaryWriter.Source(
              ManifestJson.write(partition.manifest()),
              index.reader(),
              indexFiles,
              page -> reader.open(page, DecodeMeter.NONE),
              identifiers),
          summary);
    }
  }

  @Override
  public ReadableFile data() {
    return data;
  }

  @Override
  public Path summary() {
    return summary;
  }

  @Override
  public void close() {
    data.close();
  }
}
