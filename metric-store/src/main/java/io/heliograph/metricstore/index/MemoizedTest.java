package io.heliograph.metricstore.index;

import java.util.BitSet;
import java.util.function.IntPredicate;

/** Evaluates a test at most once for each ordinal. Confined to one thread. */
public final class MemoizedTest implements IntPredicate {

  private final IntPredicate test;
  private final BitSet passed = new BitSet();
  private final BitSet failed = new BitSet();

  public MemoizedTest(IntPredicate test) {
    this.test = test;
  }

  @Override
  public boolean test(int ordinal) {
    return passed.get(ordinal) || (!failed.get(ordinal) && evaluate(ordinal));
  }

  private boolean evaluate(int ordinal) {
    boolean passes = test.test(ordinal);
    (passes ? passed : failed).set(ordinal);
    return passes;
  }
}
