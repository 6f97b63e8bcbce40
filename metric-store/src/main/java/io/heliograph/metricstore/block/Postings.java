package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.metricstore.index.TermLookup;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * Ascending part ordinals, encoded as runs. Parts are sorted, so those with one label value are
 * often adjacent. Confined to one thread.
 *
 * <p>A run is a varint of twice its distance from the end of the previous run, plus 1 if a varint
 * length follows. For example, the ordinals 3, 10, 11, 12 are the varints 6, 13, 3.
 */
final class Postings {

  private final ByteOutput runs = new ByteOutput(12);
  private int count;
  private int encodedEnd;
  private int runStart;
  private int runEnd;

  /** Appends an ordinal, unless it repeats the last one. */
  void add(int ordinal) {
    if (ordinal > runEnd) {
      closeRun();
      runStart = ordinal;
    }
    if (ordinal >= runEnd) {
      runEnd = ordinal + 1;
      count++;
    }
  }

  private void closeRun() {
    int length = runEnd - runStart;
    if (length > 0) {
      runs.varint(2L * (runStart - encodedEnd) + (length > 1 ? 1 : 0));
      if (length > 1) {
        runs.varint(length);
      }
      encodedEnd = runEnd;
      runStart = runEnd;
    }
  }

  int count() {
    return count;
  }

  /** The size of the runs that are closed. */
  int sizeBytes() {
    return runs.length();
  }

  byte[] encode() {
    closeRun();
    return runs.toByteArray();
  }

  /** Visits encoded ordinals, which must be below {@code partCount}. */
  static void forEach(ByteInput runs, int partCount, IntConsumer visitor) {
    forEachRun(
        runs,
        partCount,
        (from, to) -> {
          for (int part = from; part < to; part++) {
            visitor.accept(part);
          }
        });
  }

  static void forEachRun(ByteInput runs, int partCount, TermLookup.RunVisitor visitor) {
    int ordinal = 0;
    while (runs.remaining() > 0) {
      long head = runs.varint();
      int start = start(head, ordinal, partCount);
      ordinal = end(head, runs, start, partCount);
      visitor.run(start, ordinal);
    }
  }

  /** Tests encoded ordinals until one passes. */
  static boolean anyMatch(ByteInput runs, int partCount, IntPredicate test) {
    int ordinal = 0;
    while (runs.remaining() > 0) {
      long head = runs.varint();
      ordinal = start(head, ordinal, partCount);
      for (int end = end(head, runs, ordinal, partCount); ordinal < end; ordinal++) {
        if (test.test(ordinal)) {
          return true;
        }
      }
    }
    return false;
  }

  private static int start(long head, int previousEnd, int partCount) {
    if (head >>> 1 >= partCount - previousEnd) {
      throw new CorruptBytesException("postings exceed the " + partCount + " parts");
    }
    return previousEnd + (int) (head >>> 1);
  }

  private static int end(long head, ByteInput runs, int start, int partCount) {
    return start + ((head & 1) == 0 ? 1 : runs.size("run length", partCount - start));
  }
}
