package io.heliograph.cluster.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The directories and files of a snapshot. Names cannot escape the data directory. Immutable.
 *
 * @param offsets for each store, the log offset below which it needs no frames
 * @param directories the directories, parents first
 * @param files the files, which are requested by their index in this list
 */
public record SnapshotList(
    UUID id, Map<String, Long> offsets, List<String> directories, List<Entry> files) {

  /** The maximum size of an encoded list: about three million files. */
  static final int BYTES_MAX = 256 << 20;

  /** "HGSL". */
  private static final int MAGIC = 0x4c534748;

  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 8;
  private static final int CHECKSUM_BYTES = 4;
  private static final int NAME_BYTES_MAX = 1024;

  /** Keeps the sum of lengths from overflowing. */
  private static final long TOTAL_BYTES_MAX = 1L << 60;

  /** Printable ASCII, excluding spaces and characters that are path separators on some system. */
  private static final Pattern NAME_PART = Pattern.compile("[!-~&&[^/\\\\:]]{1,255}");

  /**
   * A file.
   *
   * @param name relative to the data directory, separated by slashes
   */
  public record Entry(String name, long lengthBytes) {}

  /**
   * Validates and copies the components.
   *
   * @throws IllegalArgumentException if a name or a length is invalid
   */
  public SnapshotList {
    offsets = ImmutableMap.copyOf(offsets);
    directories = List.copyOf(directories);
    files = List.copyOf(files);
    offsets.keySet().forEach(SnapshotList::checkName);
    Set<String> names = new HashSet<>();
    Set<String> parents = new HashSet<>();
    for (String directory : directories) {
      checkPath(directory, parents, names);
      parents.add(directory);
    }
    long total = 0;
    for (Entry file : files) {
      checkPath(file.name(), parents, names);
      if (file.lengthBytes() < 0 || file.lengthBytes() > TOTAL_BYTES_MAX - total) {
        throw new IllegalArgumentException(
            "invalid length of %s: %d (expected: 0 to 2^60 for all files)"
                .formatted(file.name(), file.lengthBytes()));
      }
      total += file.lengthBytes();
    }
  }

  private static void checkPath(String name, Set<String> parents, Set<String> names) {
    checkName(name);
    int slash = name.lastIndexOf('/');
    if (!names.add(name) || (slash >= 0 && !parents.contains(name.substring(0, slash)))) {
      throw new IllegalArgumentException(
          "invalid file name: '" + name + "' (expected: unique, and in a listed directory)");
    }
  }

  private static void checkName(String name) {
    boolean isValid =
        name.length() <= NAME_BYTES_MAX
            && Splitter.on('/')
                .splitToStream(name)
                .allMatch(part ->
                    NAME_PART.matcher(part).matches() && !part.equals(".") && !part.equals(".."));
    if (!isValid) {
      throw new IllegalArgumentException(
          "invalid file name: '"
              + Peer.printable(name)
              + "' (expected: a path inside the data directory)");
    }
  }

  /** The entries whose names match. The indexes of the files change. */
  SnapshotList only(Predicate<String> isWanted) {
    return new SnapshotList(
        id,
        offsets,
        directories.stream().filter(isWanted).toList(),
        files.stream().filter(file -> isWanted.test(file.name())).toList());
  }

  /** The total length of all files. */
  public long lengthBytes() {
    return files.stream().mapToLong(Entry::lengthBytes).sum();
  }

  /** Encodes the list for transfer. */
  public byte[] encode() {
    ByteOutput out = new ByteOutput(256 + 64 * files.size());
    out.u32(MAGIC);
    out.u32(VERSION);
    out.uuid(id);
    out.varint(offsets.size());
    offsets.forEach((store, offset) -> {
      out.byteString(store.getBytes(US_ASCII));
      out.u64(offset);
    });
    out.list(directories, directory -> out.byteString(directory.getBytes(US_ASCII)));
    out.list(
        files,
        file -> {
          out.byteString(file.name().getBytes(US_ASCII));
          out.u64(file.lengthBytes());
        });
    out.u32(Checksum.of(out.array(), 0, out.length()));
    return out.toByteArray();
  }

  /**
   * Decodes a list received from another server.
   *
   * @throws IOException if the bytes are not a list, have an unknown version, or are corrupt or
   *     invalid
   */
  public static SnapshotList decode(byte[] bytes) throws IOException {
    int end = bytes.length - CHECKSUM_BYTES;
    if (end < HEADER_BYTES || new ByteInput(bytes).u32() != MAGIC) {
      throw new IOException("response of " + bytes.length + " bytes is not a snapshot file list");
    }
    int version = new ByteInput(bytes, Integer.BYTES).u32();
    if (version != VERSION) {
      throw new IOException(
          "unsupported snapshot file list version: " + version + " (expected: " + VERSION + ")");
    }
    if (new ByteInput(bytes, end).u32() != Checksum.of(bytes, 0, end)) {
      throw new IOException("invalid snapshot file list: checksum mismatch");
    }
    try {
      return decode(new ByteInput(bytes, HEADER_BYTES, end - HEADER_BYTES));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      throw new IOException("invalid snapshot file list: " + e.getMessage(), e);
    }
  }

  private static SnapshotList decode(ByteInput in) {
    UUID id = in.uuid();
    Map<String, Long> offsets = new LinkedHashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      offsets.put(name(in), in.u64());
    }
    List<String> directories = in.list(() -> name(in));
    List<Entry> files = in.list(() -> new Entry(name(in), in.u64()));
    if (in.remaining() > 0) {
      throw new CorruptBytesException(
          "unexpected trailing bytes: " + in.remaining() + " (expected: 0)");
    }
    return new SnapshotList(id, offsets, directories, files);
  }

  private static String name(ByteInput in) {
    String name = new String(in.byteString(), US_ASCII);
    checkName(name);
    return name;
  }
}
