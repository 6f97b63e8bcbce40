package io.heliograph.base.inventory;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.hash.Hashing;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The file of an inventory. It lies outside the directory that it describes, so that it survives
 * the loss of that directory. An empty marker inside the directory reveals the loss of this file.
 * See docs/format/inventory.md.
 */
record InventoryFile(Path path, Path directory) {

  private static final CheckedFile FORMAT = new CheckedFile("HGIV", 2);

  /** A role's code is its index. */
  private static final List<Entry.Role> ROLES =
      List.of(Entry.Role.DATA, Entry.Role.MANIFEST, Entry.Role.LOST, Entry.Role.CORRUPT);

  /**
   * Returns no entries for a directory that never had an inventory.
   *
   * @throws NoSuchFileException if it had one
   */
  List<Entry> read() throws NoSuchFileException {
    Optional<List<Entry>> entries = FORMAT.read(path, this::decode);
    if (entries.isEmpty() && Files.exists(marker())) {
      throw new NoSuchFileException(path.toString());
    }
    return entries.orElse(List.of());
  }

  /** The empty file that withdraws an entry while there is no space to write the inventory. */
  Path tombstone(Path entry) {
    String name = directory.relativize(entry).toString();
    return path.resolveSibling(
        path.getFileName()
            + ".forgotten-"
            + Hashing.sha256().hashString(name, UTF_8).toString().substring(0, 32));
  }

  void write(Collection<Entry> entries) {
    FORMAT.write(path, encode(List.copyOf(entries)));
  }

  /** Creates the marker, if the directory exists. The inventory must be durable. */
  void mark() throws IOException {
    if (!Files.exists(marker()) && Files.isDirectory(directory)) {
      Files.createFile(marker());
    }
  }

  /** Returns the directory to the state of never having had an inventory. Needs no free space. */
  void delete() throws IOException {
    for (Path file : List.of(marker(), path)) {
      if (Files.deleteIfExists(file)) {
        DurableFiles.forceDirectory(file.resolveSibling("."));
      }
    }
  }

  private Path marker() {
    return directory.resolve(Inventory.MARKER);
  }

  private ByteOutput encode(List<Entry> entries) {
    ByteOutput out = new ByteOutput(128 * (1 + entries.size()));
    out.list(
        entries,
        entry -> {
          out.string(directory.relativize(entry.path()).toString());
          out.u8(ROLES.indexOf(entry.role()));
          out.u64(entry.revision().extent());
          out.u64(entry.revision().edits());
          out.u64(entry.endOffset());
          Content content = entry.content();
          out.string(content.tenant());
          out.u64(content.firstUnixNanos());
          out.u64(content.lastUnixNanos());
          out.u64(content.agedFromUnixNanos());
          out.string(content.unit());
          out.varint(content.items());
          out.varint(content.gaps().asRanges().size());
          for (Range<Long> gap : content.gaps().asRanges()) {
            out.u64(gap.lowerEndpoint());
            out.u64(gap.upperEndpoint());
          }
        });
    return out;
  }

  private List<Entry> decode(ByteInput in) {
    List<Entry> entries =
        in.list(() ->
            new Entry(
                resolve(in.string()),
                role(in.u8()),
                new Revision(in.u64(), in.u64()),
                in.u64(),
                new Content(
                    in.string(),
                    in.u64(),
                    in.u64(),
                    in.u64(),
                    in.string(),
                    in.varint(),
                    gaps(in))));
    return entries;
  }

  private static ImmutableRangeSet<Long> gaps(ByteInput in) {
    List<Range<Long>> gaps = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      long start = in.u64();
      long end = in.u64();
      if (end <= start) {
        throw new CorruptBytesException("a gap ends before its start");
      }
      gaps.add(Range.closedOpen(start, end));
    }
    return ImmutableRangeSet.unionOf(gaps);
  }

  /** Retention deletes what an entry names, so that must be inside the directory. */
  private Path resolve(String name) {
    if (name.startsWith("/") || name.indexOf(0) >= 0 || ("/" + name + "/").contains("/../")) {
      throw new CorruptBytesException("invalid file name: " + name);
    }
    return directory.resolve(name);
  }

  private static Entry.Role role(int code) {
    if (code >= ROLES.size()) {
      throw new CorruptBytesException("unknown role: " + code);
    }
    return ROLES.get(code);
  }
}
