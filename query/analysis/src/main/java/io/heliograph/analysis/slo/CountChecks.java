package io.heliograph.analysis.slo;

import io.heliograph.analysis.dropped.DroppedSpanReader;
import io.heliograph.analysis.slo.objective.Indicator;
import io.heliograph.analysis.slo.objective.IndicatorChecks;
import io.heliograph.analysis.slo.objective.MetricSelector;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.analysis.slo.objective.Probe;
import io.heliograph.api.v1.DroppedSpans;
import io.heliograph.api.v1.MetricOmission;
import io.heliograph.api.v1.Slo;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.syntax.GoNumbers;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Looks for reasons why the counts of an SLO's window may be wrong. Times are Unix milliseconds.
 * Confined to one thread.
 */
final class CountChecks {

  /** An error that changes the budget by at most this fraction leaves the status certain. */
  private static final double BUDGET_ERROR_MAX = 0.01;

  /** Fewer events than this are a rounding error. */
  private static final double EVENTS_MIN = 0.5;

  /** The default export interval of the OpenTelemetry SDKs. */
  private static final Duration EXPORT_SKEW_MAX = Duration.ofMinutes(1);

  /** Series are searched in this much recent time first, which spares reading the window. */
  private static final Duration RECENT = Duration.ofMinutes(15);

  /** A metric without samples for this long may have been renamed, or be a rare delta. */
  private static final Duration SILENCE_MAX = Duration.ofHours(6);

  /** The largest losses come first, and further notices would hide them. */
  private static final int DROPPING_SERVICES_MAX = 5;

  private final Objective objective;
  private final EventQueries queries;
  private final long start;
  private final long end;

  /** The events without time slices, which would hide impossible counts. */
  private final EventTimeline timeline;

  private final Set<String> notices = new LinkedHashSet<>();
  private boolean isUncertain;

  /**
   * @param timeline covers the window
   */
  CountChecks(Objective objective, EventQueries queries, EventTimeline timeline, long windowStart) {
    this.objective = objective;
    this.queries = queries;
    this.start = Math.max(0, windowStart);
    this.end = timeline.end();
    boolean hasSlices = objective.slo().hasSlices() && objective.slo().hasRatio();
    this.timeline =
        hasSlices ? EventTimeline.read(queries.of(objective.events()), start, end) : timeline;
  }

  Set<String> notices() {
    return notices;
  }

  boolean isUncertain() {
    return isUncertain || !queries.warnings().isEmpty();
  }

  void run(List<MetricOmission> omissions) {
    IndicatorChecks checks = objective.checks();
    checks.inexact().forEach(this::markUncertain);
    try {
      if (objective.slo().hasRatio()) {
        checks.selectors().forEach(this::checkSeries);
        checkProportions();
      }
      checks.probes().forEach(this::probe);
      checkDropped(droppedSpans(checks));
      checks.firstValues().ifPresent(this::checkFirstValues);
    } catch (EvaluationException e) {
      markUncertain("The counts could not be checked: " + e.getMessage());
    }
    if (queries.hasSkippedValues()) {
      markUncertain(
          "Some counts were NaN or infinite, so the events of those periods are missing.");
    }
    checkEstimates();
    if (queries.lacksSpans(start, end)) {
      markUncertain(SloNotices.THINNED);
    }
    SloNotices.ofOmissions(omissions, checks.selectors(), start, end).forEach(this::markUncertain);
    SloNotices.ofSizeLimits(queries.horizons(start), objective.signal(), start)
        .forEach(this::markUncertain);
  }

  private void checkEstimates() {
    Events window = timeline.since(start);
    if (window.estimated() >= EVENTS_MIN) {
      notices.add(
          "The outcome of %s earlier events is an estimate. They are in the threshold's histogram bucket, and their spans are no longer stored or not yet counted."
              .formatted(GoNumbers.plain(Math.rint(window.estimated()))));
      isUncertain |= window.estimated() > BUDGET_ERROR_MAX * objective.budget() * window.total();
    }
  }

  private void markUncertain(String notice) {
    notices.add(notice);
    isUncertain = true;
  }

  /** The losses of the services whose spans the SLO counts. PromQL names those in its selectors. */
  private List<DroppedSpans> droppedSpans(IndicatorChecks checks) {
    Slo slo = objective.slo();
    if (!slo.hasRatio()) {
      return slo.getService().isEmpty()
          ? List.of()
          : queries.droppedSpans(slo.getService(), slo.getEnvironment(), start, end);
    }
    List<MetricSelector> ofSpans =
        checks.selectors().stream().filter(one -> one.mayCountSpansOf("")).toList();
    return ofSpans.stream()
        .map(MetricSelector::environment)
        .distinct()
        .flatMap(environment -> queries.droppedSpans("", environment, start, end).stream())
        .filter(lost -> ofSpans.stream().anyMatch(one -> one.mayCountSpansOf(lost.getService())))
        .sorted(DroppedSpanReader.LARGEST_FIRST)
        .toList();
  }

  /** Queues overflow in a spike, so all of the lost spans may have been bad events. */
  private void checkDropped(List<DroppedSpans> losses) {
    List<String> services = losses.stream().map(DroppedSpans::getService).distinct().toList();
    for (DroppedSpans lost : losses) {
      if (services.indexOf(lost.getService()) < DROPPING_SERVICES_MAX) {
        notices.add(lost.getSummary() + " Their events are missing from the budget.");
      }
      isUncertain |= lost.getRatio() > BUDGET_ERROR_MAX * objective.budget();
    }
    if (services.size() > DROPPING_SERVICES_MAX) {
      notices.add(
          "SDKs lost spans in %d services. Only the %d with the largest shares are named."
              .formatted(services.size(), DROPPING_SERVICES_MAX));
    }
  }

  private void probe(Probe probe) {
    if (!notices.contains(probe.notice()) && probe.queries().stream().allMatch(this::occurs)) {
      markUncertain(probe.notice());
    }
  }

  private boolean occurs(Indicator.Count query) {
    return queries.occursInSteps(query, start, end, timeline.step());
  }

  /**
   * A label value without series is usual before the first error, but a metric without any is not.
   */
  private void checkSeries(MetricSelector selector) {
    if (occursRecently(selector.hasSamples())) {
      return;
    }
    String metric = selector.metric().orElse(selector.written());
    String advice = " in this window, so it counts as 0. If such events occurred, check the ";
    if (occurs(selector.hasSamples())) {
      if (hasStopped(selector)) {
        notices.add(
            "%s has had no series for %d hours, although there were events. Check that it is still exported."
                .formatted(metric, SILENCE_MAX.toHours()));
      }
    } else if (occursRecently(selector.metricHasSamples()) || occurs(selector.metricHasSamples())) {
      notices.add(selector.written() + " matches no series" + advice + "labels.");
    } else {
      markUncertain(metric + " has no series" + advice + "name.");
    }
  }

  private boolean occursRecently(Indicator.Count query) {
    return queries.occursBetween(query, Math.max(start, end - RECENT.toMillis()), end);
  }

  private boolean hasStopped(MetricSelector selector) {
    long since = end - SILENCE_MAX.toMillis();
    return !timeline.between(timeline.position(since), timeline.lastPosition()).isEmpty()
        && !queries.occursInSteps(selector.metricHasSamples(), since, end, timeline.step());
  }

  /** Finds more good or more bad events than events. */
  private void checkProportions() {
    Events window = timeline.since(start);
    double tolerance = BUDGET_ERROR_MAX * objective.budget() * Math.max(0, window.total());
    if (-window.counted() > tolerance || hasExcess(true, tolerance)) {
      markUncertain(excess("good", "hides bad events"));
    }
    if (window.counted() - window.total() > tolerance || hasExcess(false, tolerance)) {
      markUncertain(excess("bad", "is impossible"));
    }
  }

  private static String excess(String kind, String effect) {
    return "There were more %s events than events in this window or a part of it, which %s. Check that the total includes them, and that none of its data is missing or late."
        .formatted(kind, effect);
  }

  /**
   * Whether the good or the bad events of some period exceed all its events. Series that are
   * exported at different times can differ by the events of that delay, so the excess must be
   * larger.
   */
  private boolean hasExcess(boolean ofGood, double tolerance) {
    double excess = 0;
    double excessMax = 0;
    double stepMax = 0;
    for (int position = timeline.position(start); position < timeline.lastPosition(); position++) {
      Events step = timeline.between(position, position + 1);
      excess = Math.max(0, excess + (ofGood ? -step.counted() : step.counted() - step.total()));
      excessMax = Math.max(excessMax, excess);
      stepMax = Math.max(stepMax, step.total());
    }
    double delayed = stepMax * EXPORT_SKEW_MAX.toMillis() / timeline.step();
    return excessMax > Math.max(tolerance, delayed) + EVENTS_MIN;
  }

  /** The series that are there from the first event on have their earlier events in the past. */
  private void checkFirstValues(Indicator firstValues) {
    int first = timeline.position(start);
    int position = first;
    while (position < timeline.lastPosition() && timeline.between(first, position).isEmpty()) {
      position++;
    }
    EventTimeline values = EventTimeline.read(queries.of(firstValues), start, end);
    Events missed = values.between(values.position(timeline.time(position)), values.lastPosition());
    if (Math.max(Math.abs(missed.total()), Math.abs(missed.counted())) < EVENTS_MIN) {
      return;
    }
    notices.add(
        "Series appeared with values above 0, and nothing shows that they began at zero within the hour before. Up to %s events and %s bad ones are therefore not counted."
            .formatted(
                GoNumbers.plain(Math.rint(Math.abs(missed.total()))),
                GoNumbers.plain(Math.rint(Math.max(0, missed.counted())))));
    Events window = timeline.since(start);
    double budget = objective.budget();
    double change = window.plus(missed).burnRate(budget) - window.burnRate(budget);
    isUncertain |= Double.isNaN(change) || Math.abs(change) > BUDGET_ERROR_MAX;
  }
}
