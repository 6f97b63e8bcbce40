package io.heliograph.tracestore.rollup;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CheckedFile;
import io.heliograph.storage.encoding.Checksum;
import io.heliograph.storage.encoding.CorruptBytesException;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.DurableFiles;
import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.page.Bytes;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.RedKey;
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
final class RollupFile {

  private static final CheckedFile DIRECTORY = new CheckedFile("HGRU", 3);

  /** Has no generation, because its calls were not joined across pages. */
  private static final CheckedFile DIRECTORY_V2 = new CheckedFile("HGRU", 2);

  private static final int SPANS = 0;
  private static final int CALLS = 1;

  private final ReadableFile file;

  /** The position of the next cells, which are stored in the order of the directory. */
  private long position;

  private RollupFile(ReadableFile file, long position) {
    this.file = file;
    this.position = position;
  }

  /** Publishes the file, creating its directory if necessary. */
  static void write(Path path, Rollup rollup) throws IOException {
    ByteOutput directory = new ByteOutput(1 << 12);
    ByteOutput cells = new ByteOutput(1 << 16);
    directory.varint(rollup.coverage().endOffset());
    directory.u64(rollup.coverage().fingerprint());
    directory.u64(rollup.coverage().revision());
    directory.varint(rollup.generation());
    directory.varint(rollup.keys().size());
    rollup.keys().forEach(key -> encode(key, directory));
    encode(rollup.hours(), directory, cells);
    byte[] checked = DIRECTORY.encode(directory);
    ByteOutput out = new ByteOutput(Integer.BYTES + checked.length + cells.length());
    out.u32(checked.length);
    out.bytes(checked);
    out.bytes(cells);
    Files.createDirectories(requireNonNull(path.getParent()));
    DurableFiles.writeAtomically(path, ByteBuffer.wrap(out.array(), 0, out.length()));
  }

  private static void encode(RedKey key, ByteOutput out) {
    out.string(key.environment());
    switch (key) {
      case RedKey.Spans spans -> {
        out.u8(SPANS);
        out.byteString(spans.service().unsafeArray());
        out.byteString(spans.name().unsafeArray());
        out.zigzag(spans.kind());
      }
      case RedKey.Calls calls -> {
        out.u8(CALLS);
        calls.from().encode(out);
        calls.to().encode(out);
        calls.peer().encode(out);
        out.u8(calls.isPeerQualified() ? 1 : 0);
      }
    }
  }

  private static void encode(List<TimeSlice> slices, ByteOutput directory, ByteOutput cells) {
    directory.varint(slices.size());
    for (TimeSlice slice : slices) {
      directory.u64(slice.firstUnixNanos());
      directory.varint(slice.lastUnixNanos() - slice.firstUnixNanos());
      directory.varint(slice.spanCount());
      for (Cells table : List.of(slice.spans(), slice.calls())) {
        byte[] bytes = table.bytes().get();
        directory.varint(bytes.length);
        directory.u32(Checksum.of(bytes, 0, bytes.length));
        cells.bytes(bytes);
      }
      encode(slice.parts(), directory, cells);
    }
  }

  /**
   * Opens a file and passes its rollup to a function, during which its cells can be read.
   *
   * @throws java.nio.file.NoSuchFileException if there is no such file
   * @throws io.heliograph.storage.file.StorageException if the file is corrupt, has another version
   *     or cannot be read
   */
  static <T> T read(Path path, Function<Rollup, T> reader) throws IOException {
    // Not mapped: a query reads only a few ranges of it.
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      int length = new ByteInput(read(file, 0, Integer.BYTES)).u32();
      byte[] directory = read(file, Integer.BYTES, length);
      RollupFile decoder = new RollupFile(file, (long) Integer.BYTES + length);
      boolean isV2 = length > Integer.BYTES && directory[Integer.BYTES] == DIRECTORY_V2.version();
      CheckedFile format = isV2 ? DIRECTORY_V2 : DIRECTORY;
      return reader.apply(format.decode(path, directory, in -> decoder.rollup(in, isV2)));
    }
  }

  private static byte[] read(ReadableFile file, long position, int length) {
    if (length < 0 || position + length > file.sizeBytes()) {
      throw new CorruptFileException(file.path(), position, "rollup is truncated");
    }
    byte[] bytes = new byte[length];
    file.read(position, bytes, 0, length);
    return bytes;
  }

  private Rollup rollup(ByteInput in, boolean isV2) {
    Coverage coverage = new Coverage(in.varint(), in.u64(), in.u64());
    long generation = isV2 ? 0 : in.varint();
    List<RedKey> keys = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      keys.add(key(in));
    }
    return new Rollup(coverage, generation, keys, slices(in, 0));
  }

  private static RedKey key(ByteInput in) {
    String environment = in.string();
    return in.size("table of a key", CALLS) == SPANS
        ? new RedKey.Spans(
            environment,
            Bytes.copyOf(in.byteString()),
            Bytes.copyOf(in.byteString()),
            (int) in.zigzag())
        : new RedKey.Calls(
            environment,
            GraphNode.decode(in),
            GraphNode.decode(in),
            GraphNode.decode(in),
            in.size("qualified peer", 1) == 1);
  }

  private List<TimeSlice> slices(ByteInput in, int level) {
    List<TimeSlice> slices = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      if (level == TimeSlice.WIDTHS_NANOS.size()) {
        throw new CorruptBytesException(
            "invalid rollup: a time slice of the smallest width is subdivided");
      }
      long first = in.u64();
      slices.add(
          new TimeSlice(
              first,
              first + in.varint(),
              in.varint(),
              cells(in),
              cells(in),
              slices(in, level + 1),
              0));
    }
    return slices;
  }

  private Cells cells(ByteInput in) {
    long from = position;
    int length = in.size();
    int checksum = in.u32();
    position += length;
    return new Cells(
        length,
        () -> {
          byte[] bytes = read(file, from, length);
          if (Checksum.of(bytes, 0, length) != checksum) {
            throw new CorruptFileException(file.path(), from, "checksum mismatch in rollup cells");
          }
          return bytes;
        });
  }
}
