package io.heliograph.metricstore.index;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/** The terms of one dictionary of parts, each with the ordinals of the parts that have it. */
public interface TermLookup {

  /** Visits the parts that have exactly this term. */
  void find(byte[] term, IntConsumer parts);

  /** The number of parts that have exactly this term. Should not decode their ordinals. */
  default int count(byte[] term) {
    int[] count = {0};
    find(term, _ -> count[0]++);
    return count[0];
  }

  /**
   * Visits the terms that start with {@code prefix}, which has a whole key or ends before the key.
   * The visitor may use the index.
   */
  void scan(byte[] prefix, TermVisitor visitor);

  /** As {@link #scan}, but stops at the first term that passes. */
  default boolean anyTerm(byte[] prefix, TermPredicate test) {
    boolean[] found = {false};
    scan(
        prefix,
        (array, offset, length, parts) ->
            found[0] = found[0] || test.term(array, offset, length, parts));
    return found[0];
  }

  /** The distinct attribute keys, in no particular order. Should not visit their terms. */
  default List<String> keys() {
    Set<String> keys = new TreeSet<>();
    scan(
        new byte[] {SeriesTerm.ATTRIBUTE},
        (array, offset, length, _) ->
            keys.add(SeriesTerm.key(Arrays.copyOfRange(array, offset, offset + length))));
    return List.copyOf(keys);
  }

  /** The number of terms of an attribute key; 0 if no part has it. Should not visit them. */
  default int valueCount(String key) {
    int[] count = {0};
    scan(SeriesTerm.attributePrefix(key), (_, _, _, _) -> count[0]++);
    return count[0];
  }

  /** Receives terms. */
  @FunctionalInterface
  interface TermVisitor {

    /**
     * Receives the term in {@code array[offset, offset + length)}. The arguments are valid only
     * during the call.
     */
    void term(byte[] array, int offset, int length, Parts parts);
  }

  /** Tests terms. The arguments are those of {@link TermVisitor}. */
  @FunctionalInterface
  interface TermPredicate {
    boolean term(byte[] array, int offset, int length, Parts parts);
  }

  /** The parts that have a term. A visitor makes at most one call for each term. */
  @FunctionalInterface
  interface Parts {

    /** Visits the part ordinals in ascending order. */
    void forEach(IntConsumer visitor);

    /** Tests the part ordinals, in any order, until one passes. */
    default boolean anyMatch(IntPredicate test) {
      boolean[] found = {false};
      forEach(part -> found[0] = found[0] || test.test(part));
      return found[0];
    }

    /** Adds the numbers at the parts' ordinals. */
    default int sum(int[] byOrdinal) {
      int[] sum = {0};
      forEach(part -> sum[0] += byOrdinal[part]);
      return sum[0];
    }

    /** The number of parts. Should not decode their ordinals. */
    default int count() {
      int[] count = {0};
      forEach(_ -> count[0]++);
      return count[0];
    }
  }
}
