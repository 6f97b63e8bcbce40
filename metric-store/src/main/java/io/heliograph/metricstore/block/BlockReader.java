package io.heliograph.metricstore.block;

import io.heliograph.metricstore.block.BlockLayout.Section;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.Checksum;
import io.heliograph.storage.encoding.Decoding;
import io.heliograph.storage.encoding.Decompression;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.file.UnknownVersionException;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An open block, in a file or in an object store. Its index is read when it is first needed and may
 * be dropped at any time.
 *
 * <p>The store holds one reference, and each read that uses the block another; the file is closed,
 * and deleted if that was asked for, when the last one is gone. Thread-safe.
 */
public final class BlockReader {

  private final ReadableFile file;
  private final BlockSummary summary;
  private final BlockEnds ends;
  private final @Nullable RemoteObject remote;
  private final AtomicInteger references = new AtomicInteger(1);
  private volatile @Nullable BlockIndex index;
  private volatile @Nullable ExemplarIndex exemplarIndex;

  /** The rows that have exemplars, once these were read. Small, so it outlives their index. */
  private volatile @Nullable BitSet exemplarRows;

  private volatile boolean isDeletedWhenClosed;

  private BlockReader(ReadableFile file, BlockEnds ends, @Nullable RemoteObject remote) {
    this.file = file;
    this.summary = ends.summary();
    this.ends = ends;
    this.remote = remote;
  }

  /**
   * Opens a block that has no stub in its place.
   *
   * @throws CorruptFileException if header or footer are not what a writer wrote
   * @throws UnknownVersionException if another version of the program wrote it
   */
  public static BlockReader open(Path path) {
    return open(path, RemoteObjects.NONE);
  }

  /** The same for a block or its stub, which takes no request and does not stay open. */
  public static BlockReader open(Path path, RemoteObjects objects) {
    try {
      ReadableFile file = ReadableFile.open(path);
      try {
        return open(file, objects);
      } catch (RuntimeException e) {
        file.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open: " + path, e);
    }
  }

  private static BlockReader open(ReadableFile file, RemoteObjects objects) {
    Optional<BlockStub> stub = BlockStub.read(file);
    if (stub.isEmpty()) {
      return new BlockReader(file, BlockEnds.read(file), null);
    }
    file.close();
    return of(stub.get(), file.path(), objects);
  }

  /** The block of the stub that is at {@code path}. */
  public static BlockReader of(BlockStub stub, Path path, RemoteObjects objects) {
    return new BlockReader(objects.open(stub.object(), path), stub.ends(), stub.object());
  }

  private static ByteBuffer read(ReadableFile file, long position, int length) {
    return ByteBuffer.wrap(bytes(file, position, length)).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static byte[] bytes(ReadableFile file, long position, int length) {
    byte[] bytes = new byte[length];
    file.read(position, bytes, 0, length);
    return bytes;
  }

  public Path path() {
    return file.path();
  }

  public BlockSummary summary() {
    return summary;
  }

  BlockEnds ends() {
    return ends;
  }

  /** Where its bytes are, if it is evicted. */
  public Optional<RemoteObject> remote() {
    return Optional.ofNullable(remote);
  }

  /** Bytes as they are in the file; see {@link ReadableFile#read}. */
  public void read(long position, byte[] target, int targetOffset, int length) {
    file.read(position, target, targetOffset, length);
  }

  /** Bytes of the file that are no points: its sections. */
  public long sectionBytes() {
    return summary.sizeBytes() - ends.offset(Section.PARTS);
  }

  /** The payload of the frame at {@code offset}, checked. */
  byte[] frame(long offset) {
    return frame(offset, byte[]::new).array();
  }

  /**
   * The same in an array that may be longer.
   *
   * @param arrays returns an array of at least a length
   */
  ByteBuffer frame(long offset, IntFunction<byte[]> arrays) {
    long end = summary.sizeBytes() - BlockLayout.FOOTER_BYTES;
    if (offset < BlockLayout.HEADER_BYTES || offset > end - BlockLayout.FRAME_HEADER_BYTES) {
      throw new CorruptFileException(path(), offset, "frame offset: outside (expected: inside)");
    }
    ByteBuffer header = read(file, offset, BlockLayout.FRAME_HEADER_BYTES);
    int length = header.getInt(0);
    if (length < 0
        || length > BlockLayout.FRAME_BYTES_MAX
        || length > end - offset - BlockLayout.FRAME_HEADER_BYTES) {
      throw new CorruptFileException(path(), offset, "frame length: " + length);
    }
    byte[] payload = arrays.apply(length);
    file.read(offset + BlockLayout.FRAME_HEADER_BYTES, payload, 0, length);
    if (header.getInt(4) != Checksum.of(payload, 0, length)) {
      throw new CorruptFileException(path(), offset, "frame checksum: other (expected: its own)");
    }
    return ByteBuffer.wrap(payload, 0, length);
  }

  /** The payload of the compressed frame at {@code offset}, checked and decompressed. */
  byte[] compressedFrame(long offset) {
    ByteInput payload = new ByteInput(frame(offset));
    return decode(
        offset,
        () -> {
          int rawLength = payload.size();
          return Decompression.decompress(payload, payload.remaining(), rawLength);
        });
  }

  private ByteInput section(Section section) {
    return new ByteInput(compressedFrame(ends.offset(section)));
  }

  /** The index, from memory or from the file. */
  public BlockIndex index() {
    BlockIndex known = index;
    if (known == null) {
      known = loadIndex();
      index = known;
    }
    return known;
  }

  /** The index for one use: if it has to be read, it does not stay in memory. */
  public BlockIndex uncachedIndex() {
    BlockIndex known = index;
    return known == null ? loadIndex() : known;
  }

  private BlockIndex loadIndex() {
    boolean isSealed = summary.kind() == BlockKind.SEALED;
    ByteInput none = new ByteInput(new byte[0]);
    ByteInput parts = isSealed ? section(Section.PARTS) : none;
    ByteInput terms = isSealed ? section(Section.TERMS) : none;
    ByteInput series = section(Section.SERIES);
    ByteInput pages = section(Section.PAGES);
    return decode(
        ends.offset(Section.SERIES), () -> new BlockIndex(isSealed, parts, series, terms, pages));
  }

  /** The exemplars, from memory or from the file. */
  public ExemplarIndex exemplarIndex() {
    ExemplarIndex known = exemplarIndex;
    if (known == null) {
      known = loadExemplarIndex(true);
      exemplarIndex = known;
    }
    return known;
  }

  /**
   * The exemplars from the file, not kept in memory.
   *
   * @param withTraces as {@link ExemplarIndex} has it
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

  /** False if a series' row is known to have no exemplars. */
  boolean mayHaveExemplars(int row) {
    BitSet known = exemplarRows;
    return known == null ? summary.exemplarCount() > 0 : known.get(row);
  }

  /** The definitions that an increment adds to its generation. */
  public Definitions definitions() {
    return decode(ends.offset(Section.PARTS), () -> Definitions.decode(section(Section.PARTS)));
  }

  /** Runs a decoder on the frame at {@code offset}. */
  <T> T decode(long offset, Supplier<T> decoder) {
    return Decoding.at(path(), offset, decoder);
  }

  /**
   * Reads every frame of the file, and what the indexes say.
   *
   * @throws CorruptFileException at the first damage
   */
  public void verify() {
    BlockEnds.read(file);
    long end = summary.sizeBytes() - BlockLayout.FOOTER_BYTES;
    long at = BlockLayout.HEADER_BYTES;
    while (at < end) {
      at += BlockLayout.FRAME_HEADER_BYTES + frame(at).length;
    }
    loadIndex();
    loadExemplarIndex(true);
    if (summary.kind() == BlockKind.INCREMENT) {
      definitions();
    }
  }

  /** Memory of the indexes that are held now. */
  public long indexBytes() {
    BlockIndex known = index;
    ExemplarIndex exemplars = exemplarIndex;
    return (known == null ? 0 : known.sizeBytes())
        + (exemplars == null ? 0 : 48L * exemplars.count());
  }

  /** Forgets the indexes; the next read loads them again. */
  public void dropIndex() {
    index = null;
    exemplarIndex = null;
  }

  /** Takes a reference; false if the last one is gone already. */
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

  /** Whether the last reference is gone. */
  public boolean isClosed() {
    return references.get() == 0;
  }

  /** Gives a reference back. */
  public void release() {
    if (references.decrementAndGet() == 0) {
      file.close();
      if (isDeletedWhenClosed) {
        delete(path());
      }
    }
  }

  /** Lets the file be deleted with the last reference. */
  public void deleteWhenClosed() {
    isDeletedWhenClosed = true;
  }

  private static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete: " + path, e);
    }
  }
}
