package io.heliograph.storage.summary;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.storage.index.PageSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The in-memory part of a summary, and the layout of its file. Little-endian. Immutable.
 *
 * <pre>
 *   header     magic, u32 version, u32 crc32c of these
 *   sections   one after the other
 *   head       length and crc32c of each section, and the other components of this record
 *   tail       u32 length of the head, u32 its crc32c
 * </pre>
 *
 * @param locations the locations of the sections, in their order
 * @param indexBytes the offset in the data at which the index files end and the page file begins
 * @param termBits the number of bits of a term's hash that select its bucket
 * @param identifierBits the same for identifiers
 * @param identifierField the name of the identifier field; see {@link Identifiers#field}
 * @param whole the bounds of all pages, with a meaningless row count; empty if there are no pages
 */
record SummaryHead(
    List<Location> locations,
    long indexBytes,
    int termBits,
    int identifierBits,
    String identifierField,
    Optional<PageSummary> whole) {

  /** The sections, in file order. */
  enum Section {
    MANIFEST,
    PAGES,
    TALLY,
    BLOCKS,
    TERMS,
    IDENTIFIERS
  }

  /** Where a section is in the file. */
  record Location(long offset, int length, int crc32c) {}

  static final int HEADER_BYTES = 3 * Integer.BYTES;

  /** "HPSU" read as little-endian. */
  private static final int MAGIC = 0x55535048;

  private static final int VERSION = 1;
  private static final int TAIL_BYTES = 2 * Integer.BYTES;

  SummaryHead {
    locations = List.copyOf(locations);
  }

  Location location(Section section) {
    return locations.get(index(section));
  }

  @SuppressWarnings("EnumOrdinal") // the order of the sections is that of the file
  private static int index(Section section) {
    return section.ordinal();
  }

  static byte[] header() {
    ByteOutput out = new ByteOutput(HEADER_BYTES);
    out.u32(MAGIC);
    out.u32(VERSION);
    out.u32(Checksum.of(out.array(), 0, out.length()));
    return out.toByteArray();
  }

  /** Encodes the head and the tail. */
  byte[] encode() {
    ByteOutput out = new ByteOutput(256);
    for (Location location : locations) {
      out.varint(location.length());
      out.u32(location.crc32c());
    }
    out.varint(indexBytes);
    out.u8(termBits);
    out.u8(identifierBits);
    out.string(identifierField);
    out.u8(whole.isPresent() ? 1 : 0);
    whole.ifPresent(pages -> PageTable.encode(pages, out));
    int length = out.length();
    out.u32(length);
    out.u32(Checksum.of(out.array(), 0, length));
    return out.toByteArray();
  }

  /**
   * @throws CorruptFileException if the file is corrupt
   * @throws UnknownVersionException if another version of the program wrote it
   */
  static SummaryHead read(ReadableFile file) {
    checkHeader(file);
    long tailOffset = file.sizeBytes() - TAIL_BYTES;
    return Decoding.at(
        file.path(),
        tailOffset,
        () -> {
          ByteInput tail = new ByteInput(bytes(file, tailOffset, TAIL_BYTES));
          int length = tail.u32();
          if (length < 0 || length > tailOffset - HEADER_BYTES) {
            throw new CorruptBytesException(
                "invalid summary header length: " + length + " bytes (expected: within the file)");
          }
          Location head = new Location(tailOffset - length, length, tail.u32());
          return decode(new ByteInput(checked(file, head)), head.offset());
        });
  }

  static void checkHeader(ReadableFile file) {
    byte[] header = bytes(file, 0, HEADER_BYTES);
    ByteInput in = new ByteInput(header);
    int magic = in.u32();
    int version = in.u32();
    if (magic != MAGIC || in.u32() != Checksum.of(header, 0, 2 * Integer.BYTES)) {
      throw new CorruptFileException(file.path(), 0, "invalid header (expected: HPSU)");
    }
    UnknownVersionException.check(file.path(), version, VERSION);
  }

  private static SummaryHead decode(ByteInput in, long sectionsEnd) {
    List<Location> locations = new ArrayList<>();
    long offset = HEADER_BYTES;
    while (locations.size() < Section.values().length) {
      locations.add(new Location(offset, in.size(), in.u32()));
      offset += locations.getLast().length();
    }
    if (offset != sectionsEnd) {
      throw new CorruptBytesException(
          "summary sections end at the wrong offset: "
              + offset
              + " (expected: "
              + sectionsEnd
              + ")");
    }
    return new SummaryHead(
        locations,
        in.varint(),
        HashBuckets.decodeBits(in, locations.get(index(Section.TERMS))),
        HashBuckets.decodeBits(in, locations.get(index(Section.IDENTIFIERS))),
        in.string().intern(),
        in.u8() == 0 ? Optional.empty() : Optional.of(PageTable.decodeSummary(in)));
  }

  /** Reads the bytes at a location and verifies their checksum. */
  static byte[] checked(ReadableFile file, Location location) {
    byte[] bytes = bytes(file, location.offset(), location.length());
    check(file, location, Checksum.of(bytes, 0, bytes.length));
    return bytes;
  }

  static void check(ReadableFile file, Location location, int crc32c) {
    if (crc32c != location.crc32c()) {
      throw new CorruptFileException(
          file.path(),
          location.offset(),
          "summary section has the wrong crc32c: "
              + crc32c
              + " (expected: "
              + location.crc32c()
              + ")");
    }
  }

  private static byte[] bytes(ReadableFile file, long offset, int length) {
    byte[] bytes = new byte[length];
    file.read(offset, bytes, 0, length);
    return bytes;
  }
}
