package io.heliograph.storage.postings;

import io.heliograph.base.encoding.ByteOutput;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.store.IndexOutput;

/** Writes a segment's postings, which must be added in order. Confined to one thread. */
final class PostingWriter implements Closeable {

  private final IndexOutput file;
  private final int pageWidth;
  private final ByteOutput encoded = new ByteOutput(PostingBlocks.LENGTH_MAX);
  private final long[] hashes = new long[PostingBlocks.BLOCK];
  private final long[] pages = new long[PostingBlocks.BLOCK];
  private int inBlock;
  private int[] firstHashes = new int[64];
  private long[] offsets = new long[64];
  private int blockCount;
  private long size;
  private long hashCount;
  private long lastHash = -1;

  private PostingWriter(IndexOutput file, int pageWidth) {
    this.file = file;
    this.pageWidth = pageWidth;
  }

  static PostingWriter create(SegmentWriteState segment) throws IOException {
    IndexOutput file =
        segment.directory.createOutput(
            IndexFileNames.segmentFileName(
                segment.segmentInfo.name, segment.segmentSuffix, PostingBlocks.EXTENSION),
            segment.context);
    try {
      CodecUtil.writeIndexHeader(
          file,
          PostingBlocks.CODEC,
          PostingBlocks.VERSION,
          segment.segmentInfo.getId(),
          segment.segmentSuffix);
      return new PostingWriter(file, PostingBlocks.pageWidth(segment.segmentInfo.maxDoc()));
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  void add(long posting) throws IOException {
    long hash = Integer.toUnsignedLong(Posting.hash(posting));
    hashCount += hash == lastHash ? 0 : 1;
    lastHash = hash;
    hashes[inBlock] = hash;
    pages[inBlock++] = Posting.page(posting);
    size++;
    if (inBlock == PostingBlocks.BLOCK) {
      writeBlock();
    }
  }

  private void writeBlock() throws IOException {
    if (blockCount == offsets.length) {
      firstHashes = Arrays.copyOf(firstHashes, 2 * blockCount);
      offsets = Arrays.copyOf(offsets, 2 * blockCount);
    }
    firstHashes[blockCount] = (int) hashes[0];
    offsets[blockCount++] = file.getFilePointer();
    encoded.clear();
    PostingBlocks.encode(hashes, pages, inBlock, pageWidth, encoded);
    file.writeBytes(encoded.array(), 0, encoded.length());
    inBlock = 0;
  }

  /** Writes the last block, the block index and the footer. */
  void finish() throws IOException {
    if (inBlock > 0) {
      writeBlock();
    }
    long end = file.getFilePointer();
    for (int block = 0; block < blockCount; block++) {
      file.writeInt(firstHashes[block]);
    }
    for (int block = 0; block < blockCount; block++) {
      file.writeLong(offsets[block]);
    }
    file.writeLong(end);
    file.writeLong(size);
    file.writeLong(hashCount);
    file.writeLong(end);
    CodecUtil.writeFooter(file);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
