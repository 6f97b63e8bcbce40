package io.heliograph.bench.cause;

import com.google.common.collect.Range;
import io.heliograph.api.v1.LabelledCause;
import io.heliograph.bench.cause.ConfidenceModel.Estimate;
import io.heliograph.bench.cause.RankingCase.Candidate;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Fits the ranking and its confidence to labelled analyses. Each system is scored with models that
 * were fitted to the other systems. Immutable.
 */
public final class RankingValidation {

  private static final String ALL = "all";
  private static final List<Double> BIN_BOUNDS =
      List.of(0.0, 0.1, 0.4, ConfidenceModel.STRONG, 0.9, 1.0);

  /** A case, with models that have not seen its system. */
  private record HeldOut(RankingCase one, RankingModel fitted, List<Estimate> estimates) {

    boolean hasStrongFirst(boolean isRight) {
      return estimates.stream()
          .limit(1)
          .anyMatch(
              first -> first.isRight() == isRight && first.probability() >= ConfidenceModel.STRONG);
    }
  }

  private final List<RankingCase> cases;
  private final List<HeldOut> heldOut = new ArrayList<>();

  /**
   * @param labelled from at least two systems
   */
  public RankingValidation(List<LabelledCause> labelled) {
    this.cases = labelled.stream().map(RankingCase::of).toList();

    for (String system : systems().toList()) {
      List<RankingCase> others =
          cases.stream().filter(one -> !one.system().equals(system)).toList();
      RankingModel fitted = RankingModel.fit(others);
      ConfidenceModel confidence = ConfidenceModel.fit(RankingModel.HAND_SET, others);
      cases.stream()
          .filter(one -> one.system().equals(system))
          .forEach(one -> heldOut.add(new HeldOut(one, fitted, confidence.estimate(one))));
    }
  }

  private Stream<String> systems() {
    return cases.stream().map(RankingCase::system).distinct().sorted();
  }

  public List<Section> sections() {
    return List.of(rankings(), strongEvidence(), calibration(), ablations(), coefficients());
  }

  private Section rankings() {
    List<Figure> figures = new ArrayList<>();
    forEachSystem((system, all) -> {
      List<HeldOut> faults = all.stream().filter(held -> held.one.isFault()).toList();
      figures.add(Figure.of("faults", system, faults.size(), "faults"));
      addRanking("hand-set", system, faults, _ -> RankingModel.HAND_SET, figures);
      addRanking("fitted", system, faults, HeldOut::fitted, figures);
    });
    return new Section(
        "Ranking, leaving out one system at a time",
        figures,
        List.of(
            "The loss is the sum of the negative logarithms of the true causes' probabilities; lower is better.",
            "Of two simultaneous faults, either counts."));
  }

  private static void addRanking(
      String name,
      String system,
      List<HeldOut> faults,
      Function<HeldOut, RankingModel> model,
      List<Figure> figures) {
    figures.add(
        Figure.of(
            name + ": first",
            system,
            count(faults, held -> lists(model.apply(held), held.one, 1)),
            "faults"));
    figures.add(
        Figure.of(
            name + ": first three",
            system,
            count(faults, held -> lists(model.apply(held), held.one, ConfidenceModel.SHOWN)),
            "faults"));
    double loss =
        faults.stream()
            .filter(held -> held.one.listsCause())
            .mapToDouble(held -> model.apply(held).loss(held.one))
            .sum();
    figures.add(Figure.of(name + ": loss", system, loss, "faults"));
  }

  private static boolean lists(RankingModel model, RankingCase one, int positions) {
    return model.rank(one).stream().limit(positions).anyMatch(Candidate::isRight);
  }

  private Section strongEvidence() {
    List<Figure> figures = new ArrayList<>();
    forEachSystem((system, all) -> {
      figures.add(Figure.of("faults", system, count(all, held -> held.one.isFault()), "ranges"));
      figures.add(
          Figure.of(
              "right and strong", system, count(all, held -> held.hasStrongFirst(true)), "ranges"));
      figures.add(
          Figure.of(
              "wrong and strong",
              system,
              count(all, held -> held.one.isFault() && held.hasStrongFirst(false)),
              "ranges"));
      figures.add(Figure.of("healthy", system, count(all, held -> !held.one.isFault()), "ranges"));
      figures.add(
          Figure.of(
              "healthy and strong",
              system,
              count(all, held -> !held.one.isFault() && held.hasStrongFirst(false)),
              "ranges"));
    });
    return new Section(
        "Strong evidence for the first suspect, leaving out one system at a time",
        figures,
        List.of(
            "The ranking has the hand-set weights. Evidence is strong from a confidence of "
                + ConfidenceModel.STRONG
                + "."));
  }

  private Section calibration() {
    List<Figure> figures = new ArrayList<>();
    for (int i = 1; i < BIN_BOUNDS.size(); i++) {
      Range<Double> bin = Range.openClosed(BIN_BOUNDS.get(i - 1), BIN_BOUNDS.get(i));
      List<Estimate> estimates =
          heldOut.stream()
              .flatMap(held -> held.estimates.stream())
              .filter(estimate -> bin.contains(estimate.probability()))
              .toList();
      String name = "confidence " + bin.lowerEndpoint() + " to " + bin.upperEndpoint();
      figures.add(Figure.of("suspects", name, estimates.size(), "suspects"));
      figures.add(
          Figure.of(
              "expected to be right",
              name,
              estimates.stream().mapToDouble(Estimate::probability).sum(),
              "suspects"));
      figures.add(Figure.of("right", name, count(estimates, Estimate::isRight), "suspects"));
    }
    return new Section(
        "Calibration, leaving out one system at a time",
        figures,
        List.of("The first three suspects of each range count."));
  }

  private Section ablations() {
    List<Figure> figures = new ArrayList<>();
    for (String term : RankingModel.KINDS) {
      String name = "without " + term.replace('_', ' ');
      figures.add(
          Figure.of(
              "first",
              name,
              count(cases, one -> lists(RankingModel.HAND_SET, RankingModel.without(term, one), 1)),
              "faults"));
    }
    return new Section(
        "Ablations",
        figures,
        List.of(
            "The suspects of all faults are ranked again without one kind of evidence. Inherited changes stay discounted."));
  }

  private Section coefficients() {
    List<Figure> figures = new ArrayList<>();
    RankingModel.HAND_SET
        .weights()
        .forEach((term, weight) ->
            figures.add(Figure.of("hand-set", "ranking: " + term, weight, "weight")));
    RankingModel.fit(cases)
        .weights()
        .forEach((term, weight) ->
            figures.add(Figure.of("fitted", "ranking: " + term, weight, "weight")));
    List<Double> confidence = ConfidenceModel.fit(RankingModel.HAND_SET, cases).coefficients();
    for (int i = 0; i < confidence.size(); i++) {
      figures.add(
          Figure.of(
              "fitted",
              "confidence: " + ConfidenceModel.INPUTS.get(i),
              confidence.get(i),
              "weight"));
    }
    return new Section("Coefficients, fitted to all systems", figures, List.of());
  }

  private void forEachSystem(BiConsumer<String, List<HeldOut>> visitor) {
    visitor.accept(ALL, heldOut);
    systems()
        .forEach(system ->
            visitor.accept(
                system,
                heldOut.stream().filter(held -> held.one.system().equals(system)).toList()));
  }

  private static <T> int count(List<T> items, Predicate<T> test) {
    return (int) items.stream().filter(test).count();
  }
}
