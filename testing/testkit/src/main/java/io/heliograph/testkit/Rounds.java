package io.heliograph.testkit;

/**
 * How often an expensive test repeats its work. The normal run uses the short form of each test;
 * {@code ./heliograph soak} and {@code ./heliograph test --long} use the long form. Immutable.
 */
public final class Rounds {

  /** System property that selects the long form if it is {@code true}. */
  public static final String PROPERTY = "heliograph.test.long";

  private Rounds() {}

  /** The count for this run. Both forms must check the same behaviour. */
  public static int of(int shortForm, int longForm) {
    return Boolean.getBoolean(PROPERTY) ? longForm : shortForm;
  }
}
