package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.cli.prometheus.SourceSeries.Item;
import io.heliograph.cli.prometheus.SourceSeries.Kind;
import io.heliograph.promql.series.Labels;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.YamlMapping;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the responses of Prometheus's HTTP API for the data that remote read lacks. */
final class PrometheusJson {

  /** In the order of their numbers in remote write. */
  private static final List<String> TYPES =
      List.of(
          "unknown",
          "counter",
          "gauge",
          "histogram",
          "gaugehistogram",
          "summary",
          "info",
          "stateset");

  private PrometheusJson() {}

  /** Converts {@code /api/v1/metadata} to the metadata fields of a WriteRequest, by family. */
  static Map<String, byte[]> metadata(byte[] json) throws IOException {
    Map<String, byte[]> families = new HashMap<>();
    for (Map.Entry<String, Value> family : fields(data(json)).entrySet()) {
      WireWriter out = new WireWriter();
      for (Value entry : family.getValue().getListValue().getValuesList()) {
        out.begin(Prompb.WRITE_METADATA)
            .varint(Prompb.METADATA_TYPE, Math.max(0, TYPES.indexOf(text(entry, "type"))))
            .string(Prompb.METADATA_FAMILY, family.getKey())
            .string(Prompb.METADATA_HELP, text(entry, "help"))
            .string(Prompb.METADATA_UNIT, text(entry, "unit"))
            .end();
      }
      families.put(family.getKey(), out.toByteArray());
    }
    return families;
  }

  /** Reads {@code /api/v1/query_exemplars}. The series lack the external labels. */
  static List<SourceSeries> exemplars(byte[] json) throws IOException {
    List<SourceSeries> found = new ArrayList<>();
    for (Value series : data(json).getListValue().getValuesList()) {
      List<Item> items = new ArrayList<>();
      for (Value exemplar : field(series, "exemplars").getListValue().getValuesList()) {
        items.add(exemplar(exemplar));
      }
      found.add(new SourceSeries(labels(field(series, "seriesLabels")), items));
    }
    return found;
  }

  private static Item exemplar(Value exemplar) throws IOException {
    long unixMillis = Math.round(field(exemplar, "timestamp").getNumberValue() * 1000);
    double value;
    try {
      value = Double.parseDouble(text(exemplar, "value").replace("Inf", "Infinity"));
    } catch (NumberFormatException e) {
      throw new IOException("the value of an exemplar is not a number", e);
    }
    WireWriter out = new WireWriter();
    Prompb.write(labels(field(exemplar, "labels")), out);
    out.float64(Prompb.EXEMPLAR_VALUE, value).varint(Prompb.EXEMPLAR_TIMESTAMP, unixMillis);
    return new Item(
        Kind.EXEMPLAR, unixMillis, value, new Slice().wrap(out.toByteArray(), 0, out.size()));
  }

  /** Reads {@code /api/v1/status/config}. */
  static SourceConfiguration configuration(byte[] json) throws IOException {
    try {
      YamlMapping yaml = YamlMapping.parse(text(data(json), "yaml"));
      return new SourceConfiguration(
          Labels.of(yaml.mapping("global").pairs("external_labels")),
          !yaml.mappings("remote_read").isEmpty());
    } catch (FileSyntaxException e) {
      throw new IOException("invalid configuration: " + e.getMessage(), e);
    }
  }

  private static Value data(byte[] json) throws IOException {
    Struct.Builder response = Struct.newBuilder();
    String expected = "not a response of the Prometheus API (expected: JSON with status success)";
    try {
      JsonFormat.parser().merge(new String(json, UTF_8), response);
    } catch (IOException e) {
      throw new IOException(expected, e);
    }
    Value root = Value.newBuilder().setStructValue(response).build();
    if (!text(root, "status").equals("success")) {
      throw new IOException(expected);
    }
    return field(root, "data");
  }

  private static Labels labels(Value object) {
    return Labels.of(Maps.transformValues(fields(object), Value::getStringValue));
  }

  private static String text(Value object, String name) {
    return field(object, name).getStringValue();
  }

  private static Value field(Value object, String name) {
    return fields(object).getOrDefault(name, Value.getDefaultInstance());
  }

  private static Map<String, Value> fields(Value object) {
    return object.getStructValue().getFieldsMap();
  }
}
