package io.heliograph.storage.budget;

/**
 * Decides when a query that reads samples reads less, instead of running into its time limit.
 *
 * <p>A sample of fixed size takes a fixed CPU time, but while ingestion saturates the cores, 3 s of
 * CPU time can take 30 s. A query should end after 5 s. A quarter of a sample takes about half the
 * time, because it opens as many pages. So a query that has used 2 s and expects 6 s more reads a
 * quarter, and one that expects longer reads a sixteenth.
 *
 * <p>Times are counted in <i>ticks</i>, which are seconds if the query's time limit is 30 s. A
 * caller with a longer limit therefore reads more.
 */
public final class Overload {

  /** The warning of a result whose sample is smaller than usual. The UI knows its first words. */
  public static final String REDUCED = "the sample was reduced, because reading it took too long";

  private static final int TICKS_PER_LIMIT = 30;
  private static final int TARGET_TICKS = 5;

  /** The expected time of the rest of a query, if it has measured nothing better. */
  private static final int USUAL_TICKS = 2;

  private Overload() {}

  /** The factor by which a read that starts now reduces its sample: 4 from 3 ticks, 16 from 4. */
  public static int divisor(SearchBudget budget) {
    return divisor(budget, USUAL_TICKS);
  }

  /** The same for a query whose rest would take some ticks with the whole sample. */
  public static int divisor(SearchBudget budget, double expectedTicks) {
    double left = TARGET_TICKS - ticks(budget);
    double expected = Math.max(USUAL_TICKS, expectedTicks);
    return expected <= left ? 1 : expected / 2 <= left ? 4 : 16;
  }

  /** Gives a second analysis its own 5 ticks. If the first took 8, the second starts at 3. */
  public static void restart(SearchBudget budget) {
    budget.ignoredTicks = Math.min(TARGET_TICKS, ticks(budget));
  }

  /** The elapsed time of the query, less what a {@link #restart} has deducted. */
  public static double ticks(SearchBudget budget) {
    double left = (double) budget.timeLeft().toNanos() / budget.limits().time().toNanos();
    return TICKS_PER_LIMIT * (1 - left) - budget.ignoredTicks;
  }
}
