package io.heliograph.storage.budget;

import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;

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

  /** The warning of a result whose sample is smaller than usual. */
  public static final Warning REDUCED =
      WarningKind.SAMPLE_REDUCED.warning(
          "the sample was reduced, because reading it took too long");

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

  /** A budget for a second analysis, with 5 more ticks. If the first took 8, it starts at 3. */
  public static SearchBudget forSecondAnalysis(SearchBudget budget) {
    return budget.branch(Math.min(budget.ageNanos(), (long) (TARGET_TICKS * tickNanos(budget))));
  }

  /** The time that a budget has used. */
  public static double ticks(SearchBudget budget) {
    return budget.ageNanos() / tickNanos(budget);
  }

  private static double tickNanos(SearchBudget budget) {
    return (double) budget.limits().time().toNanos() / TICKS_PER_LIMIT;
  }
}
