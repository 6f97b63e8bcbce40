package io.heliograph.query.promql;

import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Lists the Prometheus series that one shard owns in a time range. It reads only indexes, except
 * for histogram bounds and summary quantiles: see {@link NewestBoundaries}. Confined to one thread.
 */
final class SeriesLister {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final OwnedSeries owned;
  private final TimeRange range;
  private final SearchBudget budget;
  private final Set<Warning> warnings = new TreeSet<>();

  SeriesLister(OwnedSeries owned, TimeRange range) {
    this.owned = owned.in(range);
    this.range = range;
    this.budget = owned.call().budget();
  }

  /**
   * One of the Prometheus series derived from an OTLP series.
   *
   * @param part the metric name, and the le or quantile label if any
   * @param shown the other labels
   * @param known looks up any further label that selectors can match; returns an empty string if it
   *     is absent
   */
  record Listed(Labels part, Labels shown, UnaryOperator<String> known) {

    Labels labels() {
      return shown.with(part);
    }

    String value(String label) {
      String own = part.get(label);
      return own.isEmpty() ? known.apply(label) : own;
    }
  }

  /** Why the lists are incomplete; empty if they are complete. */
  Set<Warning> warnings() {
    return warnings;
  }

  /** Visits each series that satisfies all matchers, possibly more than once. */
  void forEachSeries(List<LabelMatcher> conditions, Consumer<Labels> sink) {
    StoreSelector selector = new StoreSelector(conditions);
    scan(
        selector,
        scan -> {
          forEachPart(
              scan,
              selector,
              distinguishing(scan, selector, true),
              one -> sink.accept(one.labels()));
          targetInfo(selector)
              .ifPresent(resources ->
                  resources.forEachInfo(
                      scan, info -> sink.accept(info.with(Labels.METRIC_NAME, TargetInfo.NAME))));
        });
  }

  /** Adds the label names of the series that satisfy all matchers. */
  void addNames(List<LabelMatcher> conditions, FirstEntries<String> into) {
    StoreSelector selector = new StoreSelector(conditions);
    scan(
        selector,
        scan -> {
          IndexSelection selection = selector.series();
          LabelNames names = new LabelNames(scan, into);
          // If it is selected, target_info supplies the labels that distinguish resources.
          DistinguishingLabels distinguishing =
              (conditions.isEmpty()
                      ? SharedScopes.restrict(selector, selection.metrics(), scan)
                      : Optional.of(selector))
                  .map(some -> distinguishing(scan, some, !selector.wantsTargetInfo()))
                  .orElse(DistinguishingLabels.NONE);
          if (selectsParts(conditions)) {
            forEachPart(
                scan,
                selector,
                distinguishing,
                one -> one.labels().toMap().keySet().forEach(names::add));
          } else {
            names.addOfSeries(selection, conditions.isEmpty());
            distinguishing.names().values().forEach(chosen -> chosen.forEach(names::add));
          }
          targetInfo(selector).ifPresent(names::addOfTargetInfo);
        });
  }

  /** Adds the values of a label in the series that satisfy all matchers. */
  void addValues(List<LabelMatcher> conditions, String label, FirstEntries<String> into) {
    StoreSelector selector = new StoreSelector(conditions);
    scan(
        selector,
        scan -> {
          LabelValues values = new LabelValues(scan, label, into);
          if (selectsParts(conditions) || StoreSelector.PART_LABELS.contains(label)) {
            values.addOfSeries(selector.only(MetricMatch::hasNumbers));
            forEachPart(
                scan,
                selector.only(metric -> !MetricMatch.hasNumbers(metric)),
                DistinguishingLabels.NONE,
                one -> values.add(one.value(label)));
          } else {
            values.addOfSeries(selector);
          }
          targetInfo(selector).ifPresent(values::addOfTargetInfo);
        });
  }

  private static boolean selectsParts(List<LabelMatcher> conditions) {
    return conditions.stream()
        .map(LabelMatcher::name)
        .anyMatch(StoreSelector.PART_LABELS::contains);
  }

  private static Optional<InfoResources> targetInfo(StoreSelector selector) {
    return selector.wantsTargetInfo()
        ? Optional.of(InfoResources.of(selector, _ -> true))
        : Optional.empty();
  }

  /** Decodes each selected series, and expands histograms and summaries. */
  private void forEachPart(
      SeriesScan scan,
      StoreSelector selector,
      DistinguishingLabels distinguishing,
      Consumer<Listed> sink) {
    List<SelectedSeries> selected = scan.select(selector.series());
    new ListedParts(selector, distinguishing, budget, sink)
        .show(selected, NewestBoundaries.ofSelected(owned, selector, selected, range));
  }

  /** Returns none if the budget is exhausted, and adds a warning. */
  private DistinguishingLabels distinguishing(
      SeriesScan scan, StoreSelector selector, boolean withResources) {
    try {
      return DistinguishingLabels.find(scan, selector, withResources, samples(range), budget);
    } catch (SearchBudgetExceededException e) {
      warnings.add(Warning.of(e));
      return DistinguishingLabels.NONE;
    }
  }

  /** Converts a time range to the millisecond range that PromQL uses. */
  static SampleRange samples(TimeRange range) {
    return SampleRange.of(
        Math.ceilDiv(range.startUnixNanos(), NANOS_PER_MILLI),
        Math.floorDiv(range.endUnixNanos() - 1, NANOS_PER_MILLI));
  }

  /** Once a selector has used up the budget, no further scan begins. */
  private void scan(StoreSelector selector, Consumer<SeriesScan> work) {
    if (!budget.exceeded().isEmpty()) {
      return;
    }
    try (SeriesScan scan =
        owned.survey(SelectorCopyRequest.open(owned, selector, range, CopyDetail.TIMES), range)) {
      work.accept(scan);
      selector.warnOfLimits(scan);
      warnings.addAll(scan.statistics().warnings());
    } catch (SearchBudgetExceededException e) {
      warnings.add(Warning.of(e));
    }
  }
}
