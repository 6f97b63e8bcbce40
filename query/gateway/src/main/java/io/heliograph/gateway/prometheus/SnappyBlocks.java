package io.heliograph.gateway.prometheus;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.heliograph.wire.WireWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.DecompressionException;
import io.netty.handler.codec.compression.Snappy;
import java.io.IOException;

/** Snappy's block format, in which remote read compresses both ways. */
final class SnappyBlocks {

  /** Netty's encoder keeps positions in 16 bits with a sign. */
  private static final int PIECE_BYTES = Short.MAX_VALUE;

  private SnappyBlocks() {}

  /**
   * @throws IOException if it is no whole block, or one of more than {@code maxBytes}
   */
  static byte[] decode(byte[] block, int maxBytes) throws IOException {
    int length = CodedInputStream.newInstance(block).readUInt32();
    if (length < 0 || length > maxBytes) {
      throw new IOException(Integer.toUnsignedString(length) + " bytes announced");
    }
    byte[] plain = new byte[length];
    ByteBuf out = Unpooled.wrappedBuffer(plain).clear();
    try {
      new Snappy().decode(Unpooled.wrappedBuffer(block), out);
    } catch (DecompressionException | IndexOutOfBoundsException | IllegalArgumentException e) {
      throw new IOException("damaged", e);
    }
    if (out.writerIndex() < length) {
      throw new IOException("cut off");
    }
    return plain;
  }

  /** Pieces are compressed one by one: without their lengths they are parts of one block. */
  static byte[] encode(byte[] plain, int length) {
    WireWriter block = new WireWriter().varintValue(length);
    ByteBuf piece = Unpooled.wrappedBuffer(new byte[2 * PIECE_BYTES]);
    for (int from = 0; from < length; from += PIECE_BYTES) {
      int count = Math.min(PIECE_BYTES, length - from);
      new Snappy().encode(Unpooled.wrappedBuffer(plain, from, count).slice(), piece.clear(), count);
      int lengthBytes = CodedOutputStream.computeUInt32SizeNoTag(count);
      block.raw(piece.array(), lengthBytes, piece.writerIndex() - lengthBytes);
    }
    return block.toByteArray();
  }
}
