package io.heliograph.gateway.tempo;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.SerializedString;
import io.heliograph.gateway.bridge.JsonResponseWriter;
import io.heliograph.gateway.tempo.tempopb.Exemplar;
import io.heliograph.gateway.tempo.tempopb.InstantSeries;
import io.heliograph.gateway.tempo.tempopb.PartialStatus;
import io.heliograph.gateway.tempo.tempopb.QueryInstantResponse;
import io.heliograph.gateway.tempo.tempopb.QueryRangeResponse;
import io.heliograph.gateway.tempo.tempopb.Sample;
import io.heliograph.gateway.tempo.tempopb.SearchMetrics;
import io.heliograph.gateway.tempo.tempopb.TimeSeries;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the responses to metrics queries as {@link TempoJson} does, but without reflection for the
 * parts that can be many: series, samples and string labels. Thread-safe.
 */
final class TempoSeriesJson {

  private static final SerializedString VALUE = new SerializedString("value");
  private static final SerializedString TIMESTAMP = new SerializedString("timestampMs");

  private TempoSeriesJson() {}

  static byte[] write(QueryRangeResponse response) {
    return JsonResponseWriter.object(out -> {
      out.writeArrayFieldStart("series");
      // All series have the same few timestamps.
      Map<Long, SerializedString> times = new HashMap<>();
      for (TimeSeries series : response.getSeriesList()) {
        writeSeries(out, series, times);
      }
      out.writeEndArray();
      writeOutcome(
          out,
          response.hasMetrics() ? response.getMetrics() : null,
          response.getStatus(),
          response.getMessage());
    });
  }

  static byte[] write(QueryInstantResponse response) {
    return JsonResponseWriter.object(out -> {
      out.writeArrayFieldStart("series");
      for (InstantSeries series : response.getSeriesList()) {
        out.writeStartObject();
        writeLabels(out, series.getLabelsList());
        out.writeNumberField("value", series.getValue());
        out.writeEndObject();
      }
      out.writeEndArray();
      writeOutcome(
          out,
          response.hasMetrics() ? response.getMetrics() : null,
          response.getStatus(),
          response.getMessage());
    });
  }

  private static void writeSeries(
      JsonGenerator out, TimeSeries series, Map<Long, SerializedString> times) throws IOException {
    out.writeStartObject();
    writeLabels(out, series.getLabelsList());
    out.writeArrayFieldStart("samples");
    for (Sample sample : series.getSamplesList()) {
      out.writeStartObject();
      out.writeFieldName(VALUE);
      out.writeNumber(sample.getValue());
      writeTime(out, sample.getTimestampMs(), times);
      out.writeEndObject();
    }
    out.writeEndArray();
    out.writeArrayFieldStart("exemplars");
    for (Exemplar exemplar : series.getExemplarsList()) {
      out.writeStartObject();
      writeLabels(out, exemplar.getLabelsList());
      if (Double.doubleToRawLongBits(exemplar.getValue()) != 0) {
        out.writeNumberField("value", exemplar.getValue());
      }
      writeTime(out, exemplar.getTimestampMs(), times);
      out.writeEndObject();
    }
    out.writeEndArray();
    out.writeEndObject();
  }

  private static void writeTime(
      JsonGenerator out, long unixMillis, Map<Long, SerializedString> times) throws IOException {
    if (unixMillis != 0) {
      out.writeFieldName(TIMESTAMP);
      out.writeString(
          times.computeIfAbsent(unixMillis, time -> new SerializedString(time.toString())));
    }
  }

  private static void writeLabels(JsonGenerator out, List<KeyValue> labels) throws IOException {
    out.writeArrayFieldStart("labels");
    for (KeyValue label : labels) {
      if (label.getValue().hasStringValue() && !label.getKey().isEmpty()) {
        out.writeStartObject();
        out.writeStringField("key", label.getKey());
        out.writeObjectFieldStart("value");
        out.writeStringField("stringValue", label.getValue().getStringValue());
        out.writeEndObject();
        out.writeEndObject();
      } else {
        out.writeRawValue(TempoJson.write(label));
      }
    }
    out.writeEndArray();
  }

  private static void writeOutcome(
      JsonGenerator out, @Nullable SearchMetrics metrics, PartialStatus status, String message)
      throws IOException {
    if (metrics != null) {
      out.writeFieldName("metrics");
      out.writeRawValue(TempoJson.write(metrics));
    }
    if (status != PartialStatus.COMPLETE) {
      out.writeStringField("status", status.name());
    }
    if (!message.isEmpty()) {
      out.writeStringField("message", message);
    }
  }
}
