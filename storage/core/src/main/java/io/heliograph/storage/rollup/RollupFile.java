package io.heliograph.storage.rollup;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Writes and reads the file of a rollup; docs/format/rollup.md describes it. An instance decodes
 * one file's directory, and is confined to one thread.
 */
final class RollupFile<H> {

  private final RollupFormat<H> format;
  private final ReadableFile file;

  /** The position of the next table. Tables are stored in the order of the directory. */
  private long position;

  private RollupFile(RollupFormat<H> format, ReadableFile file, long position) {
    this.format = format;
    this.file = file;
    this.position = position;
  }

  /** Publishes the file, creating its directory if necessary. */
  static <H> void write(Path path, RollupFormat<H> format, Rollup<H> rollup) throws IOException {
    ByteOutput directory = new ByteOutput(1 << 12);
    List<byte[]> tables = new ArrayList<>();
    directory.varint(rollup.coverage().endOffset());
    directory.u64(rollup.coverage().fingerprint());
    directory.u64(rollup.coverage().revision());
    format.encode(rollup.header(), directory);
    List<TimeSlice> hours =
        rollup.hours().stream().map(hour -> hour.summed(format.summaries())).toList();
    encode(hours, format, directory, tables);
    byte[] checked = format.current().encode(directory);
    ByteOutput out =
        new ByteOutput(
            Integer.BYTES + checked.length + tables.stream().mapToInt(table -> table.length).sum());
    out.u32(checked.length);
    out.bytes(checked);
    tables.forEach(out::bytes);
    Files.createDirectories(requireNonNull(path.getParent()));
    DurableFiles.writeAtomically(path, ByteBuffer.wrap(out.array(), 0, out.length()));
  }

  private static void encode(
      List<TimeSlice> slices, RollupFormat<?> format, ByteOutput directory, List<byte[]> tables) {
    directory.varint(slices.size());
    for (TimeSlice slice : slices) {
      directory.u64(slice.firstUnixNanos());
      directory.varint(slice.lastUnixNanos() - slice.firstUnixNanos());
      directory.varint(slice.rowCount());
      for (SliceTable table : slice.tables()) {
        byte[] bytes = isOmitted(format, slice.parts()) ? new byte[0] : table.bytes().get();
        directory.varint(bytes.length);
        directory.u32(Checksum.of(bytes, 0, bytes.length));
        tables.add(bytes);
      }
      encode(slice.parts(), format, directory, tables);
    }
  }

  private static boolean isOmitted(RollupFormat<?> format, List<TimeSlice> parts) {
    return format.omitsRepeatedTables() && parts.size() == 1;
  }

  /**
   * Opens a file and passes its rollup to a function, during which its tables can be read.
   *
   * @throws java.nio.file.NoSuchFileException if there is no such file
   * @throws io.heliograph.base.file.StorageException if the file is corrupt, has another version or
   *     cannot be read
   */
  static <H, T> T read(Path path, RollupFormat<H> format, Function<Rollup<H>, T> reader)
      throws IOException {
    // Not mapped: a query reads only a few ranges of it.
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      return read(file, format, reader);
    }
  }

  /** As {@link #read(Path, RollupFormat, Function)}, for a file that is open. */
  static <H, T> T read(ReadableFile file, RollupFormat<H> format, Function<Rollup<H>, T> reader) {
    int length = new ByteInput(file.read(0, Integer.BYTES)).u32();
    byte[] directory = file.read(Integer.BYTES, length);
    RollupFile<H> decoder = new RollupFile<>(format, file, (long) Integer.BYTES + length);
    return reader.apply(format.current().decode(file.path(), directory, decoder::rollup));
  }

  private Rollup<H> rollup(ByteInput in) {
    Coverage coverage = new Coverage(in.varint(), in.u64(), in.u64());
    return new Rollup<>(coverage, format.decode(in), slices(in, 0));
  }

  private List<TimeSlice> slices(ByteInput in, int level) {
    List<TimeSlice> slices = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      if (level == TimeSlice.WIDTHS.size()) {
        throw new CorruptBytesException(
            "invalid rollup: a time slice of the smallest width is subdivided");
      }
      slices.add(slice(in, level));
    }
    return slices;
  }

  private TimeSlice slice(ByteInput in, int level) {
    long first = in.u64();
    long last = first + in.varint();
    long rowCount = in.varint();
    List<SliceTable> tables = new ArrayList<>();
    while (tables.size() < format.tableCount()) {
      tables.add(table(in));
    }
    List<TimeSlice> parts = slices(in, level + 1);
    return new TimeSlice(
        first,
        last,
        rowCount,
        isOmitted(format, parts) ? parts.getFirst().tables() : tables,
        parts,
        0);
  }

  private SliceTable table(ByteInput in) {
    long from = position;
    int length = in.size();
    int checksum = in.u32();
    position += length;
    return new SliceTable(
        length,
        () -> {
          byte[] bytes = file.read(from, length);
          if (Checksum.of(bytes, 0, length) != checksum) {
            throw new CorruptFileException(
                file.path(), from, "checksum mismatch in a rollup's slice");
          }
          return bytes;
        });
  }
}
