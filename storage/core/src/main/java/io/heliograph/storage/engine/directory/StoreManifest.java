package io.heliograph.storage.engine.directory;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import io.heliograph.storage.LogEnds;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CorruptBytesException;
import io.heliograph.storage.engine.lane.LaneCount;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.DurableFiles;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.file.UnknownVersionException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The file that records a store's log position and its consumer's notes. See
 * docs/format/partition.md for the format.
 *
 * @param ends the frames that the log may delete
 * @param lanes the lane count for the frames after that position
 * @param notes the consumer's encoded notes
 */
// The notes are passed through, never compared.
@SuppressWarnings("ArrayRecordComponent")
public record StoreManifest(LogEnds ends, LaneCount lanes, byte[] notes) {

  /** The manifest of a store that has committed nothing, or that predates manifests. */
  static final StoreManifest NONE = new StoreManifest(LogEnds.NONE, LaneCount.ONE, new byte[0]);

  private static final String NAME = "manifest";

  /** No tenant's directory begins with a dot. */
  private static final String CORRUPT_NAME = ".manifest.damaged";

  private static final int MAGIC = 0x4d535048;
  private static final int VERSION_WITHOUT_LANES = 1;
  private static final int VERSION = 2;
  private static final int HEADER_LENGTH = 8;
  private static final int CHECKSUM_LENGTH = 4;

  /** The manifest path of the store in {@code directory}. The file may not exist. */
  public static Path file(Path directory) {
    return directory.resolve(NAME);
  }

  /** Replaces the manifest of the store in {@code directory}. */
  public void write(Path directory) {
    ByteOutput out = new ByteOutput(64 + notes.length);
    out.u32(MAGIC);
    // Versions without lane support can read the file if the store never had several lanes.
    boolean hasLanes = !lanes.equals(LaneCount.ONE);
    out.u32(hasLanes ? VERSION : VERSION_WITHOUT_LANES);
    out.varint(ends.positions().size());
    for (LogPosition end : ends.positions()) {
      out.varint(end.partition());
      out.varint(end.offset());
    }
    if (hasLanes) {
      out.varint(lanes.count());
      out.varint(lanes.sinceOffset());
    }
    out.byteString(notes);
    out.u32(checksum(out.array(), out.length()));
    Path file = directory.resolve(NAME);
    try {
      DurableFiles.writeAtomically(file, ByteBuffer.wrap(out.array(), 0, out.length()));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write store manifest: " + file, e);
    }
  }

  /**
   * Reads the manifest.
   *
   * @throws CorruptFileException if it is corrupt
   * @throws UnknownVersionException if another version of the program wrote it
   */
  static StoreManifest read(Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    if (!Files.isRegularFile(file)) {
      return NONE;
    }
    byte[] content = Files.readAllBytes(file);
    int end = content.length - CHECKSUM_LENGTH;
    if (end < HEADER_LENGTH
        || new ByteInput(content).u32() != MAGIC
        || new ByteInput(content, end).u32() != checksum(content, end)) {
      throw new CorruptFileException(file, 0, "invalid store manifest");
    }
    ByteInput in = new ByteInput(content, HEADER_LENGTH, end - HEADER_LENGTH);
    long version = new ByteInput(content, 4).u32();
    UnknownVersionException.check(file, version, VERSION_WITHOUT_LANES, VERSION);
    try {
      List<LogPosition> ends = new ArrayList<>();
      for (int remaining = in.count(); remaining > 0; remaining--) {
        ends.add(new LogPosition(in.size(), in.varint()));
      }
      LaneCount lanes = version == VERSION ? new LaneCount(in.size(), in.varint()) : LaneCount.ONE;
      return new StoreManifest(new LogEnds(ends), lanes, in.byteString());
    } catch (CorruptBytesException e) {
      throw new CorruptFileException(file, 0, e);
    }
  }

  private static int checksum(byte[] content, int length) {
    CRC32C crc = new CRC32C();
    crc.update(content, 0, length);
    return (int) crc.getValue();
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
