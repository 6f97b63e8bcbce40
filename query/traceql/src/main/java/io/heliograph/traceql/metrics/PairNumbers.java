package io.heliograph.traceql.metrics;

import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;

/**
 * Numbers distinct pairs of non-negative integers, such as a series and a step, from 0. Only pairs
 * that occur use memory. Confined to one thread.
 */
final class PairNumbers {

  /** Memory of a pair just after the hash table has grown. */
  private static final int PAIR_BYTES = 64;

  private final LongNumbers numbers = new LongNumbers();
  private final MemoryTracker memory;

  /**
   * By first element: the second element and the number of the pair that was used last, plus one.
   * Pages come roughly in time order, so a series mostly finds its step here.
   */
  private long[] recent = {};

  PairNumbers(MemoryTracker memory) {
    this.memory = memory;
  }

  int count() {
    return numbers.size();
  }

  /**
   * The number of a pair, which is added if it is new.
   *
   * @param first a number from a dense range, because it indexes an array
   */
  int number(int first, int second) {
    if (first >= recent.length) {
      recent = Arrays.copyOf(recent, memory.grow(recent.length, first + 1, Long.BYTES));
    }
    if (recent[first] == 0 || recent[first] >>> Integer.SIZE != second) {
      recent[first] = (long) second << Integer.SIZE | (lookUp(first, second) + 1);
    }
    return (int) recent[first] - 1;
  }

  private int lookUp(int first, int second) {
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
   * Adds the pairs of another instance, mapping both elements.
   *
   * @return a mapping from the other instance's pair numbers to this instance's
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
   * Indexes the current pairs by their first element.
   *
   * @param firstCount greater than every first element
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

  /** A linked list of pairs for each first element. Immutable. */
  @SuppressWarnings("ArrayRecordComponent")
  record Index(int[] heads, int[] links) {

    private static final int END = -1;

    boolean hasPairs(int first) {
      return heads[first] != END;
    }

    /** Visits the pairs with the given first element, in no particular order. */
    void forEach(int first, IntConsumer visitor) {
      for (int pair = heads[first]; pair != END; pair = links[pair]) {
        visitor.accept(pair);
      }
    }
  }
}
