package io.heliograph.storage.partition;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.index.PageIndexWriter;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.partition.format.PageFileChecks;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PageFileWriter;
import io.heliograph.storage.partition.format.PartitionFrames;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionState;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A partition that pages are appended to.
 *
 * <p>Committed pages survive a crash. Later pages are lost and replayed from the log. After any
 * disk failure the partition rejects writes and must be reopened, because the effect of a failed
 * write or fsync is unknown. Confined to the thread of its stripe, except that {@code
 * PartitionSealer} takes over a closed partition.
 */
public final class LivePartition implements Closeable {

  public static final String INDEX = "index";

  private final Path directory;
  private final PartitionId id;
  private final PageFileWriter pages;
  private final PageIndexWriter index;
  private final ReadableFile readable;
  private final RefCount readableLeases;
  private PartitionState state;
  private PartitionReader reader;
  private boolean failed;
  private boolean closed;

  private LivePartition(
      Path directory,
      PartitionId id,
      PageFileWriter pages,
      PageIndexWriter index,
      ReadableFile readable,
      PartitionState state)
      throws IOException {
    this.directory = directory;
    this.id = id;
    this.pages = pages;
    this.index = index;
    this.readable = readable;
    this.readableLeases = new RefCount(readable::close);
    this.state = state;
    this.reader = newReader(index.reader());
  }

  /** Creates a new partition in {@code parent}, with an empty first commit. */
  public static LivePartition create(Path parent, PartitionId id) {
    return createAt(parent.resolve(id.directoryName()), id);
  }

  /** Creates a new partition in a directory of any name. */
  public static LivePartition createAt(Path directory, PartitionId id) {
    try {
      DurableFiles.createDirectories(directory);
      PageFileWriter.create(directory.resolve(PageFileLayout.FILE_NAME), id).close();
      Files.createDirectory(directory.resolve(INDEX));
      DurableFiles.forceDirectory(directory);
      try (PageIndexWriter index = PageIndexWriter.open(directory.resolve(INDEX))) {
        index.commit(PartitionState.empty(id).toUserData());
      }
      return open(directory, id);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot create partition: " + directory, e);
    }
  }

  /**
   * Opens a partition at its last commit, verifies its index, and truncates any later writes.
   *
   * @throws CorruptFileException if committed data is missing
   */
  static LivePartition recover(Path directory, PartitionId id) throws IOException {
    // A killed process may not have fsynced its last commit. Make it durable before relying on it.
    DurableFiles.forceDirectory(directory.resolve(INDEX));
    LivePartition partition = open(directory, id);
    try {
      partition.index.verify();
      partition.index.release();
      return partition;
    } catch (IOException | RuntimeException e) {
      partition.close();
      throw e;
    }
  }

  private static LivePartition open(Path directory, PartitionId id) throws IOException {
    Path indexDirectory = directory.resolve(INDEX);
    PageIndexWriter index = PageIndexWriter.open(indexDirectory);
    try {
      PartitionState state = PartitionState.ofUserData(indexDirectory, index.lastCommit());
      Path file = directory.resolve(PageFileLayout.FILE_NAME);
      PageFileChecks.check(file, id, state.pageFileLength());
      PageFileWriter pages = PageFileWriter.openAt(file, state.pageFileLength());
      try {
        return new LivePartition(
            directory, id, pages, index, ReadableFile.openGrowing(file), state);
      } catch (IOException | RuntimeException e) {
        pages.close();
        throw e;
      }
    } catch (IllegalArgumentException e) {
      index.close();
      throw new CorruptFileException(directory, 0, e);
    } catch (IOException | RuntimeException e) {
      index.close();
      throw e;
    }
  }

  private PartitionReader newReader(PageIndexReader commit) {
    readableLeases.retain();
    return new PartitionReader(
        directory,
        id,
        state,
        readable,
        new LocalIndex(
            directory, () -> new LocalIndex.Lease(commit, () -> {}), commit.sizeBytes(), false),
        ThinnedParts.NONE,
        () -> {
          closeUnchecked(commit);
          readableLeases.release();
        });
  }

  private static void closeUnchecked(Closeable resource) {
    try {
      resource.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public PartitionId id() {
    return id;
  }

  public Path directory() {
    return directory;
  }

  /** The state including all added pages, committed or not. */
  public PartitionState state() {
    return state;
  }

  /** A reader of the last commit. A caller must retain it to use it beyond the next commit. */
  public PartitionReader reader() {
    return reader;
  }

  /** The memory for indexing the pages since the last commit. */
  public long writerBytes() {
    return index.sizeBytes();
  }

  /** Appends and indexes a page, which can be read at once and is durable with the next commit. */
  public PageAddress append(
      ByteBuffer page, PageTerms terms, PageSummary summary, RowCounts tally) {
    checkUsable();
    PageAddress address = new PageAddress(pages.length(), page.remaining(), summary);
    return guarded(() -> {
      pages.appendPage(page, state.pages());
      index.add(terms, address, tally);
      state = state.with(summary, pages.length());
      return address;
    });
  }

  /** A sink that {@linkplain #append appends} its pages. */
  public PageSink sink() {
    return (page, _, terms, summary, tally) -> append(page, terms, summary, tally);
  }

  /** Appends pages of another partition unchanged, with their terms and tallies. */
  public void appendAll(PartitionReader source, List<PageAddress> wanted) {
    checkUsable();
    state =
        guarded(() -> {
          appendPages(source, wanted);
          return state;
        });
  }

  private void appendPages(PartitionReader source, List<PageAddress> wanted) throws IOException {
    Map<Long, Long> offsets = new HashMap<>();
    for (PageAddress page : wanted) {
      offsets.put(page.offset(), pages.length());
      pages.appendPage(source.bytes(page), state.pages());
      state = state.with(page.summary(), pages.length());
    }
    try (LocalIndex.Lease moved = source.index()) {
      index.addMoved(moved.reader(), offsets);
    }
  }

  /**
   * Replaces pages with their edited versions. The old bytes stay in the page file until the
   * partition is sealed. The removal and the addition take effect atomically with the next commit,
   * for readers and across a crash.
   */
  public void replace(List<PageAddress> old, PartitionReader edited) {
    checkUsable();
    state =
        guarded(() -> {
          appendPages(edited, edited.pages());
          return state;
        });
    remove(old);
  }

  /** Removes pages with the next commit. Their bytes stay until the partition is sealed. */
  public void remove(List<PageAddress> old) {
    checkUsable();
    state =
        guarded(() -> {
          index.remove(old.stream().map(PageAddress::offset).toList());
          for (PageAddress page : old) {
            state = state.without(page.summary());
          }
          return state;
        });
  }

  /**
   * Makes everything added durable.
   *
   * @param endOffset exclusive end of the frames whose rows were added
   * @param frames the frames that have rows in the partition
   * @param closing whether this is the last commit that adds rows
   */
  public void commit(long endOffset, PartitionFrames frames, boolean closing) {
    checkUsable();
    guarded(() -> {
      state = state.upTo(endOffset, frames, closing);
      pages.force();
      index.commit(state.toUserData());
      // Most partitions of a server with many tenants are idle most of the time.
      index.release();
      PartitionReader old = reader;
      try (LocalIndex.Lease previous = old.index()) {
        reader = newReader(previous.reader().next());
      }
      old.release();
      return state;
    });
  }

  private void checkUsable() {
    checkState(!failed, "partition %s is used after a failure", directory);
    checkState(!state.isClosed(), "partition %s is closed", directory);
  }

  /** A write operation. Any exception leaves the partition unusable. */
  private interface Step<T> {
    T run() throws IOException;
  }

  private <T> T guarded(Step<T> step) {
    boolean done = false;
    try {
      T result = step.run();
      done = true;
      return result;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write partition: " + directory, e);
    } finally {
      failed = !done;
    }
  }

  /**
   * Merges the index of a closed partition and writes the page file's footer, making both final.
   */
  public void finish() throws IOException {
    checkState(state.isClosed() && !failed, "partition %s is not closed", directory);
    index.mergeAll();
    index.commit(state.toUserData());
    pages.appendFooter(state.pages());
    pages.force();
  }

  /** Closes the partition and discards uncommitted pages. */
  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    try (pages;
        index) {
      reader.release();
      readableLeases.release();
    }
  }
}
