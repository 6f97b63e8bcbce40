package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.PageFileChecks;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.summary.PartitionSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads every byte of a partition that has no writer, and reports each corruption on one line. For
 * a sealed partition it checks every file against the manifest; for a live one, the files of the
 * last commit; for a stub, the local files but not the object. Changes nothing.
 */
public final class PartitionVerifier {

  private final Path directory;
  private final Path index;
  private final List<String> corruption = new ArrayList<>();

  /** One check, which throws at the first corruption. */
  private interface Check {
    void run() throws IOException;
  }

  private PartitionVerifier(Path directory) {
    this.directory = directory;
    this.index = directory.resolve(LivePartition.INDEX);
  }

  /**
   * Returns the corruptions found, each starting with the file and offset; empty if there are none.
   */
  public static List<String> verify(Path directory) {
    PartitionVerifier verifier = new PartitionVerifier(directory);
    boolean ignored = verifier.isIntact(directory, verifier::verify);
    return List.copyOf(verifier.corruption);
  }

  private boolean isIntact(Path path, Check check) {
    try {
      check.run();
      return true;
    } catch (StorageException e) {
      corruption.add(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      corruption.add(
          OpenedPartition.isCorruption(e)
              ? "corrupt file " + path + " at offset 0: " + e
              : FileErrors.describe("cannot read " + path, e));
    }
    return false;
  }

  private void verify() throws IOException {
    PartitionId id =
        PartitionId.ofDirectoryName(directory.getFileName().toString())
            .orElseThrow(() ->
                new CorruptFileException(
                    directory, 0, "invalid directory name (expected: LOG_PARTITION-START_OFFSET)"));
    if (SealedPartition.isSealed(directory)) {
      verifySealed(id, SealedPartition.readManifest(directory));
    } else if (PageIndexReader.hasCommit(index)) {
      PartitionState state = readState();
      if (isIntact(index, () -> verifyIndex(state))) {
        verifyPages(id, state, false);
      }
    } else if (!OpenedPartition.isNeverWritten(directory)) {
      throw new CorruptFileException(index, 0, "the index has no commit");
    }
  }

  private void verifySealed(PartitionId id, PartitionManifest manifest) {
    if (!manifest.id().equals(id)) {
      throw new CorruptFileException(
          directory.resolve(PartitionManifest.FILE_NAME),
          0,
          "manifest belongs to another partition: " + manifest.id() + " (expected: " + id + ")");
    }
    if (manifest.remote().isPresent()) {
      boolean ignored = isIntact(Stubs.summary(directory), () -> verifyStub(manifest));
    } else {
      verifyLocal(id, manifest);
    }
  }

  private void verifyStub(PartitionManifest manifest) throws IOException {
    for (PartitionManifest.FileEntry file : manifest.files()) {
      verifyFile(file);
    }
    try (PartitionSummary summary = PartitionSummary.open(Stubs.summary(directory))) {
      summary.verify();
    }
  }

  private void verifyLocal(PartitionId id, PartitionManifest manifest) {
    boolean isIndexIntact = true;
    for (PartitionManifest.FileEntry file : manifest.files()) {
      if (!file.name().equals(PageFileLayout.FILE_NAME)) {
        isIndexIntact &= isIntact(directory.resolve(file.name()), () -> verifyFile(file));
      }
    }
    // Check the pages first: unlike the whole-file checksum, they locate the corruption.
    Path pages = directory.resolve(PageFileLayout.FILE_NAME);
    boolean arePagesIntact = isIntact(pages, () -> verifyPages(id, manifest.state(), true));
    for (PartitionManifest.FileEntry file : manifest.files()) {
      if (arePagesIntact && file.name().equals(PageFileLayout.FILE_NAME)) {
        arePagesIntact = isIntact(pages, () -> verifyFile(file));
      }
    }
    if (isIndexIntact && arePagesIntact) {
      boolean ignored = isIntact(index, () -> verifyIndex(manifest.state()));
    }
  }

  private void verifyFile(PartitionManifest.FileEntry file) throws IOException {
    Path path = directory.resolve(file.name());
    SealedPartition.checkSize(path, file.sizeBytes());
    if (PartitionFiles.checksum(path) != file.crc32c()) {
      throw new CorruptFileException(
          path, 0, "crc32c of the whole file does not match the manifest");
    }
  }

  private PartitionState readState() throws IOException {
    try {
      return PartitionState.ofUserData(index, PageIndexReader.lastCommit(index));
    } catch (IllegalArgumentException e) {
      throw new CorruptFileException(index, 0, e);
    }
  }

  private void verifyPages(PartitionId id, PartitionState state, boolean isSealed)
      throws IOException {
    try (ReadableFile pages =
        ReadableFile.openGrowing(directory.resolve(PageFileLayout.FILE_NAME))) {
      PageFileChecks.verify(pages, id, state, isSealed);
    }
  }

  private void verifyIndex(PartitionState state) throws IOException {
    try (ReadableFile pages =
            ReadableFile.openGrowing(directory.resolve(PageFileLayout.FILE_NAME));
        PageIndexReader commit = PageIndexReader.open(index)) {
      commit.verify();
      List<PageAddress> addresses =
          commit.candidates(Candidates.ALL, Long.MIN_VALUE, Long.MAX_VALUE);
      int expected = state.pages() - state.removedPages();
      if (addresses.size() != expected) {
        throw new CorruptFileException(
            index,
            0,
            "wrong number of pages: " + addresses.size() + " (expected: " + expected + ")");
      }
      addresses.forEach(page -> PageFileChecks.checkAddress(pages, page));
    }
  }
}
