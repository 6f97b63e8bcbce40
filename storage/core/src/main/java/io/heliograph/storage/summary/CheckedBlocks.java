package io.heliograph.storage.summary;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * The concatenated files of an index, with each block's checksum verified on read. Lucene does not
 * do that, and a flipped bit could hide a page. Thread-safe.
 */
final class CheckedBlocks implements ReadableFile {

  static final int BLOCK_BYTES = 16 << 10;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Block(long number, byte[] bytes) {}

  private final ReadableFile index;
  private final ReadableFile checksums;

  /** The last block read. Reads are short and mostly close to the previous one. */
  private volatile Block last = new Block(-1, new byte[0]);

  /**
   * @param checksums a u32 for each block
   */
  CheckedBlocks(ReadableFile index, ReadableFile checksums) {
    this.index = index;
    this.checksums = checksums;
  }

  /** Writes the checksum of each block. */
  static void writeChecksums(ReadableFile index, OutputStream out) throws IOException {
    ByteOutput checksums = new ByteOutput(64);
    for (long number = 0; number * BLOCK_BYTES < index.sizeBytes(); number++) {
      byte[] bytes = bytes(index, number);
      checksums.u32(Checksum.of(bytes, 0, bytes.length));
    }
    out.write(checksums.array(), 0, checksums.length());
  }

  @Override
  public Path path() {
    return index.path();
  }

  @Override
  public long sizeBytes() {
    return index.sizeBytes();
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    if (position < 0 || position > sizeBytes() - length) {
      throw new CorruptFileException(path(), position, "unexpected end of index");
    }
    int done = 0;
    while (done < length) {
      byte[] block = block((position + done) / BLOCK_BYTES);
      int from = (int) ((position + done) % BLOCK_BYTES);
      int count = Math.min(length - done, block.length - from);
      System.arraycopy(block, from, target, targetOffset + done, count);
      done += count;
    }
  }

  private byte[] block(long number) {
    Block block = last;
    if (block.number() != number) {
      block = new Block(number, bytes(index, number));
      check(block);
      last = block;
    }
    return block.bytes();
  }

  private void check(Block block) {
    byte[] expected = new byte[Integer.BYTES];
    checksums.read(Integer.BYTES * block.number(), expected, 0, expected.length);
    if (new ByteInput(expected).u32() != Checksum.of(block.bytes(), 0, block.bytes().length)) {
      throw new CorruptFileException(
          path(),
          block.number() * BLOCK_BYTES,
          "crc32c of an index block in the object does not match the summary");
    }
  }

  private static byte[] bytes(ReadableFile index, long number) {
    long offset = number * BLOCK_BYTES;
    byte[] bytes = new byte[(int) Math.min(BLOCK_BYTES, index.sizeBytes() - offset)];
    index.read(offset, bytes, 0, bytes.length);
    return bytes;
  }

  @Override
  public void close() {}
}
