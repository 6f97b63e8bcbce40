package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.cluster.Lease;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.promql.histogram.BucketCounts;
import io.heliograph.promql.histogram.BucketSchema;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.ZeroBucket;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeasedResultsTest {

  private static final long STORED_MILLIS = 10_000;
  private static final long MISSED_MILLIS = 20_000;
  private static final Labels LABELS = Labels.of(Labels.METRIC_NAME, "wait:rate");
  private static final FloatHistogram RATE =
      new FloatHistogram(
          BucketSchema.exponential(0),
          ZeroBucket.NONE,
          BucketCounts.NONE,
          new BucketCounts(1, 0.25),
          0.25,
          0.5,
          CounterResetHint.GAUGE);

  private final List<RuleSample> written = new ArrayList<>();
  private long leaderEpoch;

  private final ResultWriter log =
      new ResultWriter() {
        @Override
        public Optional<String> defect(RuleSample sample) {
          return Optional.empty();
        }

        @Override
        public Optional<String> write(List<RuleSample> samples) {
          written.addAll(samples);
          return Optional.empty();
        }
      };

  private final Lease lease =
      new Lease() {
        @Override
        public long epoch() {
          return leaderEpoch;
        }

        @Override
        public IngestLog log() {
          throw new AssertionError("the log is not used");
        }
      };

  @Test
  void newLeader_writesOnlyTheHistogramsThatAreNotStored() {
    HistogramSamples stored =
        new HistogramSamples(new long[] {STORED_MILLIS}, List.of(RATE), new long[] {0});
    SeriesSource store =
        (_, from, to, sink) -> {
          if (from <= STORED_MILLIS && to >= STORED_MILLIS) {
            sink.accept(new StoredSeries(LABELS, FloatSamples.NONE, stored));
          }
        };
    LeasedResults results = new LeasedResults(log, SeriesAccess.of(store), lease);
    assertThat(results.write(List.of(rateAt(STORED_MILLIS)))).isEmpty();
    assertThat(results.write(List.of(rateAt(MISSED_MILLIS)))).isEmpty();
    assertThat(written).isEmpty();

    leaderEpoch = 2;
    results.writeMissed();

    assertThat(written).containsExactly(rateAt(MISSED_MILLIS));
  }

  private static RuleSample rateAt(long unixMillis) {
    return new RuleSample(LABELS, unixMillis, new VectorSample.Value.HistogramValue(RATE));
  }
}
