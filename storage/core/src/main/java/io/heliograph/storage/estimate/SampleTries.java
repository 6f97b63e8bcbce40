package io.heliograph.storage.estimate;

import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** Reads a smaller sample instead of timing out, when the server is overloaded. */
public final class SampleTries {

  private static final String REDUCED = "the sample was reduced, because reading it took too long";

  /** The time for each try. Each reads a quarter as many rows as the previous one. */
  private static final List<Duration> TIMES =
      List.of(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(10));

  /** For the exact read that replaces an unavailable sample. Its result can be truncated. */
  public static final Attempt FALLBACK = new Attempt(Duration.ofSeconds(2), false);

  private SampleTries() {}

  /**
   * Empty if even the smallest sample cannot be read in time.
   *
   * @param read evaluates a query on a sample of at most this many rows
   * @param isWhole whether no limit stopped that evaluation
   * @param warnings receives a warning if the result is of a reduced sample
   */
  public static <T> Optional<T> read(
      SearchBudget budget,
      long rows,
      LongFunction<T> read,
      Predicate<T> isWhole,
      Consumer<String> warnings) {
    long first = Math.min(rows, budget.limits().rows() / 8 + 1);
    for (int tried = 0; tried < TIMES.size(); tried++) {
      long wanted = Math.max(1, first >> (2 * tried));
      Optional<T> found =
          new Attempt(TIMES.get(tried), false).run(budget, () -> read.apply(wanted));
      if (found.filter(isWhole).isPresent()) {
        if (tried > 0) {
          warnings.accept(REDUCED);
        }
        return found;
      }
    }
    return Optional.empty();
  }
}
