package io.heliograph.storage.index;

import static com.google.common.base.Preconditions.checkState;
import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.postings.PagePostingsFormat;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** Reads one commit of the index of a partition. Thread-safe. */
public final class PageIndexReader implements Closeable {

  private final DirectoryReader reader;
  private final long sizeBytes;
  private final @Nullable IndexDirectory owned;

  private PageIndexReader(DirectoryReader reader, long sizeBytes, @Nullable IndexDirectory owned) {
    this.reader = reader;
    this.sizeBytes = sizeBytes;
    this.owned = owned;
  }

  static PageIndexReader open(DirectoryReader reader) throws IOException {
    return new PageIndexReader(reader, sizeBytes(reader), null);
  }

  /**
   * Opens the index's newest commit, which must be newer than this one. It shares the unchanged
   * segments: opening them again would add memory mappings that last as long as the segment.
   */
  public PageIndexReader next() throws IOException {
    return open(requireNonNull(DirectoryReader.openIfChanged(reader), "no newer commit"));
  }

  /* Call only while the commit is the latest; its files may be deleted afterwards. */
  private static long sizeBytes(DirectoryReader reader) throws IOException {
    long bytes = 0;
    for (String file : reader.getIndexCommit().getFileNames()) {
      bytes += reader.directory().fileLength(file);
    }
    return bytes;
  }

  /** Opens the last commit of an index that has no writer. */
  public static PageIndexReader open(Path path) throws IOException {
    IndexDirectory directory = IndexDirectory.open(path);
    try {
      DirectoryReader reader = directory.readCommit(() -> DirectoryReader.open(directory));
      return new PageIndexReader(reader, sizeBytes(reader), directory);
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  /**
   * Opens an index whose files are read by position. It does not need to be closed.
   *
   * @param files the files by name
   */
  public static PageIndexReader open(Map<String, ReadableFile> files) throws IOException {
    return open(DirectoryReader.open(new ReadOnlyDirectory(files)));
  }

  /**
   * The user data of the last commit, read without opening the index; empty if there is none.
   *
   * @throws org.apache.lucene.index.IndexFormatTooNewException if a newer Lucene wrote it
   * @throws org.apache.lucene.index.IndexFormatTooOldException if an older one did
   */
  public static Map<String, String> lastCommit(Path path) throws IOException {
    return hasCommit(path) ? readLastCommit(path).getUserData() : Map.of();
  }

  /** Names of the files that the last commit consists of. */
  public static Set<String> filesOfLastCommit(Path path) throws IOException {
    return Set.copyOf(readLastCommit(path).files(true));
  }

  private static SegmentInfos readLastCommit(Path path) throws IOException {
    try (IndexDirectory directory = IndexDirectory.open(path)) {
      return directory.readCommit(() -> SegmentInfos.readLatestCommit(directory));
    }
  }

  /** Whether there is a commit on disk. */
  public static boolean hasCommit(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return false;
    }
    try (IndexDirectory directory = IndexDirectory.open(path)) {
      return DirectoryReader.indexExists(directory);
    }
  }

  /**
   * Reads every file of the index.
   *
   * @throws IOException if a checksum does not match
   */
  public void verify() throws IOException {
    for (LeafReaderContext leaf : reader.leaves()) {
      leaf.reader().checkIntegrity();
    }
  }

  List<LeafReaderContext> segments() {
    return reader.leaves();
  }

  /** The number of distinct term hashes in a merged index. */
  public long hashCount() throws IOException {
    Terms terms = mergedTerms();
    return terms == null ? 0 : terms.size();
  }

  /** Visits the term hashes of a merged index in ascending unsigned order. */
  public void forEachHash(IntConsumer visitor) throws IOException {
    Terms terms = mergedTerms();
    TermsEnum hashes = terms == null ? TermsEnum.EMPTY : terms.iterator();
    for (BytesRef term = hashes.next(); term != null; term = hashes.next()) {
      visitor.accept(PagePostingsFormat.hash(term));
    }
  }

  private @Nullable Terms mergedTerms() throws IOException {
    List<LeafReaderContext> segments = segments();
    checkState(
        segments.size() <= 1, "too many index segments: %s (expected: 1 at most)", segments.size());
    return segments.isEmpty() ? null : segments.getFirst().reader().terms(PagePostingsFormat.FIELD);
  }

  /** The total size of the commit's files. */
  public long sizeBytes() {
    return sizeBytes;
  }

  public int pageCount() {
    return reader.numDocs();
  }

  /**
   * The pages that can contain a match and have event times in [minTime, maxTime], both inclusive,
   * in no particular order.
   */
  public List<PageAddress> candidates(
      Candidates candidates, long minTimeUnixNanos, long maxTimeUnixNanos) throws IOException {
    List<PageAddress> found = new ArrayList<>();
    for (LeafReaderContext leaf : reader.leaves()) {
      BitSet pages = SegmentCandidates.of(leaf.reader(), candidates);
      if (!pages.isEmpty()) {
        collect(leaf.reader(), pages, minTimeUnixNanos, maxTimeUnixNanos, found);
      }
    }
    return found;
  }

  /**
   * Sums the tallies of the pages that {@code isWhole} accepts, producing one tally per segment.
   *
   * @return the other pages with event times in [minTime, maxTime], and those without a tally, in
   *     no particular order
   */
  public List<PageAddress> tally(
      long minTimeUnixNanos,
      long maxTimeUnixNanos,
      Predicate<PageSummary> isWhole,
      Consumer<RowCounts> tallies)
      throws IOException {
    List<PageAddress> others = new ArrayList<>();
    for (LeafReaderContext leaf : reader.leaves()) {
      SummaryReader summaries = new SummaryReader(leaf.reader());
      TallySum sum = new TallySum(leaf.reader());
      Bits present = leaf.reader().getLiveDocs();
      for (int page = 0; page < leaf.reader().maxDoc(); page++) {
        if (isPresent(present, page) && summaries.meets(page, minTimeUnixNanos, maxTimeUnixNanos)) {
          PageAddress address = summaries.address(page);
          if (!isWhole.test(address.summary()) || !sum.add(page, address.summary().rowCount())) {
            others.add(address);
          }
        }
      }
      tallies.accept(sum.tally());
    }
    return others;
  }

  /**
   * Whether a page has not been removed.
   *
   * @param present the live documents; null if no page was removed
   */
  private static boolean isPresent(@Nullable Bits present, int page) {
    return present == null || present.get(page);
  }

  private static void collect(
      LeafReader leaf, BitSet pages, long minTime, long maxTime, List<PageAddress> found)
      throws IOException {
    SummaryReader summaries = new SummaryReader(leaf);
    for (int page = pages.nextSetBit(0); page >= 0; page = pages.nextSetBit(page + 1)) {
      if (summaries.meets(page, minTime, maxTime)) {
        found.add(summaries.address(page));
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (IndexDirectory closed = owned) {
      reader.close();
    }
  }
}
