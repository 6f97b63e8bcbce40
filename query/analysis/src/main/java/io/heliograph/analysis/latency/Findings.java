package io.heliograph.analysis.latency;

import io.heliograph.api.v1.AnalyzeLatencyResponseOrBuilder;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.HopTime;
import io.heliograph.api.v1.LatencyBand;
import io.heliograph.api.v1.LatencyDistribution;
import io.heliograph.api.v1.LatencyHop;
import io.heliograph.base.file.HumanUnits;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the figures of a response into sentences. */
final class Findings {

  /** A smaller change of a band's mean is not attributed to a hop. */
  private static final double CHANGE_MIN = 0.05;

  /** Nor is a change of fewer standard errors. */
  private static final double STANDARD_ERRORS_MIN = 3;

  private Findings() {}

  /** The cause of the tail, then any comparison, then the percentiles. */
  static String finding(AnalyzeLatencyResponseOrBuilder response) {
    LatencyDistribution overall = response.getOverall();
    if (overall.getCount() == 0) {
      return "There are no intervals in the time range.";
    }
    List<String> sentences = new ArrayList<>(List.of(cause(response)));
    if (response.getBaseline().getCount() > 0) {
      sentences.add(change(response.getBaseline(), overall));
    }
    groups(response).ifPresent(sentences::add);
    double quantile = tailPercentile(overall);
    sentences.add(
        "Of %s, p50 is %s and %s is %s."
            .formatted(
                intervals(overall.getCount()),
                at(overall, 0.5),
                percentile(quantile),
                at(overall, quantile)));
    return String.join(" ", sentences);
  }

  private static String cause(AnalyzeLatencyResponseOrBuilder response) {
    LatencyDistribution overall = response.getOverall();
    if (!overall.hasTailHop()) {
      return "The tail is no slower than typical intervals.";
    }
    LatencyHop hop = overall.getHops(overall.getTailHop());
    String values =
        response.getTailAttributesList().stream()
            .findFirst()
            .map(value ->
                (value.getTailShare() > 0.5 ? ", mostly with " : ", often with ")
                    + value.getCondition())
            .orElse("");
    return "%s %s, which takes %s instead of %s%s."
        .formatted(
            explainsMost(overall)
                ? "The tail comes from"
                : "The tail has several causes; the most frequent is",
            hop.getName(),
            duration(hop.getTail().getMeanNanos()),
            duration(hop.getTypical().getMeanNanos()),
            values);
  }

  private static boolean explainsMost(LatencyDistribution intervals) {
    return 2 * intervals.getHops(intervals.getTailHop()).getDominantCount()
        > intervals.getTail().getSampleCount();
  }

  private static String change(LatencyDistribution before, LatencyDistribution now) {
    double quantile = tailPercentile(now);
    String hop =
        changedHop(before, now, LatencyDistribution::getTypical, LatencyHop::getTypical)
            .map(text -> "; typical intervals changed most in " + text)
            .or(() ->
                changedHop(before, now, LatencyDistribution::getTail, LatencyHop::getTail)
                    .map(text -> "; the tail changed most in " + text))
            .orElse("");
    return "Since the baseline, p50 went from %s to %s and %s from %s to %s%s."
        .formatted(
            at(before, 0.5),
            at(now, 0.5),
            percentile(quantile),
            at(before, quantile),
            at(now, quantile),
            hop);
  }

  /** The hop that contributes most to the change of a band's mean. */
  private static Optional<String> changedHop(
      LatencyDistribution before,
      LatencyDistribution now,
      Function<LatencyDistribution, LatencyBand> band,
      Function<LatencyHop, HopTime> time) {
    double change = band.apply(now).getMeanNanos() - band.apply(before).getMeanNanos();
    double error =
        Math.hypot(standardError(before, band.apply(before)), standardError(now, band.apply(now)));
    if (Math.abs(change) <= CHANGE_MIN * Math.abs(band.apply(before).getMeanNanos())
        || Math.abs(change) <= STANDARD_ERRORS_MIN * error) {
      return Optional.empty();
    }
    ToDoubleFunction<String> old = name -> meanNanos(before, name, time);
    ToDoubleFunction<String> current = name -> meanNanos(now, name, time);
    return Stream.concat(now.getHopsList().stream(), before.getHopsList().stream())
        .filter(hop -> hop.getKind() != LatencyHop.Kind.KIND_OTHER)
        .map(LatencyHop::getName)
        .max(
            Comparator.comparingDouble(
                name -> change * (current.applyAsDouble(name) - old.applyAsDouble(name))))
        .map(name ->
            isKnown(before, name) && isKnown(now, name)
                ? "%s, from %s to %s"
                    .formatted(
                        name,
                        duration(old.applyAsDouble(name)),
                        duration(current.applyAsDouble(name)))
                : name);
  }

  /**
   * Approximates the standard error of a band's mean from its distance to a bound on the curve. The
   * factor holds for an exponential tail, and for the median of evenly spread intervals.
   */
  private static double standardError(LatencyDistribution intervals, LatencyBand band) {
    double bound = band.getUpperQuantile() < 1 ? band.getUpperQuantile() : band.getLowerQuantile();
    double nearest =
        Curve.QUANTILES.reversed().stream()
            .filter(quantile -> quantile <= bound)
            .findFirst()
            .orElse(Curve.QUANTILES.getFirst());
    double spread = Math.abs(band.getMeanNanos() - (double) nanos(intervals, nearest));
    return spread * Math.sqrt(2.0 / Math.max(1, band.getSampleCount()));
  }

  /** Whether a hop's time is listed, or is 0. Otherwise it may be a part of the other hops. */
  private static boolean isKnown(LatencyDistribution intervals, String hop) {
    return intervals.getHopsList().stream().anyMatch(one -> one.getName().equals(hop))
        || intervals.getHopsList().stream()
            .noneMatch(one -> one.getKind() == LatencyHop.Kind.KIND_OTHER);
  }

  private static double meanNanos(
      LatencyDistribution intervals, String hop, Function<LatencyHop, HopTime> time) {
    return intervals.getHopsList().stream()
        .filter(one -> one.getName().equals(hop))
        .mapToDouble(one -> time.apply(one).getMeanNanos())
        .sum();
  }

  private static Optional<String> groups(AnalyzeLatencyResponseOrBuilder response) {
    double quantile = tailPercentile(response.getOverall());
    List<LatencyDistribution> groups =
        response.getGroupsList().stream()
            .filter(group ->
                group.getCount() > 0
                    && !group.getPercentiles(Curve.QUANTILES.indexOf(quantile)).getTooFew())
            .sorted(Comparator.comparingLong(group -> nanos(group, quantile)))
            .toList();
    return groups.size() < 2
        ? Optional.empty()
        : Optional.of(
            "The highest %s is %s for %s, and the lowest is %s for %s."
                .formatted(
                    percentile(quantile),
                    at(groups.getLast(), quantile),
                    groups.getLast().getName(),
                    at(groups.getFirst(), quantile),
                    groups.getFirst().getName()));
  }

  /**
   * The reasons to doubt the figures.
   *
   * @param isTailChosen whether the request set the tail's quantile
   */
  static List<String> caveats(AnalyzeLatencyResponseOrBuilder response, boolean isTailChosen) {
    LatencyDistribution overall = response.getOverall();
    List<String> caveats = new ArrayList<>();
    if (response.hasBaseline() && response.getBaseline().getCount() == 0) {
      caveats.add("There are no intervals in the baseline's range.");
    }
    if (overall.getCount() == 0) {
      return caveats;
    }
    LatencyBand tail = overall.getTail();
    if (tail.getSampleCount() < Curve.TAIL_COUNT_MIN) {
      caveats.add(
          "The tail has only %s, so its cause is uncertain. Choose a longer time range."
              .formatted(intervals(tail.getSampleCount())));
    } else if (!isTailChosen && tail.getLowerQuantile() != Curve.DEFAULT_TAIL) {
      caveats.add(
          "The tail begins at %s, because too few intervals lie above p99."
              .formatted(percentile(tail.getLowerQuantile())));
    }
    if (overall.hasTailHop()) {
      rival(overall).ifPresent(caveats::add);
    }
    if (overall.getNegativeCount() > 0) {
      caveats.add(
          "In %s, the second point is earlier than the first."
              .formatted(intervals(overall.getNegativeCount())));
    }
    Stream.concat(
            overall.getClockOffsetsList().stream(),
            overall.getHopsList().stream().flatMap(hop -> hop.getClockOffsetsList().stream()))
        .filter(offset -> offset.getState() != ClockOffset.State.STATE_CONSISTENT)
        .collect(
            Collectors.toMap(
                offset -> new TreeSet<>(List.of(offset.getHost(), offset.getPeer())),
                ClockOffset::getSummary,
                (first, _) -> first,
                LinkedHashMap::new))
        .values()
        .stream()
        .distinct()
        .limit(3)
        .forEach(caveats::add);
    return caveats;
  }

  /** Names the hop that adds the most time, if another one makes the tail more often. */
  private static Optional<String> rival(LatencyDistribution intervals) {
    LatencyHop largest =
        Collections.max(
            intervals.getHopsList(), Comparator.comparingDouble(LatencyHop::getExcessShare));
    return largest.getExcessShare() <= intervals.getHops(intervals.getTailHop()).getExcessShare()
        ? Optional.empty()
        : Optional.of(
            "More time is lost in %s, but it is the main cause of only %d of %s in the tail's sample."
                .formatted(
                    largest.getName(),
                    largest.getDominantCount(),
                    intervals(intervals.getTail().getSampleCount())));
  }

  /** The quantile of the curve that is nearest above the start of the tail. */
  private static double tailPercentile(LatencyDistribution intervals) {
    return Curve.QUANTILES.stream()
        .filter(quantile -> quantile >= intervals.getTail().getLowerQuantile())
        .findFirst()
        .orElseThrow();
  }

  private static long nanos(LatencyDistribution intervals, double quantile) {
    return intervals.getPercentiles(Curve.QUANTILES.indexOf(quantile)).getNanos();
  }

  private static String at(LatencyDistribution intervals, double quantile) {
    return (intervals.getRelativeError() > 0 ? "about " : "")
        + duration((double) nanos(intervals, quantile));
  }

  private static String percentile(double quantile) {
    return "p" + BigDecimal.valueOf(quantile).movePointRight(2).toPlainString();
  }

  private static String intervals(long count) {
    return String.format(Locale.ROOT, "%,d interval%s", count, count == 1 ? "" : "s");
  }

  private static String duration(double nanos) {
    return HumanUnits.latency(Math.round(nanos), RoundingMode.HALF_EVEN);
  }
}
