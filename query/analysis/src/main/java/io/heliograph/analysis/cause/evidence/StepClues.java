package io.heliograph.analysis.cause.evidence;

import io.heliograph.analysis.cause.evidence.ShareShift.Share;
import io.heliograph.analysis.cause.evidence.StepCounts.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds the steps of an operation that have vanished, appeared or multiplied. This reveals faults
 * that fail no span, such as an early return.
 */
final class StepClues {

  /** The share of an optional step also changes with the mix of requests. */
  private static final double OPTIONAL_WEIGHT = 0.6;

  /** A new step can also indicate a recovery or different input. */
  private static final double APPEARED_WEIGHT = 0.4;

  /** Candidates with more than this fraction of the highest strength count as equally strong. */
  private static final double TIE_FRACTION = 0.9;

  /**
   * Such as "does not run x", and "40 % of 120 spans, up from 0 %".
   *
   * @param trend replaces the frequency in the short form
   */
  private record Phrase(String action, String frequency, String trend) {}

  private record Candidate(
      double strength,
      SpanStep step,
      Supplier<Phrase> text,
      List<Row> rows,
      Predicate<Row> isAffected) {}

  private final List<SpanStep> steps;
  private final Compared<Row> rows;
  private final double comparability;
  private final List<Candidate> candidates = new ArrayList<>();

  private StepClues(StepCounts counts, double comparability) {
    this.steps = counts.steps();
    this.rows = counts.rows();
    this.comparability = comparability;
  }

  /** Returns the strongest clue of each operation. */
  static List<Clue> find(Compared<Execution> executions) {
    ShareShift all = ShareShift.of(executions, Execution::span, _ -> true);
    List<Clue> clues = new ArrayList<>();
    executions
        .groupBy(execution -> execution.span().operation())
        .forEach((operation, group) -> {
          if (group.hasBoth()
              && group.stream().anyMatch(execution -> !execution.steps().isEmpty())) {
            StepClues found = new StepClues(StepCounts.of(group), comparability(group, all));
            found.compareSteps();
            found.strongest(operation).ifPresent(clues::add);
          }
        });
    return clues;
  }

  /**
   * From 0 to 1. If an operation occurs in a different share of the traces, its callers have
   * changed, and with them its mix of requests.
   */
  private static double comparability(Compared<Execution> group, ShareShift all) {
    double now = ShareShift.traceCount(group.now(), Execution::span) / all.now().independent();
    double before =
        ShareShift.traceCount(group.before(), Execution::span) / all.before().independent();
    return Math.min(now, before) / Math.max(now, before);
  }

  private void compareSteps() {
    BitSet[] having = new BitSet[steps.size()];
    Arrays.setAll(having, _ -> new BitSet());
    for (int i = 0; i < rows.before().size(); i++) {
      for (int step = 0; step < having.length; step++) {
        having[step].set(i, rows.before().get(i).has(step));
      }
    }
    ShareShift all = ShareShift.of(rows, Row::span, _ -> true);
    for (int step = 0; step < steps.size(); step++) {
      for (int reference = Invariant.EXECUTION; reference < steps.size(); reference++) {
        if (reference != step) {
          Invariant.learn(step, reference, rows.before(), having).ifPresent(this::check);
        }
      }
      compareShares(step, all);
      compareRepetitions(step);
    }
  }

  /** A fault may start within the range, so each violation is tried as its start. */
  private void check(Invariant rule) {
    if (rows.now().stream().noneMatch(rule::isBrokenBy)) {
      return;
    }
    Compared<Row> applicable = rows.filter(rule::appliesTo);
    ShareShift overall = ShareShift.of(applicable, Row::span, rule::isBrokenBy);
    List<Row> now = applicable.now();
    double independence = overall.now().independent() / overall.now().count();
    double references = rule.reference() == Invariant.EXECUTION ? 1 : steps.size();
    ShareShift best = overall;
    double bestStrength = strength(overall, references);
    int broken = 0;
    for (int count = 1; count < now.size(); count++) {
      if (rule.isBrokenBy(now.get(now.size() - count))) {
        ShareShift since =
            new ShareShift(new Share(++broken, count, independence * count), overall.before());
        double strength = strength(since, references * Math.sqrt(now.size()));
        if (strength > bestStrength) {
          best = since;
          bestStrength = strength;
        }
      }
    }
    ShareShift shift = best;
    candidates.add(
        new Candidate(
            bestStrength,
            steps.get(rule.step()),
            () -> text(rule, shift, now.size()),
            now,
            rule::isBrokenBy));
  }

  /** A step that vanishes only sometimes is more often caused by the input than by a fault. */
  private static double strength(ShareShift violations, double attempts) {
    double share = violations.now().value();
    return share * share * Clue.strength(violations.deviations(attempts));
  }

  private Phrase text(Invariant rule, ShareShift violations, int spans) {
    boolean isGone =
        rows.now().stream().filter(rule::isBrokenBy).noneMatch(row -> row.has(rule.step()));
    String condition =
        rule.reference() == Invariant.EXECUTION
            ? ""
            : " in which it " + steps.get(rule.reference()).text();
    SpanStep step = steps.get(rule.step());
    return new Phrase(
        isGone
            ? "does not " + step.verb() + " " + step.object()
            : step.text() + " fewer times than usual",
        "%s of %s%s%s, up from %s"
            .formatted(
                Wording.percent(violations.now().value()),
                violations.now().count() < spans ? "the last " : "",
                Wording.count(violations.now().count(), "span"),
                condition,
                Wording.percent(violations.before().value())),
        "");
  }

  private void compareShares(int step, ShareShift all) {
    Predicate<Row> hasStep = row -> row.has(step);
    ShareShift shift = all.withHits(rows, hasStep);
    double now = shift.now().value();
    double before = shift.before().value();
    double strength =
        now < before
            ? OPTIONAL_WEIGHT
                * Math.pow(1 - now / before, 2)
                * Clue.strength(shift.complement().deviations())
            : APPEARED_WEIGHT * (now - before) * (1 - before) * Clue.strength(shift.deviations());
    Supplier<Phrase> text =
        () ->
            new Phrase(
                steps.get(step).text(),
                Wording.shares(shift, "span"),
                now < before ? " less often" : " more often");
    candidates.add(
        new Candidate(
            comparability * strength,
            steps.get(step),
            text,
            rows.now(),
            now < before ? hasStep.negate() : hasStep));
  }

  private void compareRepetitions(int step) {
    Compared<Row> rowsWithStep = rows.filter(row -> row.has(step));
    int limit =
        2 * rowsWithStep.before().stream().mapToInt(row -> row.counts()[step]).max().orElse(0);
    Predicate<Row> repeats = row -> row.counts()[step] > limit;
    ShareShift shift = ShareShift.of(rowsWithStep, Row::span, repeats);
    double strength = OPTIONAL_WEIGHT * shift.now().value() * Clue.strength(shift.deviations());
    Supplier<Phrase> text =
        () ->
            new Phrase(
                "%s more than %d times"
                    .formatted(
                        steps
                            .get(step)
                            .in(rowsWithStep.now().stream().filter(repeats).map(Row::span))
                            .text(),
                        limit),
                Wording.shares(shift, "span"),
                "");
    candidates.add(new Candidate(strength, steps.get(step), text, rowsWithStep.now(), repeats));
  }

  /**
   * A log statement also matches shorter patterns, so the longest of the strongest describes it.
   */
  private Optional<Clue> strongest(OperationName operation) {
    double strength = candidates.stream().mapToDouble(Candidate::strength).max().orElse(0);
    return candidates.stream()
        .filter(candidate -> candidate.strength > TIE_FRACTION * strength)
        .max(
            Comparator.comparingInt((Candidate one) -> one.step.object().length())
                .thenComparingDouble(Candidate::strength))
        .map(best ->
            Clue.ofSpans(
                operation,
                strength,
                evidence(operation, best),
                Affected.of(best.rows, Row::span, best.isAffected)));
  }

  private static Clue.Text evidence(OperationName operation, Candidate best) {
    Phrase phrase = best.text.get();
    String change = Wording.quoted(operation.name()) + " " + phrase.action;
    return best.step.evidence(change + " in " + phrase.frequency, change + phrase.trend);
  }
}
