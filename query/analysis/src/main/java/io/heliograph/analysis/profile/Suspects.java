package io.heliograph.analysis.profile;

import io.heliograph.analysis.errors.fingerprint.LibraryCode;
import io.heliograph.analysis.profile.ChangeTest.Amount;
import io.heliograph.profilestore.query.MergedStacks;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Finds the functions that explain an increase. Confined to one thread.
 *
 * <p>When a function gets slower, so do all its callers. In {@code main → handle → stressLoss →
 * Math.exp}, the test gives {@code handle} a lower score than the last two, because its other calls
 * dilute the increase. The deepest function with nearly the best score is {@code Math.exp}. That is
 * library code, so its caller {@code stressLoss} is named. Those stacks are then removed from both
 * sides, which clears the callers, and the search is repeated.
 *
 * <p>A helper also gets slower if one caller uses it more often. If {@code value} takes 19 times as
 * long below {@code stressLoss}, but no longer below its other callers, {@code stressLoss} changed.
 */
final class Suspects {
  /**
   * The expected ratios of the current values to the baseline's if nothing has changed.
   *
   * @param ofWork for work that grows with the traffic
   * @param ofBackground for work that does not, such as timers
   * @param relativeVariance of {@code ofWork}
   */
  record Ratios(double ofWork, double ofBackground, double relativeVariance) {
    Ratios inverse() {
      return new Ratios(1 / ofWork, 1 / ofBackground, relativeVariance);
    }
  }

  private static final int COUNT_MAX = 10;

  /**
   * A score is proportional to the samples, so a callee with this share has about as much of the
   * increase.
   */
  private static final double EXPLAINING_SHARE = 2.0 / 3;

  /** Two standard deviations. It takes less evidence to doubt a function than to name one. */
  private static final double PLAUSIBLE = 4;

  private final CallGraph graph;
  private final MergedStacks current;
  private final MergedStacks baseline;
  private final Ratios ratios;
  private final boolean[] isLibrary;

  /** For each node, its innermost function that is not library code; 0 for none. */
  private final int[] owners;

  private final boolean[] isRemoved;
  private final ChangeTest test;

  /**
   * @param isRemoved for each node, whether it is explained. This search adds to it
   */
  Suspects(
      CallGraph graph,
      MergedStacks current,
      MergedStacks baseline,
      Ratios ratios,
      boolean[] isRemoved) {
    this.graph = graph;
    this.current = current;
    this.baseline = baseline;
    this.ratios = ratios;
    this.isRemoved = isRemoved;
    this.test = new ChangeTest(whole(current).scale(), whole(baseline).scale());
    this.isLibrary = new boolean[current.names().size()];
    for (int function = 1; function < isLibrary.length; function++) {
      isLibrary[function] =
          LibraryCode.contains(current.names().get(function), current.files().get(function));
    }
    this.owners = new int[current.size()];
    for (int node = 1; node < owners.length; node++) {
      owners[node] =
          isLibrary[current.function(node)] ? owners[current.parent(node)] : current.function(node);
    }
  }

  /** The numbers of the functions. */
  Set<Integer> find(SearchBudget budget) {
    Set<Integer> found = new LinkedHashSet<>();
    for (int round = 0; round < COUNT_MAX; round++) {
      budget.checkTimeToFinish();
      Round next = new Round();
      OptionalInt function = next.deepest();
      if (function.isEmpty()) {
        break;
      }
      found.add(next.remove(function.getAsInt()));
    }
    return found;
  }

  /** Whether the stacks that remain have risen in total. */
  boolean hasRestRisen() {
    return test.rise(
            whole(current),
            whole(baseline),
            Math.max(ratios.ofWork, ratios.ofBackground),
            variance())
        >= ChangeTest.SIGNIFICANT;
  }

  private double variance() {
    return ChangeTest.RUN_VARIANCE + ratios.relativeVariance / 2;
  }

  /** The variance of a ratio that is measured on two amounts. */
  private static double variance(Amount value, Amount earlier) {
    return ChangeTest.RUN_VARIANCE + (value.relativeVariance() + earlier.relativeVariance()) / 2;
  }

  private double[] remaining(double[] ofNodes) {
    return IntStream.range(0, ofNodes.length)
        .mapToDouble(node -> isRemoved[node] ? 0 : ofNodes[node])
        .toArray();
  }

  private Amount whole(MergedStacks side) {
    return new Amount(
        Arrays.stream(remaining(side.values())).sum(),
        Arrays.stream(remaining(side.squares())).sum());
  }

  /** The remaining sums of one side, by function. */
  private final class Side {
    final double[] ofNodes;
    final double[] totals;
    final double[] squares;
    final double[] linked;

    /** The self value, with that of the library code that the function calls. */
    final double[] own;

    /** The total without the application's functions that it calls. */
    final double[] inLibraries;

    final Amount whole;

    Side(MergedStacks stacks) {
      ofNodes = remaining(stacks.values());
      totals = graph.totals(ofNodes);
      squares = graph.totals(remaining(stacks.squares()));
      linked = graph.totals(remaining(stacks.linked()));
      whole = whole(stacks);
      own = graph.selves(ofNodes);
      for (int node = 1; node < ofNodes.length; node++) {
        own[owners[node]] += isLibrary[stacks.function(node)] ? ofNodes[node] : 0;
      }
      double[] tails = ofNodes.clone();
      for (int node = tails.length - 1; node > 0; node--) {
        tails[stacks.parent(node)] += isLibrary[stacks.function(node)] ? tails[node] : 0;
        tails[node] = graph.isOutermost(node) ? tails[node] : 0;
      }
      inLibraries = graph.selves(tails);
    }

    Amount of(int function) {
      return new Amount(totals[function], squares[function]);
    }
  }

  private final class Round {
    private final Side now = new Side(current);
    private final Side before = new Side(baseline);

    OptionalInt deepest() {
      return deepest(IntStream.range(0, isLibrary.length).mapToDouble(this::score).toArray());
    }

    private OptionalInt deepest(double[] scores) {
      double best = Arrays.stream(scores).max().orElse(0);
      double[] subtrees = current.totals(now.ofNodes);
      Arrays.setAll(
          subtrees, node -> graph.isOutermost(node) ? subtrees[node] * graph.depth(node) : 0);
      double[] depths = graph.selves(subtrees);
      return IntStream.range(1, scores.length)
          .filter(function -> scores[function] > 0 && scores[function] >= EXPLAINING_SHARE * best)
          .boxed()
          .max(
              Comparator.<Integer>comparingDouble(
                      function -> depths[function] / now.totals[function])
                  .thenComparing(current.names()::get))
          .map(OptionalInt::of)
          .orElse(OptionalInt.empty());
    }

    /**
     * Samples in spans are work for requests. Others may be that or background work, so the higher
     * ratio applies.
     */
    private double ratio(int function) {
      double all = now.totals[function] + before.totals[function];
      double linked = all == 0 ? 0 : (now.linked[function] + before.linked[function]) / all;
      return linked * ratios.ofWork + (1 - linked) * Math.max(ratios.ofWork, ratios.ofBackground);
    }

    /** 0 unless the function has risen, and a slower machine does not explain that. */
    private double score(int function) {
      Amount value = now.of(function);
      Amount earlier = before.of(function);
      double ratio = ratio(function);
      // A framework's function that only calls slower handlers is never the answer.
      if (test.rise(value, earlier, ratio, variance()) < ChangeTest.SIGNIFICANT
          || (isLibrary[function] && !hasMost(now.inLibraries, before.inLibraries, function))) {
        return 0;
      }
      Amount rest = now.whole.minus(value);
      Amount earlierRest = before.whole.minus(earlier);
      double restRatio = earlierRest.value() == 0 ? 0 : rest.value() / earlierRest.value();
      boolean exceedsRest =
          restRatio > 0
              && test.rise(value, earlier, restRatio, variance(rest, earlierRest))
                  >= ChangeTest.SIGNIFICANT;
      boolean hasRestRisen =
          restRatio > 0 && test.rise(rest, earlierRest, ratios.ofWork, variance()) >= PLAUSIBLE;
      // If the rest is too small to compare with, only an increase in the function's own code
      // counts.

      if (!exceedsRest && (hasRestRisen || !hasMost(now.own, before.own, function))) {
        return 0;
      }
      return test.rise(value, earlier, hasRestRisen ? Math.max(ratio, restRatio) : ratio, 0);
    }

    /** Whether a part of a function's total has most of its increase. */
    private boolean hasMost(double[] parts, double[] earlierParts, int function) {
      double ratio = ratio(function);
      return parts[function] - ratio * earlierParts[function] > increase(function, ratio) / 2;
    }

    private double increase(int function, double ratio) {
      return now.totals[function] - ratio * before.totals[function];
    }

    /**
     * Removes the stacks that a function explains. Returns it, or the caller to name in its place.
     */
    int remove(int function) {
      int caller = isLibrary[function] ? mainCaller(function) : 0;
      int owner = caller == 0 ? function : caller;
      int changed = changedCaller(owner);
      boolean[] isExplained =
          graph.below(node ->
              changed == 0
                  ? current.function(node) == function && (caller == 0 || owners[node] == caller)
                  : current.function(node) == changed);
      for (int node = 0; node < isExplained.length; node++) {
        isRemoved[node] |= isExplained[node];
      }
      return changed == 0 ? owner : changed;
    }

    /**
     * The nearest caller below which a function's own code has risen, although it has not below the
     * others; 0 if there is none.
     */
    private int changedCaller(int function) {
      IntFunction<Amount> values = ownByCaller(current, function);
      IntFunction<Amount> earlier = ownByCaller(baseline, function);
      Amount all = values.apply(function);
      Amount earlierAll = earlier.apply(function);
      double increase = all.value() - ratio(function) * earlierAll.value();
      double[] scores = new double[isLibrary.length];
      for (int caller = 1; caller < scores.length; caller++) {
        Amount inside = values.apply(caller);
        Amount earlierInside = earlier.apply(caller);
        Amount rest = all.minus(inside);
        Amount earlierRest = earlierAll.minus(earlierInside);
        if (!isLibrary[caller] && rest.value() > 0 && earlierRest.value() > 0) {
          double ratio = Math.max(ratio(function), rest.value() / earlierRest.value());
          double score = test.rise(inside, earlierInside, ratio, variance(rest, earlierRest));
          boolean hasMost = inside.value() - ratio * earlierInside.value() > increase / 2;
          scores[caller] = hasMost && score >= ChangeTest.SIGNIFICANT ? score : 0;
        }
      }
      return deepest(scores).orElse(0);
    }

    /** For each function, the part of another's {@link Side#own} value that is below it. */
    private IntFunction<Amount> ownByCaller(MergedStacks side, int function) {
      double[] values = remaining(side.values());
      double[] squares = remaining(side.squares());
      Arrays.setAll(values, node -> owners[node] == function ? values[node] : 0);
      Arrays.setAll(squares, node -> owners[node] == function ? squares[node] : 0);
      double[] totals = graph.totals(values);
      double[] totalSquares = graph.totals(squares);
      return caller -> new Amount(totals[caller], totalSquares[caller]);
    }

    /** The application's function that has most of a library function's increase; 0 if none has. */
    private int mainCaller(int function) {
      double ratio = ratio(function);
      double[] totals = current.totals(now.ofNodes);
      double[] earlier = current.totals(before.ofNodes);
      double[] increases = new double[isLibrary.length];
      for (int node = 1; node < totals.length; node++) {
        if (current.function(node) == function && graph.isOutermost(node)) {
          increases[owners[node]] += totals[node] - ratio * earlier[node];
        }
      }
      return IntStream.range(1, increases.length)
          .filter(caller ->
              Math.min(increases[caller], increase(caller, ratio)) > increase(function, ratio) / 2)
          .boxed()
          .max(
              Comparator.<Integer>comparingDouble(caller -> increases[caller])
                  .thenComparing(current.names()::get))
          .orElse(0);
    }
  }
}
