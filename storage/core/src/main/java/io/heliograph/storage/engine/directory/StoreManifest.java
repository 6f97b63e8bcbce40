package io.heliograph.storage.engine.directory;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Revision;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.engine.lane.LaneRouting;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file that records a store's log position and its consumer's notes. See
 * docs/format/partition.md for the format.
 *
 * @param ends the frames that the log may delete
 * @param lanes the routing of the frames after that position
 * @param notes the consumer's encoded notes
 */
// The notes are passed through, never compared.
@SuppressWarnings("ArrayRecordComponent")
public record StoreManifest(LogEnds ends, LaneRouting lanes, byte[] notes) {

  private static final String NAME = "manifest";

  /** No tenant's directory begins with a dot. */
  private static final String CORRUPT_NAME = ".manifest.damaged";

  private static final int MAGIC = 0x4d535048;
  private static final int VERSION = 3;
  private static final int HEADER_LENGTH = 8;
  private static final int CHECKSUM_LENGTH = 4;

  /** The manifest path of the store in {@code directory}. The file may not exist. */
  public static Path file(Path directory) {
    return directory.resolve(NAME);
  }

  Revision revision() {
    return Revision.of(ends.frames());
  }

  /** This manifest in the inventory of the store in {@code directory}. */
  public Entry entry(Path directory) {
    return Entry.manifest(file(directory), revision(), ends.end(0), 0);
  }

  /** Gives a new store its position in the log. Does nothing if the directory has any file. */
  public static void writeFirst(Path directory, long offset) {
    try {
      DurableFiles.createDirectories(directory);
      // A crash during an earlier attempt leaves a temporary file.
      if (FileLinks.children(directory).stream()
          .allMatch(file -> file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX))) {
        LogEnds ends = new LogEnds(List.of(new LogPosition(0, offset)));
        new StoreManifest(ends, new LaneRouting(LaneRule.ONE, 0), new byte[0]).write(directory);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot create store: " + directory, e);
    }
  }

  /** Replaces the manifest of the store in {@code directory}. */
  public void write(Path directory) {
    ByteOutput out = new ByteOutput(64 + notes.length);
    out.u32(MAGIC);
    out.u32(VERSION);
    out.list(
        ends.positions(),
        end -> {
          out.varint(end.partition());
          out.varint(end.offset());
        });
    lanes.encode(out);
    out.byteString(notes);
    out.u32(Checksum.of(out.array(), 0, out.length()));
    Path file = directory.resolve(NAME);
    try {
      DurableFiles.writeAtomically(file, ByteBuffer.wrap(out.array(), 0, out.length()));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write store manifest: " + file, e);
    }
  }

  /**
   * Reads the manifest; empty if the store has committed nothing, or predates manifests.
   *
   * @throws CorruptFileException if it is corrupt
   * @throws UnknownVersionException if another version of the program wrote it
   */
  static Optional<StoreManifest> read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    byte[] content = Files.readAllBytes(file);
    int end = content.length - CHECKSUM_LENGTH;
    if (end < HEADER_LENGTH
        || new ByteInput(content).u32() != MAGIC
        || new ByteInput(content, end).u32() != Checksum.of(content, 0, end)) {
      throw new CorruptFileException(file, 0, "invalid store manifest");
    }
    ByteInput in = new ByteInput(content, HEADER_LENGTH, end - HEADER_LENGTH);
    UnknownVersionException.check(file, new ByteInput(content, 4).u32(), VERSION);
    try {
      List<LogPosition> ends = in.list(() -> new LogPosition(in.size(), in.varint()));
      LaneRouting lanes = LaneRouting.decode(in);
      return Optional.of(new StoreManifest(new LogEnds(ends), lanes, in.byteString()));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      throw new CorruptFileException(file, 0, e);
    }
  }

  /** Quarantines a corrupt manifest by renaming it, so that an operator can inspect it. */
  static void quarantine(Path directory) throws IOException {
    Files.move(directory.resolve(NAME), directory.resolve(CORRUPT_NAME), REPLACE_EXISTING);
    DurableFiles.forceDirectory(directory);
  }

  /** Returns a warning while a quarantined manifest exists; otherwise an empty list. */
  public static List<String> corruption(Path directory) {
    Path quarantined = directory.resolve(CORRUPT_NAME);
    return Files.exists(quarantined)
        ? List.of(
            "corrupt store manifest; missing frames and deletions are unknown: " + quarantined)
        : List.of();
  }
}
