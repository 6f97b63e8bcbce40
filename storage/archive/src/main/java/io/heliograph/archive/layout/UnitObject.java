package io.heliograph.archive.layout;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;

/**
 * The object of a unit.
 *
 * <pre>
 * │ data │ checked: CRC32C of the data u32, length of the summary u64, its CRC32C u32 │ summary │
 * </pre>
 */
public final class UnitObject {

  private static final CheckedFile FORMAT = new CheckedFile("HGUO", 1);
  private static final int MIDDLE_BYTES = new Middle(0, 0, 0).encode().length;

  private record Middle(int dataCrc, long summaryBytes, int summaryCrc) {

    byte[] encode() {
      ByteOutput out = new ByteOutput(16);
      out.u32(dataCrc);
      out.u64(summaryBytes);
      out.u32(summaryCrc);
      return FORMAT.encode(out);
    }
  }

  private UnitObject() {}

  /** Uploads a unit under a key of its own. */
  public static RemoteObject write(ObjectStore store, String key, PackedUnit unit)
      throws IOException {
    try (ReadableFile summaryFile = ReadableFile.open(unit.summary())) {
      JoinedContent.Part data = JoinedContent.Part.of(unit.data());
      JoinedContent.Part summary = JoinedContent.Part.of(summaryFile);
      Middle middle =
          new Middle(
              new JoinedContent(List.of(data)).crc(),
              summary.sizeBytes(),
              new JoinedContent(List.of(summary)).crc());
      store.put(
          key, new JoinedContent(List.of(data, JoinedContent.Part.of(middle.encode()), summary)));
      return new RemoteObject(key, data.sizeBytes());
    }
  }

  /**
   * Downloads the summary. After an exception, the bytes written to {@code target} must be
   * discarded.
   *
   * @throws java.nio.file.NoSuchFileException if the object does not exist
   * @throws CorruptFileException if the object is corrupt
   */
  public static void readSummary(ObjectStore store, RemoteObject object, OutputStream target)
      throws IOException {
    Middle middle = middle(store, object);
    long summaryOffset = object.sizeBytes() + MIDDLE_BYTES;
    copy(store, object.key(), summaryOffset, middle.summaryBytes(), middle.summaryCrc(), target);
  }

  /** Reads the data and compares it with its checksum; fails as {@link #readSummary} does. */
  public static void verifyData(ObjectStore store, RemoteObject object) throws IOException {
    int crc = middle(store, object).dataCrc();
    copy(store, object.key(), 0, object.sizeBytes(), crc, OutputStream.nullOutputStream());
  }

  private static Middle middle(ObjectStore store, RemoteObject object) throws IOException {
    try (InputStream in = store.read(object.key(), object.sizeBytes(), MIDDLE_BYTES)) {
      return FORMAT.decode(
          Path.of(object.key()),
          in.readNBytes(MIDDLE_BYTES),
          content -> new Middle(content.u32(), content.u64(), content.u32()));
    }
  }

  private static void copy(
      ObjectStore store, String key, long offset, long length, int crc, OutputStream target)
      throws IOException {
    try (CheckedRange range = CheckedRange.open(store, key, offset, length)) {
      range.copy(length, target);
      range.check(crc);
    }
  }
}
