package io.heliograph.storage.index;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.budget.Charge;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.LogByteSizeMergePolicy;
import org.apache.lucene.index.SerialMergeScheduler;
import org.apache.lucene.index.SlowCodecReaderWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Writes the index of one partition. Merges run on the calling thread, so there is no background
 * activity. Confined to the thread of its owner.
 */
public final class PageIndexWriter implements Closeable {

  /** The buffer size for terms and tallies at which a segment is flushed without a commit. */
  private static final long BUFFER_BYTES = 32L << 20;

  /** A smaller buffer is kept even if the process has no memory free. */
  private static final long BUFFER_BYTES_MIN = 4L << 20;

  /** The number of similarly sized segments that are merged into one. */
  private static final int MERGE_FACTOR = 16;

  /**
   * A smaller segment is one compound file, which takes one memory mapping instead of five. The
   * open partitions of 500 tenants have up to 15,000 segments, and Linux allows 65,530 mappings by
   * default.
   */
  private static final int COMPOUND_SEGMENT_MIB_MAX = 1;

  /** The memory of Lucene's writer, and of a buffer's initial arrays. */
  private static final long WRITER_BYTES = 32 << 10;

  private final IndexDirectory directory;

  /** Null after {@link #release}, until the next change. */
  private @Nullable IndexWriter writer;

  private PageBuffer buffer = new PageBuffer();
  private final Charge memory = new Charge("index");

  private PageIndexWriter(IndexDirectory directory, IndexWriter writer) {
    this.directory = directory;
    this.writer = writer;
  }

  /** Opens an index at its last commit, discarding later additions, or creates an empty index. */
  public static PageIndexWriter open(Path path) throws IOException {
    IndexDirectory directory = IndexDirectory.open(path);
    try {
      directory.deleteOlderCommits();
      return new PageIndexWriter(
          directory, directory.readCommit(() -> new IndexWriter(directory.forWriter(), config())));
    } catch (IOException | RuntimeException e) {
      directory.close();
      throw e;
    }
  }

  private static IndexWriterConfig config() {
    LogByteSizeMergePolicy merges = new LogByteSizeMergePolicy();
    merges.setMergeFactor(MERGE_FACTOR);
    merges.setNoCFSRatio(1);
    merges.setMaxCFSSegmentSizeMB(COMPOUND_SEGMENT_MIB_MAX);
    return new IndexWriterConfig()
        .setCodec(new PageIndexCodec())
        .setMergePolicy(merges)
        .setMergeScheduler(new SerialMergeScheduler())
        .setUseCompoundFile(false)
        .setCommitOnClose(false);
  }

  private IndexWriter writer() throws IOException {
    if (writer == null) {
      writer = new IndexWriter(directory.forWriter(), config());
    }
    return writer;
  }

  /** The memory that {@link #release} frees. */
  public long sizeBytes() {
    return writer == null && buffer.pageCount() == 0 ? 0 : WRITER_BYTES + buffer.sizeBytes();
  }

  /** Frees the writer's memory until the next change, and discards uncommitted changes. */
  public void release() throws IOException {
    IndexWriter open = writer;
    writer = null;
    buffer = new PageBuffer();
    memory.close();
    if (open != null) {
      open.rollback();
    }
  }

  /** The user data of the last {@link #commit}; empty for a new index. */
  public Map<String, String> lastCommit() throws IOException {
    Map<String, String> state = new HashMap<>();
    Iterable<Map.Entry<String, String>> data = writer().getLiveCommitData();
    if (data != null) {
      data.forEach(entry -> state.put(entry.getKey(), entry.getValue()));
    }
    return state;
  }

  /**
   * Adds a page; neither terms nor address are retained.
   *
   * @param tally the tally of the page's rows, or {@link RowCounts#NONE}
   */
  public void add(PageTerms terms, PageAddress page, RowCounts tally) throws IOException {
    buffer.add(terms, page, tally);
    memory.set(buffer.sizeBytes());
    if (buffer.sizeBytes()
        >= Math.clamp(ProcessBudget.MEMORY.freeBytes(), BUFFER_BYTES_MIN, BUFFER_BYTES)) {
      writeBuffer();
    }
  }

  /**
   * Adds pages of another index, with their terms and tallies.
   *
   * @param offsets maps old page offsets to new ones; other pages are omitted
   */
  public void addMoved(PageIndexReader pages, Map<Long, Long> offsets) throws IOException {
    for (LeafReaderContext leaf : pages.segments()) {
      MovedPages moved = new MovedPages(SlowCodecReaderWrapper.wrap(leaf.reader()), offsets);
      if (moved.numDocs() > 0) {
        writer().addIndexes(moved);
      }
    }
  }

  /** Removes the pages with the given offsets. */
  public void remove(Collection<Long> offsets) throws IOException {
    writeBuffer();
    long[] values = offsets.stream().mapToLong(Long::longValue).toArray();
    writer().deleteDocuments(NumericDocValuesField.newSlowSetQuery(PageFields.OFFSET, values));
  }

  private void writeBuffer() throws IOException {
    if (buffer.pageCount() > 0) {
      writer().addIndexes(new PageBufferReader(buffer));
      buffer.clear();
      memory.close();
    }
  }

  /** Makes everything added durable, together with {@code state}. */
  public void commit(Map<String, String> state) throws IOException {
    writeBuffer();
    writer().setLiveCommitData(Map.copyOf(state).entrySet());
    writer().commit();
  }

  /** Merges everything into one segment; durable with the next commit. */
  public void mergeAll() throws IOException {
    writeBuffer();
    // A sealed partition has no compound file.
    writer().getConfig().getMergePolicy().setNoCFSRatio(0);
    writer().forceMerge(1);
  }

  /**
   * Reads every file of the last commit.
   *
   * @throws IOException if a checksum does not match
   */
  public void verify() throws IOException {
    try (PageIndexReader commit = reader()) {
      commit.verify();
    }
  }

  /** A reader of the last commit. */
  public PageIndexReader reader() throws IOException {
    return PageIndexReader.open(DirectoryReader.open(directory));
  }

  /** Closes the writer and discards uncommitted changes. */
  @Override
  public void close() throws IOException {
    try (directory) {
      release();
    }
  }
}
