package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/**
 * Numbers the distinct pairs of two non-negative integers from 0, such as a series and a step. Only
 * pairs that occur take memory. Confined to one thread.
 */
final class PairNumbers {

  /** Memory of a pair just after the hash table has grown. */
  private static final int PAIR_BYTES = 64;

  private final LongNumbers numbers = new LongNumbers();
  private final Memory memory;

  PairNumbers(Memory memory) {
    this.memory = memory;
  }

  int count() {
    return numbers.size();
  }

  /** The number of a pair, which is added if it is new. */
  int number(int first, int second) {
    int before = numbers.size();
    int number = numbers.number((long) first << Integer.SIZE | second);
    if (number == before) {
      memory.take(PAIR_BYTES);
    }
    return number;
  }

  int first(int pair) {
    return (int) (numbers.key(pair) >>> Integer.SIZE);
  }

  int second(int pair) {
    return (int) numbers.key(pair);
  }

  /**
   * Adds the pairs of another instance, with their parts translated.
   *
   * @return by its numbers, the numbers here
   */
  int[] addAll(PairNumbers other, IntUnaryOperator firsts, IntUnaryOperator seconds) {
    int[] own = new int[other.count()];
    for (int pair = 0; pair < own.length; pair++) {
      own[pair] =
          number(firsts.applyAsInt(other.first(pair)), seconds.applyAsInt(other.second(pair)));
    }
    return own;
  }

  /**
   * Indexes the pairs so far by their first parts.
   *
   * @param firstCount above all first parts
   */
  Index byFirst(int firstCount) {
    memory.take((long) Integer.BYTES * (firstCount + count()));
    int[] heads = new int[firstCount];
    int[] links = new int[count()];
    Arrays.fill(heads, Index.END);
    for (int pair = 0; pair < links.length; pair++) {
      links[pair] = heads[first(pair)];
      heads[first(pair)] = pair;
    }
    return new Index(heads, links);
  }

  /** A linked list of pairs for each first part. Immutable. */
  @SuppressWarnings("ArrayRecordComponent")
  record Index(int[] heads, int[] links) {

    private static final int END = -1;

    boolean hasPairs(int first) {
      return heads[first] != END;
    }

    /** Visits the pairs with a first part, in no order. */
    void forEach(int first, IntConsumer visitor) {
      for (int pair = heads[first]; pair != END; pair = links[pair]) {
        visitor.accept(pair);
      }
    }
  }
}
