package io.heliograph.query.promql;

import io.heliograph.logql.pipeline.LabelsCodec;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.BucketCounts;
import io.heliograph.promql.histogram.BucketSchema;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.shard.codec.ShardCodecs;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** The wire forms of the PromQL types that are not records. */
final class PromqlCodecs {

  /** The codecs for the calls of this package. */
  static final ShardCodecs ALL =
      ShardCodecs.DEFAULT
          .with(Labels.class, LabelsCodec::write, LabelsCodec::read)
          .via(StepValues.class, SentValues.class, SentValues::of, SentValues::values)
          .via(BucketSchema.class, SentSchema.class, SentSchema::of, SentSchema::schema)
          .via(BucketCounts.class, SentBuckets.class, SentBuckets::of, SentBuckets::buckets);

  private PromqlCodecs() {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record SentValues(double[] floats, Map<Integer, FloatHistogram> histograms) {

    static SentValues of(StepValues values) {
      double[] floats = new double[values.steps()];
      Map<Integer, FloatHistogram> histograms = new HashMap<>();
      for (int step = 0; step < floats.length; step++) {
        floats[step] = values.floatAt(step);
        if (values.isHistogram(step)) {
          histograms.put(step, values.histogramAt(step));
        }
      }
      return new SentValues(floats, histograms);
    }

    StepValues values() {
      StepValues values = StepValues.of(floats);
      histograms.forEach(values::set);
      return values;
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record SentSchema(boolean isCustom, int number, double[] bounds) {

    static SentSchema of(BucketSchema schema) {
      return new SentSchema(schema.isCustom(), schema.number(), schema.customBounds());
    }

    BucketSchema schema() {
      return isCustom ? BucketSchema.custom(bounds) : BucketSchema.exponential(number);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  private record SentBuckets(int first, double[] counts) {

    static SentBuckets of(BucketCounts buckets) {
      return new SentBuckets(
          buckets.first(),
          IntStream.range(buckets.first(), buckets.end()).mapToDouble(buckets::at).toArray());
    }

    BucketCounts buckets() {
      return new BucketCounts(first, counts);
    }
  }
}
