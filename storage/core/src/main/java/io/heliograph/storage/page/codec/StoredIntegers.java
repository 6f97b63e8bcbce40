package io.heliograph.storage.page.codec;

/** Integers as they were written: some can be read without decoding the others. Immutable. */
public sealed interface StoredIntegers
    permits PackedIntegers, IntegerRuns, StoredIntegers.Unpacked {

  int count();

  /** The memory that they take. */
  long sizeBytes();

  /** One of them; several times the cost of looking into what {@link #unpack()} returns. */
  long at(int index);

  /** All of them. */
  default long[] unpack() {
    long[] target = new long[count()];
    unpack(target, 0);
    return target;
  }

  /** Writes all of them into an array, from {@code at} on. */
  void unpack(long[] target, int at);

  /** Shows all of them in order, without an array for all. */
  void scan(Visitor visitor);

  /** Takes integers in the form that is cheapest for their encoding. */
  interface Visitor {

    /** The places {@code [from, to)} have one value. */
    void run(long value, int from, int to);

    /** The first {@code count} values are those from place {@code first} on, a multiple of 64. */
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
