package io.heliograph.storage.summary;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.summary.SummaryHead.Location;
import io.heliograph.storage.summary.SummaryHead.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads a summary. Only its head is held in memory. Other parts are verified when read, and a
 * checksum mismatch throws {@link CorruptFileException}. Thread-safe.
 */
public final class PartitionSummary implements AutoCloseable {

  /** Name of the file. */
  public static final String FILE_NAME = "summary";

  private final ReadableFile file;
  private final SummaryHead head;
  private final HashBuckets terms;
  private final HashBuckets identifiers;

  private PartitionSummary(ReadableFile file, SummaryHead head) {
    this.file = file;
    this.head = head;
    this.terms = new HashBuckets(file, head.location(Section.TERMS), head.termBits());
    this.identifiers =
        new HashBuckets(file, head.location(Section.IDENTIFIERS), head.identifierBits());
  }

  /**
   * Maps the file, which takes no file descriptor.
   *
   * @throws UnknownVersionException if another version of the program wrote it
   */
  public static PartitionSummary open(Path path) throws IOException {
    return open(ReadableFile.open(path));
  }

  /** As {@link #open(Path)}. Takes ownership of the file, also if it fails. */
  public static PartitionSummary open(ReadableFile file) {
    try {
      return new PartitionSummary(file, SummaryHead.read(file));
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Throws as {@link #open} does if another version of the program wrote the file. */
  public static void checkVersion(Path path) throws IOException {
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      SummaryHead.checkHeader(file);
    }
  }

  /** Verifies the checksums of all sections. */
  public void verify() throws IOException {
    for (Location location : head.locations()) {
      int crc32c = FileChunks.checksum(new FilePart(file, location.offset(), location.length()));
      SummaryHead.check(file, location, crc32c);
    }
  }

  /** The bytes of the manifest that the partition had on the server that packed it. */
  public byte[] manifest() {
    return SummaryHead.checked(file, head.location(Section.MANIFEST));
  }

  /** Where the files of the index end in the partition's data, and the page file begins. */
  public long indexBytes() {
    return head.indexBytes();
  }

  /** A view of the index files in the partition's data that verifies checksums on every read. */
  public ReadableFile index(ReadableFile data) {
    Location checksums = head.location(Section.BLOCKS);
    return new CheckedBlocks(
        new FilePart(data, 0, indexBytes()),
        new FilePart(file, checksums.offset(), checksums.length()));
  }

  /** Whether any page can contain a match; true if in doubt. */
  public boolean canMatch(TermProbe probe) {
    Optional<PageSummary> whole = head.whole();
    return whole.isPresent() && whole.get().canMatch(probe.candidates(), term -> has(term, probe));
  }

  private boolean has(Candidates.Term term, TermProbe probe) {
    long hash = probe.hash(term);
    boolean isIdentifier = term.term().length() > 0 && term.field().equals(head.identifierField());
    return (!isIdentifier || identifiers.has((int) hash, probe.buffer()))
        && terms.has((int) (hash >>> Integer.SIZE), probe.buffer());
  }

  /** All pages, in no particular order. */
  public List<PageAddress> pages() {
    return decode(Section.PAGES, PageTable::decodePages);
  }

  /**
   * Passes the sum of the pages' tallies to the consumer, if all pages qualify.
   *
   * @param isWhole tests a page by its time and log offset bounds
   * @return the pages without a tally; empty if not all pages qualify
   */
  public Optional<List<PageAddress>> tally(
      Predicate<PageSummary> isWhole, Consumer<RowCounts> sum) {
    if (head.whole().filter(isWhole).isEmpty()) {
      return Optional.empty();
    }
    record Tallied(RowCounts sum, List<PageAddress> others) {}
    Tallied tallied =
        decode(
            Section.TALLY, in -> new Tallied(PageTable.decodeTally(in), PageTable.decodePages(in)));
    sum.accept(tallied.sum());
    return Optional.of(tallied.others());
  }

  private <T> T decode(Section section, Function<ByteInput, T> decoder) {
    Location location = head.location(section);
    ByteInput in = new ByteInput(SummaryHead.checked(file, location));
    return Decoding.at(file.path(), location.offset(), () -> decoder.apply(in));
  }

  @Override
  public void close() {
    file.close();
  }
}
