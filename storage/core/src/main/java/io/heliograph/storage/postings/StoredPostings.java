package io.heliograph.storage.postings;

import io.heliograph.base.encoding.ByteInput;
import java.io.Closeable;
import java.io.IOException;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.store.IndexInput;

/** The postings of a segment, read from its file. Thread-safe. */
final class StoredPostings implements PostingList, Closeable {

  private final IndexInput file;
  private final int pageWidth;
  private final long size;
  private final long hashCount;

  /** The offset of the blocks' first hashes, which are followed by the block offsets. */
  private final long hashesOffset;

  private final int blockCount;

  private StoredPostings(IndexInput file, int pageCount) throws IOException {
    this.file = file;
    this.pageWidth = PostingBlocks.pageWidth(pageCount);
    long tail = file.length() - CodecUtil.footerLength() - PostingBlocks.TAIL_LENGTH;
    file.seek(tail);
    this.size = file.readLong();
    this.hashCount = file.readLong();
    this.hashesOffset = file.readLong();
    long blocks = (tail - Long.BYTES - hashesOffset) / PostingBlocks.INDEX_ENTRY_LENGTH;
    if (hashesOffset < 0
        || blocks < 0
        || size > blocks * PostingBlocks.BLOCK
        || size <= (blocks - 1) * PostingBlocks.BLOCK) {
      throw new CorruptIndexException(
          "invalid postings: "
              + size
              + " in "
              + blocks
              + " blocks (expected: "
              + PostingBlocks.BLOCK
              + " in each)",
          file);
    }
    this.blockCount = (int) blocks;
  }

  static StoredPostings open(SegmentReadState segment) throws IOException {
    IndexInput file =
        segment.directory.openInput(
            IndexFileNames.segmentFileName(
                segment.segmentInfo.name, segment.segmentSuffix, PostingBlocks.EXTENSION),
            segment.context);
    try {
      CodecUtil.checkIndexHeader(
          file,
          PostingBlocks.CODEC,
          PostingBlocks.VERSION,
          PostingBlocks.VERSION,
          segment.segmentInfo.getId(),
          segment.segmentSuffix);
      CodecUtil.retrieveChecksum(file);
      return new StoredPostings(file, segment.segmentInfo.maxDoc());
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public long size() {
    return size;
  }

  @Override
  public long hashCount() {
    return hashCount;
  }

  void checkIntegrity() throws IOException {
    CodecUtil.checksumEntireFile(file);
  }

  @Override
  public Seeker seeker() {
    return new Cursor(file.clone());
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** Reads block by block. */
  private final class Cursor implements Seeker {

    private final IndexInput input;
    private final byte[] encoded = new byte[PostingBlocks.LENGTH_MAX];
    private final long[] hashes = new long[PostingBlocks.BLOCK];
    private final long[] postings = new long[PostingBlocks.BLOCK];
    private int nextBlock;
    private int inBlock;
    private int at;

    Cursor(IndexInput input) {
      this.input = input;
    }

    /* The postings of a hash may begin in the block before the first one that begins with it. */
    @Override
    public void seek(int hash) throws IOException {
      int low = 0;
      int high = blockCount;
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (Integer.compareUnsigned(firstHash(middle), hash) < 0) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      nextBlock = Math.max(low - 1, 0);
      readBlock();
      long wanted = Posting.of(hash, 0);
      while (current() < wanted) {
        advance();
      }
    }

    private int firstHash(int block) throws IOException {
      input.seek(hashesOffset + (long) Integer.BYTES * block);
      return input.readInt();
    }

    private void readBlock() throws IOException {
      at = 0;
      inBlock = 0;
      if (nextBlock == blockCount) {
        return;
      }
      int firstHash = firstHash(nextBlock);
      input.seek(hashesOffset + (long) Integer.BYTES * blockCount + (long) Long.BYTES * nextBlock);
      long begin = input.readLong();
      long length = input.readLong() - begin;
      if (length <= 0 || length > encoded.length) {
        throw new CorruptIndexException(
            "invalid postings block of " + length + " bytes at " + begin, input);
      }
      input.seek(begin);
      input.readBytes(encoded, 0, (int) length);
      long before = (long) PostingBlocks.BLOCK * nextBlock++;
      inBlock = (int) Math.min(PostingBlocks.BLOCK, size - before);
      ByteInput block = new ByteInput(encoded, 0, (int) length);
      PostingBlocks.decode(block, firstHash, inBlock, pageWidth, hashes, postings);
    }

    @Override
    public long current() {
      return at < inBlock ? postings[at] : Posting.END;
    }

    @Override
    public void advance() throws IOException {
      if (++at >= inBlock) {
        readBlock();
      }
    }
  }
}
