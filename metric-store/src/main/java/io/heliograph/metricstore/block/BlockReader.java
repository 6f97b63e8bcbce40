package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.metricstore.block.BlockLayout.Section;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.paged.ByteTable;
import io.heliograph.metricstore.paged.CompressedFrames;
import io.heliograph.metricstore.paged.FrameSource;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An open block, in a local file or an object store. Its index is loaded on demand and may be
 * dropped at any time.
 *
 * <p>Reference-counted: the store holds one reference, and each read of the block holds another.
 * Releasing the last reference closes the file and, if requested, deletes it. Thread-safe.
 */
public final class BlockReader implements FrameSource {

  /** Enough for the current page of each table, and for the locations of time columns. */
  private static final long SEQUENTIAL_CACHE_BYTES = 2 << 20;

  private final ReadableFile file;
  private final BlockSummary summary;
  private final BlockEnds ends;
  private final @Nullable RemoteObject remote;
  private final AtomicInteger references = new AtomicInteger(1);

  private final PageCache cache;
  private final PageCache.Slots<BlockIndex> index;
  private final PageCache.Slots<ExemplarIndex> exemplarIndex;

  /** Finds an index that the cache has evicted while a read still holds it. */
  private volatile WeakReference<@Nullable BlockIndex> lastIndex = new WeakReference<>(null);

  /** The rows that have exemplars, once known. The set is small, so it outlives the index. */
  private volatile @Nullable BitSet exemplarRows;

  private volatile boolean isDeletedWhenClosed;
  private volatile boolean isLeftUnmerged;

  private BlockReader(
      ReadableFile file, BlockEnds ends, @Nullable RemoteObject remote, PageCache cache) {
    this.file = file;
    this.summary = ends.summary();
    this.ends = ends;
    this.remote = remote;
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
      return new BlockReader(file, BlockEnds.read(file), null, cache);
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
    return new BlockReader(objects.open(stub.object(), path), stub.ends(), stub.object(), cache);
  }

  private static ByteBuffer read(ReadableFile file, long position, int length) {
    return ByteBuffer.wrap(bytes(file, position, length)).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] bytes(ReadableFile file, long position, int length) {
    byte[] bytes = new byte[length];
    file.read(position, bytes, 0, length);
    return bytes;
  }

  @Override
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
    return summary.sizeBytes() - ends.offset(Section.INDEX);
  }

  /** Reads the payload of the frame at {@code offset} and verifies its checksum. */
  @Override
  public byte[] frame(long offset) {
    return frame(offset, byte[]::new).array();
  }

  /**
   * Reads and verifies a frame's payload into an array that may be longer than the payload.
   *
   * @param arrays returns an array of at least the given length
   */
  ByteBuffer frame(long offset, IntFunction<byte[]> arrays) {
    long end = summary.sizeBytes() - BlockLayout.FOOTER_BYTES;
    if (offset < BlockLayout.HEADER_BYTES || offset > end - BlockLayout.FRAME_HEADER_BYTES) {
      throw new CorruptFileException(path(), offset, "frame offset is out of bounds");
    }
    ByteBuffer header = read(file, offset, BlockLayout.FRAME_HEADER_BYTES);
    int length = header.getInt(0);
    if (length < 0
        || length > BlockLayout.FRAME_BYTES_MAX
        || length > end - offset - BlockLayout.FRAME_HEADER_BYTES) {
      throw new CorruptFileException(path(), offset, "invalid frame length: " + length);
    }
    byte[] payload = arrays.apply(length);
    file.read(offset + BlockLayout.FRAME_HEADER_BYTES, payload, 0, length);
    if (header.getInt(4) != Checksum.of(payload, 0, length)) {
      throw new CorruptFileException(path(), offset, "frame checksum mismatch");
    }
    return ByteBuffer.wrap(payload, 0, length);
  }

  /** Reads, verifies and decompresses the payload of the frame at {@code offset}. */
  byte[] compressedFrame(long offset) {
    return decode(offset, () -> CompressedFrames.decompress(frame(offset)));
  }

  ByteInput section(Section section) {
    return new ByteInput(compressedFrame(ends.offset(section)));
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
    return new BlockIndex(
        ends.isPaged()
            ? IndexTables.open(this, ends.offset(Section.ROOT), pages)
            : UnpagedIndex.convert(this, pages));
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
    ExemplarIndex loaded =
        decode(
            ends.offset(Section.EXEMPLARS),
            () -> new ExemplarIndex(section(Section.EXEMPLARS), withTraces));
    if (exemplarRows == null) {
      exemplarRows = loaded.seriesRows();
    }
    return loaded;
  }

  /** Decodes less than {@link #exemplarIndex}, and keeps nothing in memory. */
  ExemplarIndex.Places exemplarPlaces() {
    return summary.exemplarCount() == 0
        ? new ExemplarIndex.Places(new long[0], new int[0])
        : decode(
            ends.offset(Section.EXEMPLARS),
            () -> ExemplarIndex.Places.decode(new VectorDecoder(), section(Section.EXEMPLARS)));
  }

  /** False if a series' row is known to have no exemplars. */
  boolean mayHaveExemplars(int row) {
    BitSet cached = exemplarRows;
    return cached == null ? summary.exemplarCount() > 0 : cached.get(row);
  }

  /** Visits the definitions that an increment adds to its generation, in consecutive pieces. */
  public void forEachDefinitions(Consumer<Definitions> visitor) {
    if (!ends.isPaged()) {
      visitor.accept(
          decode(ends.offset(Section.PARTS), () -> Definitions.decode(section(Section.PARTS))));
      return;
    }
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
    BlockEnds.read(file);
    long end = summary.sizeBytes() - BlockLayout.FOOTER_BYTES;
    long at = BlockLayout.HEADER_BYTES;
    while (at < end) {
      at += BlockLayout.FRAME_HEADER_BYTES + frame(at).length;
    }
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
