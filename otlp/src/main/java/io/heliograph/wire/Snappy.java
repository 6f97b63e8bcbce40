package io.heliograph.wire;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Snappy's block format, which remote write, remote read and Loki's push API use: the decoded
 * length as a varint, then literals and copies of earlier bytes. The framing format is not
 * supported. Stateless.
 */
public final class Snappy {
  /*
   * The low two bits of an element's first byte are its type:
   *
   *   literal  length - 1 in the upper six bits; 60 to 63 there: in the next 1 to 4 bytes
   *   copy 1   length - 4 in bits 2 to 4; the distance in bits 5 to 7 and the next byte
   *   copy 2   length - 1 in the upper six bits; the distance in the next 2 bytes
   *   copy 4   the same with 4 bytes
   */
  private static final int LITERAL = 0;
  private static final int COPY_1 = 1;
  private static final int COPY_2 = 2;

  private static final int SHORT_LITERAL_BYTES_MAX = 60;
  private static final int COPY_BYTES_MAX = 64;
  private static final int DISTANCE_MAX = 0xFFFF;
  private static final int HASH_BITS = 14;

  /** The densest element is a copy of 64 bytes, which takes 3. */
  private static final int EXPANSION_MAX = 22;

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private Snappy() {}

  /**
   * The length that a block declares for its decoded bytes.
   *
   * @throws IOException if it declares none, or more than a block of its size can hold
   */
  public static long decodedLength(Slice block) throws IOException {
    long length = 0;
    for (int i = lengthBytes(block) - 1; i >= 0; i--) {
      length = length << 7 | (block.byteAt(i) & 0x7F);
    }
    if (length > (long) EXPANSION_MAX * block.length()) {
      throw invalid(length + " bytes declared by a block of " + block.length());
    }
    return length;
  }

  private static int lengthBytes(Slice block) throws IOException {
    for (int i = 0; i < Math.min(5, block.length()); i++) {
      if (block.byteAt(i) >= 0) {
        return i + 1;
      }
    }
    throw invalid("missing length prefix");
  }

  /**
   * Decodes a block into a new array.
   *
   * @throws IOException if it is corrupt, truncated or longer than {@code maxBytes} when decoded
   */
  public static byte[] decode(byte[] bytes, int maxBytes) throws IOException {
    Slice block = new Slice().wrap(bytes, 0, bytes.length);
    long length = decodedLength(block);
    if (length > maxBytes) {
      throw new IOException(length + " bytes declared (expected: at most " + maxBytes + ")");
    }
    byte[] decoded = new byte[(int) length];
    decode(block, decoded);
    return decoded;
  }

  /**
   * Decodes a block into the first {@link #decodedLength} bytes of {@code out}. The rest of the
   * array is undefined afterwards.
   *
   * @throws IOException if it is corrupt or truncated
   */
  public static void decode(Slice block, byte[] out) throws IOException {
    int length = Math.toIntExact(decodedLength(block));
    byte[] in = block.array();
    int end = block.end();
    int at = block.offset() + lengthBytes(block);
    int written = 0;
    while (at < end) {
      int head = in[at++] & 0xFF;
      int type = head & 3;
      int operandBytes = operandBytes(head);
      if (operandBytes > end - at) {
        throw truncated(written, length);
      }
      long operand = littleEndian(in, at, operandBytes);
      at += operandBytes;
      long count = count(head, operand);
      long distance = type == COPY_1 ? (head >>> 5) << 8 | operand : operand;
      if (count > length - written || (type != LITERAL && (distance == 0 || distance > written))) {
        throw invalid("corrupt after " + written + " bytes");
      }
      if (type != LITERAL) {
        copy(out, written, (int) distance, (int) count);
      } else if (count <= end - at) {
        ShortCopy.append(in, at, out, written, (int) count);
        at += (int) count;
      } else {
        throw truncated(written, length);
      }
      written += (int) count;
    }
    if (written < length) {
      throw truncated(written, length);
    }
  }

  /** The size of the number that follows an element's first byte. */
  private static int operandBytes(int head) {
    int type = head & 3;
    return type == LITERAL
        ? Math.max(0, (head >>> 2) + 1 - SHORT_LITERAL_BYTES_MAX)
        : 1 << (type - 1);
  }

  /** The number of bytes that an element decodes to. */
  private static long count(int head, long operand) {
    int type = head & 3;
    int upper = head >>> 2;
    if (type == COPY_1) {
      return (upper & 7) + 4L;
    }
    return (type == LITERAL && upper >= SHORT_LITERAL_BYTES_MAX ? operand : upper) + 1;
  }

  private static long littleEndian(byte[] in, int at, int bytes) {
    if (at <= in.length - Integer.BYTES) {
      return (int) INT.get(in, at) & ((1L << (Byte.SIZE * bytes)) - 1);
    }
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value |= (in[at + i] & 0xFFL) << (Byte.SIZE * i);
    }
    return value;
  }

  private static void copy(byte[] out, int to, int distance, int count) {
    if (distance >= count) {
      ShortCopy.append(out, to - distance, out, to, count);
      return;
    }
    // A copy that overlaps its own output repeats a pattern.
    for (int i = to; i < to + count; i++) {
      out[i] = out[i - distance];
    }
  }

  /** Encodes the first {@code length} bytes of {@code plain} as one block. */
  public static byte[] encode(byte[] plain, int length) {
    WireWriter block = new WireWriter().varintValue(length);
    byte[] element = new byte[1 + Integer.BYTES];
    int[] lastPositions = new int[1 << HASH_BITS];
    int encoded = 0;
    int at = 0;
    while (at <= length - Integer.BYTES) {
      int word = (int) INT.get(plain, at);
      int slot = (word * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
      int match = lastPositions[slot];
      lastPositions[slot] = at;
      if (match == at || at - match > DISTANCE_MAX || (int) INT.get(plain, match) != word) {
        at++;
        continue;
      }
      putLiteral(plain, encoded, at - encoded, element, block);
      int count = matchLength(plain, match, at, Math.min(COPY_BYTES_MAX, length - at));
      element[0] = (byte) ((count - 1) << 2 | COPY_2);
      INT.set(element, 1, at - match);
      block.raw(element, 0, 1 + Short.BYTES);
      at += count;
      encoded = at;
    }
    putLiteral(plain, encoded, length - encoded, element, block);
    return block.toByteArray();
  }

  private static int matchLength(byte[] plain, int match, int at, int max) {
    int mismatch = Arrays.mismatch(plain, match, match + max, plain, at, at + max);
    return mismatch < 0 ? max : mismatch;
  }

  private static void putLiteral(
      byte[] plain, int from, int count, byte[] element, WireWriter block) {
    if (count == 0) {
      return;
    }
    int operandBytes =
        count <= SHORT_LITERAL_BYTES_MAX
            ? 0
            : Integer.BYTES - Integer.numberOfLeadingZeros(count - 1) / Byte.SIZE;
    int upper = Math.min(count, SHORT_LITERAL_BYTES_MAX) - 1 + operandBytes;
    element[0] = (byte) (upper << 2 | LITERAL);
    INT.set(element, 1, count - 1);
    block.raw(element, 0, 1 + operandBytes).raw(plain, from, count);
  }

  private static IOException truncated(int written, int length) {
    return invalid("truncated after " + written + " of " + length + " bytes");
  }

  private static IOException invalid(String problem) {
    return new IOException(problem + " (expected: Snappy block format, not the framed format)");
  }
}
