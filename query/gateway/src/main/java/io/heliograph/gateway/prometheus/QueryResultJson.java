package io.heliograph.gateway.prometheus;

import static io.heliograph.gateway.bridge.JsonText.writeLabels;
import static io.heliograph.gateway.prometheus.PrometheusJson.writeTime;

import com.fasterxml.jackson.core.JsonGenerator;
import io.heliograph.api.v1.EvaluatedPart;
import io.heliograph.api.v1.EvaluationStatistics;
import io.heliograph.api.v1.QueriedBucket;
import io.heliograph.api.v1.QueriedHistogram;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.gateway.bridge.Envelope;
import io.heliograph.syntax.GoNumbers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the answer to a query.
 *
 * @param isRange whether it was asked for several times: then there are only series
 * @param limit most series; 0 for all
 * @param statistics which are wanted: {@code true} for sums, {@code all} for each step's and each
 *     part's too, or none
 */
record QueryResultJson(boolean isRange, int limit, String statistics) {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private static final String SUMS = "true";
  private static final String EACH_STEP = "all";

  byte[] write(QueryResponse response) {
    List<String> warnings = new ArrayList<>(response.getWarningsList());
    boolean isTruncated = limit > 0 && response.getSeriesCount() > limit;
    if (isTruncated) {
      warnings.add(PrometheusJson.TRUNCATED);
    }
    if (!statistics.isEmpty() && !statistics.equals(SUMS) && !statistics.equals(EACH_STEP)) {
      warnings.add("stats: '" + statistics + "' counts as true (expected: true or all)");
    }
    List<QueriedSeries> series =
        isTruncated ? response.getSeriesList().subList(0, limit) : response.getSeriesList();
    return Envelope.success(
        out -> {
          out.writeStartObject();
          String type = isRange ? "matrix" : response.getType();
          out.writeStringField("resultType", type);
          out.writeFieldName("result");
          writeResult(out, type, response.getText(), series);
          if (!statistics.isEmpty()) {
            out.writeFieldName("stats");
            writeStatistics(out, response.getStatistics());
          }
          out.writeEndObject();
        },
        warnings,
        response.getInfosList());
  }

  private static void writeResult(
      JsonGenerator out, String type, String text, List<QueriedSeries> series) throws IOException {
    switch (type) {
      case "scalar" ->
          writeValue(out, series.getFirst(), GoNumbers.plain(series.getFirst().getValues(0)));
      case "string" -> writeValue(out, series.getFirst(), text);
      default -> {
        out.writeStartArray();
        for (QueriedSeries one : series) {
          writeSeries(out, one, type.equals("matrix"));
        }
        out.writeEndArray();
      }
    }
  }

  private static void writeValue(JsonGenerator out, QueriedSeries series, String value)
      throws IOException {
    out.writeStartArray();
    out.writeNumber(seconds(series.getTimesUnixNano(0)));
    out.writeString(value);
    out.writeEndArray();
  }

  /** Unlike a sample's time, times that stand alone have no more digits than they need. */
  private static String seconds(long unixNanos) {
    long millis = unixNanos / NANOS_PER_MILLI;
    return GoNumbers.sample(millis / 1e3);
  }

  private static void writeSeries(JsonGenerator out, QueriedSeries series, boolean isMatrix)
      throws IOException {
    out.writeStartObject();
    out.writeFieldName("metric");
    writeLabels(out, series.getLabelsMap());
    if (series.getValuesCount() > 0) {
      out.writeFieldName(isMatrix ? "values" : "value");
      if (isMatrix) {
        out.writeStartArray();
        for (int i = 0; i < series.getValuesCount(); i++) {
          writeSample(out, series, i);
        }
        out.writeEndArray();
      } else {
        writeSample(out, series, 0);
      }
    }
    if (series.getHistogramsCount() > 0) {
      out.writeFieldName(isMatrix ? "histograms" : "histogram");
      if (isMatrix) {
        out.writeStartArray();
        for (QueriedHistogram histogram : series.getHistogramsList()) {
          writeHistogram(out, histogram);
        }
        out.writeEndArray();
      } else {
        writeHistogram(out, series.getHistograms(0));
      }
    }
    out.writeEndObject();
  }

  private static void writeSample(JsonGenerator out, QueriedSeries series, int index)
      throws IOException {
    out.writeStartArray();
    writeTime(out, series.getTimesUnixNano(index));
    out.writeString(GoNumbers.sample(series.getValues(index)));
    out.writeEndArray();
  }

  private static void writeHistogram(JsonGenerator out, QueriedHistogram histogram)
      throws IOException {
    out.writeStartArray();
    writeTime(out, histogram.getTimeUnixNano());
    out.writeStartObject();
    out.writeStringField("count", GoNumbers.sample(histogram.getCount()));
    out.writeStringField("sum", GoNumbers.sample(histogram.getSum()));
    if (histogram.getBucketsCount() > 0) {
      out.writeArrayFieldStart("buckets");
      for (QueriedBucket bucket : histogram.getBucketsList()) {
        out.writeStartArray();
        out.writeNumber(rule(bucket));
        out.writeString(GoNumbers.sample(bucket.getLower()));
        out.writeString(GoNumbers.sample(bucket.getUpper()));
        out.writeString(GoNumbers.sample(bucket.getCount()));
        out.writeEndArray();
      }
      out.writeEndArray();
    }
    out.writeEndObject();
    out.writeEndArray();
  }

  /** 0: the upper bound belongs to the bucket, 1: the lower one, 2: none, 3: both. */
  private static int rule(QueriedBucket bucket) {
    if (bucket.getLowerInclusive()) {
      return bucket.getUpperInclusive() ? 3 : 1;
    }
    return bucket.getUpperInclusive() ? 0 : 2;
  }

  /** Timings that aren't measured separately are missing, such as the time for sorting. */
  private void writeStatistics(JsonGenerator out, EvaluationStatistics counted) throws IOException {
    String seconds = GoNumbers.sample(counted.getEvaluationNanos() / 1e9);
    out.writeStartObject();
    out.writeObjectFieldStart("timings");
    for (String time : new String[] {"evalTotalTime", "execTotalTime"}) {
      out.writeFieldName(time);
      out.writeNumber(seconds);
    }
    out.writeEndObject();
    out.writeObjectFieldStart("samples");
    if (statistics.equals(EACH_STEP)) {
      out.writeArrayFieldStart("totalQueryableSamplesPerStep");
      for (int step = 0; step < counted.getStepTimesUnixNanoCount(); step++) {
        out.writeStartArray();
        out.writeNumber(seconds(counted.getStepTimesUnixNano(step)));
        out.writeNumber(counted.getStepSampleCounts(step));
        out.writeEndArray();
      }
      out.writeEndArray();
    }
    out.writeNumberField("totalQueryableSamples", counted.getSampleCount());
    out.writeNumberField("peakSamples", counted.getPeakSampleCount());
    out.writeEndObject();
    if (statistics.equals(EACH_STEP)) {
      writeParts(out, counted.getPartsList());
    }
    out.writeEndObject();
  }

  /** An addition to Prometheus's answer: where the time of a query went. */
  private static void writeParts(JsonGenerator out, List<EvaluatedPart> parts) throws IOException {
    out.writeArrayFieldStart("parts");
    for (EvaluatedPart part : parts) {
      out.writeStartObject();
      out.writeNumberField("depth", part.getDepth());
      out.writeStringField("expression", part.getExpression());
      out.writeNumberField("series", part.getSeriesCount());
      out.writeFieldName("seconds");
      out.writeNumber(GoNumbers.sample(part.getNanos() / 1e9));
      out.writeEndObject();
    }
    out.writeEndArray();
  }
}
