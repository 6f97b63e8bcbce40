package io.heliograph.alertingruntime.rules;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.primitives.ImmutableDoubleArray;
import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.base.text.ShortText;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.histogram.BucketCounts;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.Staleness;
import io.heliograph.query.team.Teams;
import io.heliograph.receiver.ingest.InternalRequests;
import io.heliograph.receiver.prometheus.SeriesRequest;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Puts the results of a tenant's rules into the ingest log, like received data. Thread-safe. */
final class RuleResults implements ResultWriter {

  /** A deleted team's rules end with the next poll of the documents, which is due in a second. */
  private static final long RULES_END_MILLIS = 5_000;

  private static final int SHOWN_LENGTH_MAX = 1_000;

  private final IngestLog log;
  private final String tenant;
  private final Teams teams;
  private final InstantSource clock;

  RuleResults(IngestLog log, String tenant, Teams teams, InstantSource clock) {
    this.log = log;
    this.tenant = tenant;
    this.teams = teams;
    this.clock = clock;
  }

  /**
   * Like Prometheus, rejects a histogram with a negative count, which a subtraction can give. The
   * labels of an OTLP series can also exceed the limits of remote write.
   */
  @Override
  public Optional<String> defect(RuleSample sample) {
    return SeriesRequest.defect(sample.labels().toMap())
        .or(() ->
            sample.value() instanceof VectorSample.Value.HistogramValue(FloatHistogram histogram)
                ? SeriesRequest.defect(stored(histogram))
                : Optional.empty())
        .map(reason ->
            "cannot record %s: %s"
                .formatted(ShortText.of(sample.labels().toString(), SHOWN_LENGTH_MAX), reason));
  }

  @Override
  public Optional<String> write(List<RuleSample> samples) {
    SeriesRequest request = new SeriesRequest();
    for (RuleSample sample : samples) {
      boolean isMarker =
          sample.value() instanceof VectorSample.Value.FloatValue(double value)
              && Staleness.isMarker(value);
      request.team(owner(sample, isMarker));
      SortedMap<String, String> labels = new TreeMap<>(sample.labels().toMap());
      switch (sample.value()) {
        case VectorSample.Value.FloatValue(double number) ->
            request.add(labels, sample.unixMillis(), number);
        case VectorSample.Value.HistogramValue(FloatHistogram histogram) ->
            request.add(labels, sample.unixMillis(), stored(histogram));
      }
    }
    byte[] payload = request.build();
    long unixNanos = UnixNanos.of(clock.instant());
    return InternalRequests.append(log, Signal.METRICS, tenant, unixNanos, payload)
        .join()
        .map(rejected -> "ingest log: " + rejected.reason());
  }

  /**
   * The series of removed rules get their staleness markers minutes later. If a new team has taken
   * the name by then, these markers must not show it the labels of the deleted team's series.
   */
  private String owner(RuleSample sample, boolean isMarker) {
    String team = sample.labels().get(TeamLabel.NAME);
    long recreated = team.isEmpty() ? 0 : teams.recreatedUnixNanos(tenant, team);
    boolean endsOldSeries =
        isMarker
            && recreated != 0
            && sample.unixMillis() < NANOSECONDS.toMillis(recreated) + RULES_END_MILLIS;
    return endsOldSeries ? "" : TeamDetails.of(team, recreated).seriesOwner(team);
  }

  private static SeriesRequest.Histogram stored(FloatHistogram histogram) {
    return new SeriesRequest.Histogram(
        histogram.schema().number(),
        ImmutableDoubleArray.copyOf(histogram.schema().customBounds()),
        histogram.zero().threshold(),
        histogram.zero().count(),
        stored(histogram.negative()),
        stored(histogram.positive()),
        histogram.count(),
        histogram.sum(),
        histogram.resetHint() == CounterResetHint.GAUGE);
  }

  private static SeriesRequest.Buckets stored(BucketCounts side) {
    return new SeriesRequest.Buckets(
        side.first(),
        ImmutableDoubleArray.copyOf(
            IntStream.range(side.first(), side.end()).mapToDouble(side::at)));
  }
}
