package io.heliograph.metricstore.index;

import java.util.function.IntConsumer;

/** The terms of one dictionary of parts, each with the ordinals of the parts that have it. */
public interface TermLookup {

  /** Visits the parts that have exactly this term. */
  void find(byte[] term, IntConsumer parts);

  /** Visits the terms that start with {@code prefix}. */
  void scan(byte[] prefix, TermVisitor visitor);

  /** Receives terms. */
  @FunctionalInterface
  interface TermVisitor {

    /**
     * Receives the term in {@code array[offset, offset + length)}. The arguments are valid only
     * during the call.
     */
    void term(byte[] array, int offset, int length, Parts parts);
  }

  /** The parts that have a term. */
  @FunctionalInterface
  interface Parts {

    /** Visits the part ordinals in ascending order. Must be called at most once. */
    void forEach(IntConsumer visitor);
  }
}
