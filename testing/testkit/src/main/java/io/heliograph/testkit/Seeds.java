package io.heliograph.testkit;

import java.util.HexFormat;
import java.util.SplittableRandom;

/**
 * Seeds of random tests. The default is fixed, so that one commit always gets the same result;
 * {@code -Dheliograph.test.seed=<hex>} sets another. Each test prints the seed. Immutable.
 */
public final class Seeds {

  /** System property that fixes the seed, in hexadecimal. */
  public static final String PROPERTY = "heliograph.test.seed";

  private static final long DEFAULT_SEED = 0x1de57a51c0ffee01L;

  private static final long RUN_SEED = runSeed();

  private Seeds() {}

  private static long runSeed() {
    String fixed = System.getProperty(PROPERTY);
    return fixed == null ? DEFAULT_SEED : HexFormat.fromHexDigitsToLong(fixed);
  }

  /** The seed of this run. */
  public static long seed() {
    return RUN_SEED;
  }

  /**
   * Prints this run's seed and returns random numbers that depend only on that seed and on {@code
   * test}.
   *
   * @param test name of the test that will use them
   */
  @SuppressWarnings("SystemOut") // a failed test must be repeatable from its console output
  public static SplittableRandom random(String test) {
    System.out.println(test + ": -D" + PROPERTY + "=" + HexFormat.of().toHexDigits(RUN_SEED));
    return random(test, RUN_SEED);
  }

  /**
   * Returns the generator that {@code test} gets in a run with {@code seed}, for regression tests.
   */
  public static SplittableRandom random(String test, long seed) {
    return new SplittableRandom(seed ^ ((long) test.hashCode() << 32));
  }
}
