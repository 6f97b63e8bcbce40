package io.heliograph.storage.postings;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;

/**
 * The layout of a segment's postings.
 *
 * <pre>
 *   header      Lucene's, with the segment's ID
 *   blocks      of 128 postings (the last may have fewer):
 *                 u8 width, each hash's difference to the one before in `width` bits (the first
 *                 one's is 0), each page in as many bits as the segment's greatest needs
 *   hashes      u32 the first hash of each block
 *   offsets     u64 where each block begins, and where the last one ends
 *   tail        u64 postings, u64 distinct hashes, u64 where `hashes` begins
 *   footer      Lucene's, with a checksum of all
 * </pre>
 *
 * <p>All little-endian, packed numbers with the least significant bit first.
 */
final class PostingBlocks {

  static final String EXTENSION = "pst";
  static final String CODEC = "HeliographPagePostings";
  static final int VERSION = 1;

  static final int BLOCK = 128;
  static final int TAIL_LENGTH = 3 * Long.BYTES;

  /** A block's first hash and its offset. */
  static final int INDEX_ENTRY_LENGTH = Integer.BYTES + Long.BYTES;

  /** The maximum block length, with every hash and page at full width. */
  static final int LENGTH_MAX = 1 + 2 * Integer.BYTES * BLOCK;

  private PostingBlocks() {}

  /** Bits of a page number. */
  static int pageWidth(int pageCount) {
    return BitPacking.width(Math.max(pageCount - 1, 0));
  }

  /** Writes a block; {@code hashes} are overwritten. */
  static void encode(long[] hashes, long[] pages, int count, int pageWidth, ByteOutput out) {
    long bits = 0;
    for (int i = count - 1; i > 0; i--) {
      hashes[i] -= hashes[i - 1];
      bits |= hashes[i];
    }
    hashes[0] = 0;
    int width = BitPacking.width(bits);
    out.u8(width);
    BitPacking.pack(hashes, 0, count, width, out);
    BitPacking.pack(pages, 0, count, pageWidth, out);
  }

  /** Reads a block into {@code postings}. */
  static void decode(
      ByteInput block, int firstHash, int count, int pageWidth, long[] hashes, long[] postings) {
    BitPacking.unpack(block, hashes, 0, count, BitPacking.readWidth(block), 0);
    BitPacking.unpack(block, postings, 0, count, pageWidth, 0);
    long hash = Integer.toUnsignedLong(firstHash);
    for (int i = 0; i < count; i++) {
      hash += hashes[i];
      postings[i] = Posting.of((int) hash, (int) postings[i]);
    }
  }
}
