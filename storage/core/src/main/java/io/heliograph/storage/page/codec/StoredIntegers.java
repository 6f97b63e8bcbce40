package io.heliograph.storage.page.codec;

/** Integers in their stored encoding, with random access to single values. Immutable. */
public sealed interface StoredIntegers
    permits PackedIntegers, IntegerRuns, StoredIntegers.Unpacked {

  int count();

  /** The memory usage in bytes. */
  long sizeBytes();

  /** Returns one value. Several times slower than indexing the result of {@link #unpack()}. */
  long at(int index);

  /** Returns all values. */
  default long[] unpack() {
    long[] target = new long[count()];
    unpack(target, 0);
    return target;
  }

  /** Writes all values into an array, starting at {@code at}. */
  void unpack(long[] target, int at);

  /** Visits all values in order, without materializing them. */
  void scan(Visitor visitor);

  /** Receives integers in the form that is cheapest for their encoding. */
  interface Visitor {

    /** The positions {@code [from, to)} all have the same value. */
    void run(long value, int from, int to);

    /** Receives {@code count} values starting at position {@code first}, a multiple of 64. */
    void block(long[] values, int count, int first);
  }

  /** The first {@code count} values of an array, which is not copied. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Unpacked(long[] values, int count) implements StoredIntegers {

    @Override
    public long sizeBytes() {
      return (long) Long.BYTES * values.length;
    }

    @Override
    public long at(int index) {
      return values[index];
    }

    @Override
    public void unpack(long[] target, int at) {
      System.arraycopy(values, 0, target, at, count);
    }

    @Override
    public void scan(Visitor visitor) {
      visitor.block(values, count, 0);
    }
  }
}
