package io.heliograph.analysis.slo.objective;

import io.heliograph.api.v1.Slo;
import io.heliograph.syntax.Literals;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests in the histogram bucket that a latency SLO's threshold divides. The histogram does
 * not say which of them are bad, so two more metrics do. Immutable.
 *
 * <p>For example, a threshold of 300 ms divides the bucket from 256 to 512 ms. While the SLO
 * exists, span metrics count the requests on either side. The earlier requests are counted in the
 * stored spans, and written as {@link #BACKFILL}.
 */
public record ThresholdBucket(RequestSelection requests, LatencyThreshold threshold) {

  /** A span metric with the labels {@code indicator} and {@code outcome}, and a service. */
  public static final String BACKFILL = "traces_spanmetrics_threshold_backfill";

  public static final String GOOD = "good";
  public static final String BAD = "bad";

  /** The outcome of requests whose spans were no longer stored. */
  public static final String UNKNOWN = "unknown";

  static final String CALLS = "traces_spanmetrics_threshold_calls_total";

  /** Whether an SLO has a latency threshold that is no bound of a bucket. */
  public static boolean isNeeded(Slo slo) {
    long nanos = slo.getRequests().getLatencyThresholdNanos();
    return nanos > 0 && !new LatencyThreshold(nanos).isBound();
  }

  /** The label {@code indicator}, which all SLOs that count the same requests share. */
  public String id() {
    return SloSeries.id(
        List.of(requests.operation(), requests.kinds(), requests.environment(), threshold.nanos()));
  }

  /** The same requests of another service. */
  public ThresholdBucket of(String service) {
    return new ThresholdBucket(
        new RequestSelection(
            service,
            requests.operation(),
            requests.kinds(),
            requests.environment(),
            requests.threshold(),
            List.of()),
        threshold);
  }

  /** Takes the requests of unknown outcome as good, so that they cannot fire an alert. */
  String notKnownBad(Duration range) {
    return "(%s - %s)"
        .formatted(requests.upTo(threshold.upperNanos(), range), counted(BAD).over(range));
  }

  /** The requests with an outcome that span metrics have counted at the threshold. */
  public Indicator.Count ingested(String outcome) {
    String matchers =
        ",threshold_nanos=\"%d\",threshold_exceeded=\"%b\""
            .formatted(threshold.nanos(), outcome.equals(BAD));
    return range -> orZero(requests.increase(CALLS, matchers, range));
  }

  /** The requests with an outcome that the backfill has added. */
  public Indicator.Count backfilled(String outcome) {
    return range ->
        orZero(
            "sum(increase(%s_total{service=%s,indicator=\"%s\",outcome=\"%s\"}[%s]))"
                .formatted(
                    BACKFILL,
                    Literals.quoted(requests.service()),
                    id(),
                    outcome,
                    DurationFields.text(range)));
  }

  /** The requests that the backfill has written, with or without an outcome. */
  public Indicator.Count backfilled() {
    return range ->
        Stream.of(GOOD, BAD, UNKNOWN)
            .map(outcome -> backfilled(outcome).over(range))
            .collect(Collectors.joining(" + "));
  }

  /** The sum of {@link #ingested} and {@link #backfilled}. */
  public Indicator.Count counted(String outcome) {
    return range ->
        "(%s + %s)".formatted(ingested(outcome).over(range), backfilled(outcome).over(range));
  }

  /** All requests of the bucket, without those of some counts. */
  public Indicator.Count without(Indicator.Count good, Indicator.Count bad) {
    return range ->
        "%s - %s - %s - %s"
            .formatted(
                requests.upTo(threshold.upperNanos(), range),
                threshold.lowerNanos() < 0 ? "0" : requests.upTo(threshold.lowerNanos(), range),
                good.over(range),
                bad.over(range));
  }

  private static String orZero(String sum) {
    return "(" + sum + " or vector(0))";
  }
}
