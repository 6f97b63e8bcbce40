package io.heliograph.receiver.ingest;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Collects the bytes of one request as they arrive or are decompressed, and reserves memory as it
 * grows.
 *
 * <p>The creator closes the buffer, which releases the reservation. Bytes passed to the log are not
 * used after that. Confined to one thread at a time.
 */
public final class RequestBuffer implements AutoCloseable {

  private static final int INITIAL_CAPACITY = 8 << 10;
  private static final byte[] EMPTY = {};

  private final RequestMemory memory;
  private final int maxBytes;
  private byte[] bytes = EMPTY;
  private int length;
  private int expectedBytes;
  private boolean isLent;

  /** The first buffer of a request. */
  public RequestBuffer(InFlightBytes inFlight, int maxBytes) {
    this(new RequestMemory(inFlight), maxBytes);
  }

  /**
   * @param memory the request's memory reservation
   */
  public RequestBuffer(RequestMemory memory, int maxBytes) {
    this.memory = memory;
    this.maxBytes = maxBytes;
  }

  /** Creates another buffer for the same request, such as for its decompressed form. */
  public RequestBuffer another() {
    return another(maxBytes);
  }

  /** Creates another buffer for the same request, with a different size limit. */
  public RequestBuffer another(int limitBytes) {
    return new RequestBuffer(memory, limitBytes);
  }

  RequestMemory memory() {
    return memory;
  }

  /** The result of writing to a buffer. */
  public enum Fill {
    /** All bytes were written. */
    COMPLETE,
    /** The request exceeds the size limit, or the memory that one request can have. */
    TOO_LARGE,
    /** Too many bytes are in flight. */
    OVERLOADED
  }

  /**
   * Sets the expected length, so that the buffer does not grow beyond it unnecessarily. Reserves no
   * memory itself.
   *
   * @param count negative if it is not known
   */
  public void expect(long count) {
    expectedBytes = Math.clamp(count, 0, maxBytes);
  }

  /**
   * Reads {@code in} to its end.
   *
   * @param expectedBytes an estimate of the length, which saves copying; 0 if unknown
   * @throws IOException if the stream is corrupt, for example if it does not match its encoding
   */
  public Fill readFully(InputStream in, int expectedBytes) throws IOException {
    if (expectedBytes > maxBytes) {
      return Fill.TOO_LARGE;
    }
    Fill fill = grow(Math.max(expectedBytes, 1));
    while (fill == Fill.COMPLETE) {
      int read = in.read(bytes, length, bytes.length - length);
      if (read < 0) {
        break;
      }
      length += read;
      if (length == bytes.length) {
        int next = in.read();
        if (next < 0) {
          break;
        }
        fill =
            length == maxBytes
                ? Fill.TOO_LARGE
                : grow((int) Math.min(maxBytes, Math.max(INITIAL_CAPACITY, 2L * length)));
        if (fill == Fill.COMPLETE) {
          bytes[length++] = (byte) next;
        }
      }
    }
    return fill;
  }

  /** Grows the buffer in advance, which saves copying, unless too many bytes are in flight. */
  public void tryReserve(int capacity) {
    if (capacity > bytes.length && capacity <= maxBytes) {
      var _ = grow(capacity);
    }
  }

  /** Appends bytes. */
  public Fill append(byte[] source, int offset, int count) {
    Fill fill = extend(count);
    if (fill == Fill.COMPLETE) {
      System.arraycopy(source, offset, bytes, length - count, count);
    }
    return fill;
  }

  /** Appends {@code count} bytes for the caller to write at the end of {@link #bytes}. */
  public Fill extend(long count) {
    if (length + count > maxBytes) {
      return Fill.TOO_LARGE;
    }
    int extended = (int) (length + count);
    if (extended > bytes.length) {
      int max = extended <= expectedBytes ? expectedBytes : maxBytes;
      Fill fill = grow((int) Math.min(max, Math.max(extended, 2L * length)));
      if (fill != Fill.COMPLETE) {
        return fill;
      }
    }
    length = extended;
    return Fill.COMPLETE;
  }

  /** Inserts {@code count} bytes before the byte at {@code position}, moving the rest up. */
  public Fill insert(int position, byte[] source, int count) {
    int moved = length - position;
    Fill fill = append(source, 0, count);
    if (fill == Fill.COMPLETE) {
      System.arraycopy(bytes, position, bytes, position + count, moved);
      System.arraycopy(source, 0, bytes, position, count);
    }
    return fill;
  }

  /** Replaces {@code replaced} bytes at {@code position} with {@code count} new bytes. */
  public Fill replace(int position, int replaced, byte[] source, int count) {
    int moved = length - position - replaced;
    Fill fill = extend(Math.max(0, count - replaced));
    if (fill == Fill.COMPLETE) {
      if (count != replaced) {
        System.arraycopy(bytes, position + replaced, bytes, position + count, moved);
      }
      System.arraycopy(source, 0, bytes, position, count);
      length = position + count + moved;
    }
    return fill;
  }

  private Fill grow(int capacity) {
    Fill fill = memory.reserve(capacity - bytes.length);
    if (fill == Fill.COMPLETE) {
      bytes = Arrays.copyOf(bytes, capacity);
    }
    return fill;
  }

  /**
   * The bytes written so far; the array belongs to this buffer and may be longer than {@link
   * #length}.
   */
  public byte[] bytes() {
    return bytes;
  }

  public int length() {
    return length;
  }

  /**
   * Lets the buffers that copy this one's content use its reservation, which already counts a copy.
   * Only closing is allowed after they are written.
   */
  void lendToCopies() {
    memory.keep(bytes.length);
    isLent = true;
  }

  /** Releases the array too, because a request's earlier buffers stay reachable until its end. */
  @Override
  public void close() {
    if (isLent) {
      memory.releaseKept();
    } else {
      memory.release(bytes.length);
    }
    isLent = false;
    bytes = EMPTY;
  }
}
