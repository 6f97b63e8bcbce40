package io.heliograph.metricstore.index;

import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/** The terms of one dictionary of parts, each with the ordinals of the parts that have it. */
public interface TermLookup {

  /** Visits the parts that have exactly this term. */
  void find(byte[] term, IntConsumer parts);

  /** The number of parts that have exactly this term. Should not decode their ordinals. */
  int count(byte[] term);

  /**
   * Visits the terms that start with {@code prefix}, which has a whole key or ends before the key.
   * The visitor may use the index.
   */
  void scan(byte[] prefix, TermVisitor visitor);

  /** As {@link #scan}, but stops at the first term that passes. */
  boolean anyTerm(byte[] prefix, TermPredicate test);

  /** The distinct attribute keys, in no particular order. Should not visit their terms. */
  List<String> keys();

  /** The number of terms of an attribute key; 0 if no part has it. Should not visit them. */
  int valueCount(String key);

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

  /** Receives the ordinals {@code [from, to)}. */
  @FunctionalInterface
  interface RunVisitor {
    void run(int from, int to);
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

    /** Visits ranges of consecutive ordinals, in ascending order. */
    default void forEachRun(RunVisitor visitor) {
      forEach(part -> visitor.run(part, part + 1));
    }

    /** The number of parts. Should not decode their ordinals. */
    default int count() {
      int[] count = {0};
      forEach(_ -> count[0]++);
      return count[0];
    }
  }
}
