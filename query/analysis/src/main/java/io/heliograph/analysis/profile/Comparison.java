package io.heliograph.analysis.profile;

import io.heliograph.analysis.profile.FunctionChanges.Change;
import io.heliograph.api.v1.GetProfileResponse.Basis;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * The difference between a selection and its baseline.
 *
 * @param higher the largest increase first
 * @param lower the largest decrease first
 * @param hasRestChanged whether the total has changed beyond those functions
 * @param background a function that takes more per request, but not per second
 * @param remark the reason for the basis, or an assumption behind the divisors; a clause, or empty
 */
record Comparison(
    MergedProfile current,
    MergedProfile baseline,
    StackPair stacks,
    Basis basis,
    double divisor,
    double baselineDivisor,
    List<Change> higher,
    List<Change> lower,
    boolean hasRestChanged,
    Optional<String> background,
    String remark) {
  private record Divisors(
      Basis basis, double current, double baseline, Suspects.Ratios ratios, String remark) {
    Divisors(Basis basis, double current, double baseline, String remark) {
      this(
          basis,
          current,
          baseline,
          new Suspects.Ratios(current / baseline, current / baseline, 0),
          remark);
    }
  }

  /**
   * Empty if a read was incomplete, because a missing page would look like a change. Both sides
   * must cover some time.
   */
  static Optional<Comparison> of(
      ProfileReads reads, MergedProfile current, MergedProfile baseline) {
    if (reads.lacksData()) {
      return Optional.empty();
    }
    Divisors divisors = divisors(reads, current, baseline);
    if (reads.lacksData()) {
      return Optional.empty();
    }
    StackPair pair = StackPair.of(current.stacks(), baseline.stacks(), reads.budget());
    boolean[] isExplained = new boolean[pair.current().size()];
    Suspects rises =
        new Suspects(pair.graph(), pair.current(), pair.baseline(), divisors.ratios, isExplained);
    Suspects falls =
        new Suspects(
            pair.graph(), pair.baseline(), pair.current(), divisors.ratios.inverse(), isExplained);
    Set<Integer> higher = rises.find(reads.budget());
    Optional<String> background =
        higher.isEmpty() ? background(pair, divisors, reads.budget()) : Optional.empty();
    Set<Integer> lower = falls.find(reads.budget());
    return Optional.of(
        new Comparison(
            current,
            baseline,
            pair,
            divisors.basis,
            divisors.current,
            divisors.baseline,
            changes(higher, pair, divisors, 1),
            changes(lower, pair, divisors, -1),
            rises.hasRestRisen() || falls.hasRestRisen(),
            background,
            divisors.remark));
  }

  /**
   * With a quarter of the traffic, a timer and a function that is four times slower look the same.
   */
  private static Optional<String> background(
      StackPair pair, Divisors divisors, SearchBudget budget) {
    Suspects.Ratios ratios = divisors.ratios;
    if (ratios.ofBackground() <= ratios.ofWork()) {
      return Optional.empty();
    }
    var perRequest =
        new Suspects.Ratios(ratios.ofWork(), ratios.ofWork(), ratios.relativeVariance());
    Set<Integer> found =
        new Suspects(
                pair.graph(),
                pair.current(),
                pair.baseline(),
                perRequest,
                new boolean[pair.current().size()])
            .find(budget);
    return changes(found, pair, divisors, 1).stream().findFirst().map(Change::name);
  }

  private static Divisors divisors(
      ProfileReads reads, MergedProfile current, MergedProfile baseline) {
    if (current.isAveraged()) {
      return new Divisors(Basis.BASIS_PROCESS, current.processCount(), baseline.processCount(), "");
    }
    RequestCount now = count(reads, current);
    RequestCount before = now.count() == 0 ? now : count(reads, baseline);
    double seconds = current.coverage().seconds();
    double baselineSeconds = baseline.coverage().seconds();
    if (before.count() == 0) {
      return new Divisors(
          Basis.BASIS_SECOND,
          seconds,
          baselineSeconds,
          "values are per second, because " + before.remark());
    }
    if (current.spans().isPresent() || baseline.spans().isPresent()) {
      return new Divisors(Basis.BASIS_SPAN, now.count(), before.count(), "");
    }
    String remark = now.remark().isEmpty() ? before.remark() : now.remark();
    if (remark.isEmpty() && (current.isPartOfProcesses() || baseline.isPartOfProcesses())) {
      remark = "the filter selects a part of each process, but all its requests were counted";
    }
    var ratios =
        new Suspects.Ratios(
            now.count() / before.count(),
            seconds / baselineSeconds,
            now.relativeVariance() + before.relativeVariance());
    return new Divisors(Basis.BASIS_REQUEST, now.count(), before.count(), ratios, remark);
  }

  private static RequestCount count(ProfileReads reads, MergedProfile side) {
    return side.spans()
        .map(spans -> new RequestCount((double) spans.count(), 0, ""))
        .orElseGet(() -> RequestCount.read(reads, side.coverage()));
  }

  /**
   * @param sign 1 for increases. A function whose callees moved in both directions is listed under
   *     the direction of its total
   */
  private static List<Change> changes(
      Set<Integer> functions, StackPair pair, Divisors divisors, int sign) {
    double[] totals = pair.graph().totals(pair.current().values());
    double[] baselineTotals = pair.graph().totals(pair.baseline().values());
    ToDoubleFunction<Change> size = change -> sign * (change.value() - change.baselineValue());
    return functions.stream()
        .map(i ->
            new Change(
                pair.current().names().get(i),
                totals[i] / divisors.current,
                baselineTotals[i] / divisors.baseline))
        .filter(change -> size.applyAsDouble(change) > 0)
        .sorted(Comparator.comparingDouble(size).reversed())
        .toList();
  }
}
