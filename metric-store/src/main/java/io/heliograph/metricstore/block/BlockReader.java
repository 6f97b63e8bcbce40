package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.metricstore.block.BlockLayout.Section;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.paged.ByteTable;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An open block, in a local file or an object store. Its index is loaded on demand and may be
 * dropped at any time.
 *
 * <p>Reference-counted: the store holds one reference, and each read of the block holds another.
 * Releasing the last reference closes the file and, if requested, deletes it. Thread-safe.
 */
public final class BlockReader {

  /** Enough for the current page of each table, and for the locations of time columns. */
  private static final long SEQUENTIAL_CACHE_BYTES = 2 << 20;

  private final ReadableFile file;
  private final BlockSummary summary;
  private final BlockEnds ends;
  private final BlockFrames stored;
  private final @Nullable RemoteObject remote;
  private final RemoteObjects objects;
  private final AtomicInteger references = new AtomicInteger(1);

  private final PageCache cache;
  private final PageCache.Slots<BlockIndex> index;
  private final PageCache.Slots<ExemplarIndex> exemplarIndex;

  /** Finds an index that the cache has evicted while a read still holds it. */
  private volatile WeakReference<@Nullable BlockIndex> lastIndex = new WeakReference<>(null);

  /** An object after its conversion. Its sections are in memory, so only an index holds it. */
  private WeakReference<@Nullable BlockFrames> converted = new WeakReference<>(null);

  private final Object conversionLock = new Object();

  /** The rows that have exemplars, once known. The set is small, so it outlives the index. */
  private volatile @Nullable BitSet exemplarRows;

  private volatile boolean isDeletedWhenClosed;
  private volatile boolean isLeftUnmerged;

  private BlockReader(
      ReadableFile file,
      BlockEnds ends,
      @Nullable RemoteObject remote,
      RemoteObjects objects,
      PageCache cache) {
    this.file = file;
    this.summary = ends.summary();
    this.ends = ends;
    this.stored = new BlockFrames(file, ends);
    this.remote = remote;
    this.objects = objects;
    this.cache = cache;
    index = cache.slots(1, _ -> sharedIndex());
    exemplarIndex = cache.slots(1, _ -> loadExemplarIndex(true));
  }

  /**
   * Opens a local block that is not a stub.
   *
   * @throws CorruptFileException if the header or footer is corrupt
   * @throws UnknownVersionException if the format version is not supported
   */
  public static BlockReader open(Path path, PageCache cache) {
    return open(path, RemoteObjects.NONE, cache);
  }

  /** Opens a block or its stub. A stub needs no object store request, and its file is closed. */
  public static BlockReader open(Path path, RemoteObjects objects, PageCache cache) {
    try {
      ReadableFile file = ReadableFile.open(path);
      try {
        return open(file, objects, cache);
      } catch (RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open metric block: " + path, e);
    }
  }

  private static BlockReader open(ReadableFile file, RemoteObjects objects, PageCache cache) {
    Optional<BlockStub> stub = BlockStub.read(file);
    if (stub.isEmpty()) {
      return new BlockReader(file, BlockEnds.read(file), null, objects, cache);
    }
    file.close();
    return of(stub.get(), file.path(), objects, cache);
  }

  /** Reads only the header and the footer of a block that is not a stub. */
  public static BlockSummary summaryOf(ReadableFile file) {
    return BlockEnds.read(file).summary();
  }

  /** Opens the block for the stub at {@code path}. */
  public static BlockReader of(BlockStub stub, Path path, RemoteObjects objects, PageCache cache) {
    return new BlockReader(
        objects.open(stub.object(), path), stub.ends(), stub.object(), objects, cache);
  }

  public Path path() {
    return file.path();
  }

  public BlockSummary summary() {
    return summary;
  }

  /** Whether a merge of this block's day has needed too much memory. A restart finds that again. */
  public boolean isLeftUnmerged() {
    return isLeftUnmerged;
  }

  public void leaveUnmerged() {
    isLeftUnmerged = true;
  }

  BlockEnds ends() {
    return ends;
  }

  /** The block's object in the object store, if the block is evicted. */
  public Optional<RemoteObject> remote() {
    return Optional.ofNullable(remote);
  }

  /** Reads raw bytes of the file; see {@link ReadableFile#read}. */
  public void read(long position, byte[] target, int targetOffset, int length) {
    file.read(position, target, targetOffset, length);
  }

  /** The size of the sections, which hold no points. */
  public long sectionBytes() {
    return stored.sectionBytes();
  }

  /** The frames in the current format. An evicted block may need a conversion for that. */
  BlockFrames frames() {
    if (ends.isCurrent()) {
      return stored;
    }
    synchronized (conversionLock) {
      BlockFrames frames = converted.get();
      if (frames == null) {
        frames = BlockFrames.of(objects.converted(file));
        converted = new WeakReference<>(frames);
      }
      return frames;
    }
  }

  /** The index, with its pages in the store's cache. */
  public BlockIndex index() {
    return index.page(0);
  }

  private BlockIndex sharedIndex() {
    BlockIndex shared = lastIndex.get();
    if (shared == null) {
      shared = openIndex(cache);
      lastIndex = new WeakReference<>(shared);
    }
    return shared;
  }

  /** An index for reading the block in order, which does not displace the pages of queries. */
  public BlockIndex uncachedIndex() {
    return openIndex(new PageCache(SEQUENTIAL_CACHE_BYTES));
  }

  BlockIndex openIndex(PageCache pages) {
    BlockFrames frames = frames();
    long heldBytes = frames.equals(stored) ? 0 : frames.sectionBytes();
    return new BlockIndex(
        IndexTables.open(frames, frames.offset(Section.ROOT.index()), heldBytes, pages));
  }

  /** The exemplars, from memory or from the file. */
  public ExemplarIndex exemplarIndex() {
    return exemplarIndex.page(0);
  }

  /**
   * Loads the exemplar index from the file without caching it.
   *
   * @param withTraces whether to load trace IDs and exemplar timestamps; see {@link ExemplarIndex}
   */
  ExemplarIndex loadExemplarIndex(boolean withTraces) {
    ExemplarIndex loaded = decodeExemplars(in -> new ExemplarIndex(in, withTraces));
    if (exemplarRows == null) {
      exemplarRows = loaded.seriesRows();
    }
    return loaded;
  }

  /** Decodes less than {@link #exemplarIndex}, and keeps nothing in memory. */
  ExemplarIndex.Places exemplarPlaces() {
    return summary.exemplarCount() == 0
        ? new ExemplarIndex.Places(new long[0], new int[0])
        : decodeExemplars(in -> ExemplarIndex.Places.decode(new VectorDecoder(), in));
  }

  private <T> T decodeExemplars(Function<ByteInput, T> decoder) {
    BlockFrames frames = frames();
    long offset = frames.offset(Section.EXEMPLARS.index());
    return decode(offset, () -> decoder.apply(new ByteInput(frames.compressedFrame(offset))));
  }

  /** False if a series' row is known to have no exemplars. */
  boolean mayHaveExemplars(int row) {
    BitSet cached = exemplarRows;
    return cached == null ? summary.exemplarCount() > 0 : cached.get(row);
  }

  /** Visits the definitions that an increment adds to its generation, in consecutive pieces. */
  public void forEachDefinitions(Consumer<Definitions> visitor) {
    ByteTable pieces = uncachedIndex().tables.table(Bytes.DEFINITIONS);
    for (int entry = 0; entry < pieces.size(); entry++) {
      ByteInput piece = pieces.value(entry);
      visitor.accept(pieces.decoding(() -> Definitions.decode(piece)));
    }
  }

  /** Runs a decoder on the frame at {@code offset}. */
  <T> T decode(long offset, Supplier<T> decoder) {
    return Decoding.at(path(), offset, decoder);
  }

  /**
   * Reads every frame of the file and decodes the indexes.
   *
   * @throws CorruptFileException at the first corruption
   */
  public void verify() {
    frames().verify();
    uncachedIndex().load(Long.MAX_VALUE);
    loadExemplarIndex(true);
    if (summary.kind() == BlockKind.INCREMENT) {
      forEachDefinitions(_ -> {});
    }
  }

  /** Drops the indexes; the next read loads them again. */
  void dropIndex() {
    index.clear();
    exemplarIndex.clear();
    BlockIndex shared = lastIndex.get();
    if (shared != null) {
      shared.tables.evict();
    }
  }

  /** Acquires a reference. Returns false if the block is already closed. */
  public boolean retain() {
    int count = references.get();
    while (count > 0) {
      if (references.compareAndSet(count, count + 1)) {
        return true;
      }
      count = references.get();
    }
    return false;
  }

  /** Whether the last reference has been released. */
  public boolean isClosed() {
    return references.get() == 0;
  }

  /** Releases a reference. */
  public void release() {
    if (references.decrementAndGet() == 0) {
      dropIndex();
      file.close();
      if (isDeletedWhenClosed) {
        delete(path());
      }
    }
  }

  /** Marks the file for deletion when the last reference is released. */
  public void deleteWhenClosed() {
    isDeletedWhenClosed = true;
  }

  private static void delete(Path path) {
    try {
      UnlistedBlocks.delete(path);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete metric block: " + path, e);
    }
  }
}
