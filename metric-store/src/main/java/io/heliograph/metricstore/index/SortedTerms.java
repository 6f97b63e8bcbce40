package io.heliograph.metricstore.index;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * A block's term dictionary in one byte array. Terms are front-coded in groups of 16, and each is
 * followed by its part ordinals. Immutable.
 */
public final class SortedTerms implements TermLookup {

  /*
   *   varint group count; per group: varint distance of its first byte from the previous group's
   *   groups of up to 16 terms:
   *     varint shared bytes with the term before (0 for the first of a group), varint rest, bytes
   *     varint count of ordinals; up to 16: each one's distance from the one before as a varint,
   *                               more: varint length, a serialized roaring bitmap
   */

  private static final int GROUP = 16;
  private static final int MAX_LIST = 16;

  private final byte[] bytes;
  private final int[] groups;

  private SortedTerms(byte[] bytes, int[] groups) {
    this.bytes = bytes;
    this.groups = groups;
  }

  /** Reads the output of {@link Builder#build}. */
  public static SortedTerms of(byte[] bytes) {
    ByteInput in = new ByteInput(bytes);
    int[] groups = new int[in.count()];
    int start = 0;
    for (int i = 0; i < groups.length; i++) {
      start += in.size();
      groups[i] = start;
    }
    int base = in.position();
    for (int i = 0; i < groups.length; i++) {
      groups[i] += base;
    }
    return new SortedTerms(bytes, groups);
  }

  /** Memory of the terms. */
  public long sizeBytes() {
    return bytes.length + 4L * groups.length;
  }

  @Override
  public void find(byte[] term, IntConsumer parts) {
    Cursor cursor = new Cursor(groupOf(term));
    while (cursor.next()) {
      int order = Arrays.compareUnsigned(cursor.term, 0, cursor.length, term, 0, term.length);
      if (order == 0) {
        cursor.forEach(parts);
      }
      if (order >= 0) {
        return;
      }
    }
  }

  /** Visits terms in sorted order. */
  @Override
  public void scan(byte[] prefix, TermVisitor visitor) {
    Cursor cursor = new Cursor(groupOf(prefix));
    while (cursor.next()) {
      if (startsWith(cursor.term, 0, cursor.length, prefix)) {
        visitor.term(cursor.term, 0, cursor.length, cursor);
      } else if (Arrays.compareUnsigned(cursor.term, 0, cursor.length, prefix, 0, prefix.length)
          > 0) {
        return;
      }
    }
  }

  static boolean startsWith(byte[] array, int offset, int length, byte[] prefix) {
    return length >= prefix.length
        && Arrays.equals(array, offset, offset + prefix.length, prefix, 0, prefix.length);
  }

  /** The last group whose first term is not after {@code term}; 0 if there is none. */
  private int groupOf(byte[] term) {
    int low = 0;
    int high = groups.length - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      Cursor first = new Cursor(middle);
      first.next();
      if (Arrays.compareUnsigned(first.term, 0, first.length, term, 0, term.length) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Iterates over terms, and exposes the parts of the current term. */
  private final class Cursor implements Parts {

    private final ByteInput in;
    private byte[] term = new byte[64];
    private int length;

    /** Whether the parts of the current term are still unread. */
    private boolean hasParts;

    Cursor(int group) {
      in = new ByteInput(bytes, groups.length == 0 ? bytes.length : groups[group]);
    }

    boolean next() {
      if (hasParts) {
        skipParts();
      }
      if (in.remaining() == 0) {
        return false;
      }
      int shared = in.size();
      int rest = in.size();
      int start = in.skip(rest);
      length = shared + rest;
      if (length > term.length) {
        term = Arrays.copyOf(term, Math.max(2 * term.length, length));
      }
      System.arraycopy(bytes, start, term, shared, rest);
      hasParts = true;
      return true;
    }

    private void skipParts() {
      int count = in.size();
      if (count > MAX_LIST) {
        in.skip(in.size());
      } else {
        for (int i = 0; i < count; i++) {
          in.varint();
        }
      }
    }

    @Override
    public void forEach(IntConsumer visitor) {
      hasParts = false;
      int count = in.size();
      if (count > MAX_LIST) {
        roaring().forEach((int part) -> visitor.accept(part));
        return;
      }
      int part = 0;
      for (int i = 0; i < count; i++) {
        part += in.size();
        visitor.accept(part);
      }
    }

    private RoaringBitmap roaring() {
      int size = in.size();
      RoaringBitmap parts = new RoaringBitmap();
      try {
        parts.deserialize(ByteBuffer.wrap(bytes, in.skip(size), size));
      } catch (IOException e) {
        throw new CorruptBytesException(
            "cannot decode the bitmap of an index term: " + e.getMessage());
      }
      return parts;
    }
  }

  /** Builds the dictionary from sorted terms. Confined to one thread. */
  static final class Builder {

    private final ByteOutput body = new ByteOutput(4096);
    private final ByteOutput starts = new ByteOutput(256);
    private byte[] previous = new byte[0];
    private int count;
    private int lastStart;

    /** Appends a term, which must be greater than the previous one. */
    void add(byte[] term, PartList parts) {
      int shared = 0;
      if (count % GROUP == 0) {
        starts.varint(body.length() - lastStart);
        lastStart = body.length();
      } else {
        int mismatch = Arrays.mismatch(previous, term);
        assert mismatch >= 0 : "terms in order: equal terms";
        shared = mismatch;
      }
      body.varint(shared);
      body.varint(term.length - shared);
      body.bytes(term, shared, term.length - shared);
      putParts(parts);
      previous = term;
      count++;
    }

    private void putParts(PartList parts) {
      body.varint(parts.size());
      if (parts.size() <= MAX_LIST) {
        int[] last = new int[1];
        parts.forEach(part -> {
          body.varint(part - last[0]);
          last[0] = part;
        });
        return;
      }
      RoaringBitmap bitmap = parts.toBitmap();
      bitmap.runOptimize();
      ByteBuffer serialized = ByteBuffer.allocate(bitmap.serializedSizeInBytes());
      bitmap.serialize(serialized);
      body.byteString(serialized.array());
    }

    byte[] build() {
      ByteOutput out = new ByteOutput(body.length() + starts.length() + 8);
      out.varint((count + GROUP - 1) / GROUP);
      out.bytes(starts);
      out.bytes(body);
      return out.toByteArray();
    }
  }
}
