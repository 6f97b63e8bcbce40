package io.heliograph.gateway.prometheus;

import static io.heliograph.gateway.prometheus.SampleFields.integer;
import static io.heliograph.gateway.prometheus.SampleFields.millis;
import static io.heliograph.gateway.prometheus.SampleFields.nested;
import static io.heliograph.gateway.prometheus.SampleFields.real;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.ResponseHeaders;
import io.heliograph.api.v1.NativeBuckets;
import io.heliograph.api.v1.QueriedHistogram;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.wire.WireWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Writes the newest sample of each series for federation: as text, or as delimited {@code
 * io.prometheus.client.MetricFamily} messages, the only format with native histograms. Histograms
 * with explicit bounds are omitted, because their classic series have the same data.
 */
final class Federation {

  private static final String NAME = "__name__";
  private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
  private static final String PROTOBUF = "application/vnd.google.protobuf";
  private static final String FAMILIES =
      PROTOBUF + "; proto=io.prometheus.client.MetricFamily; encoding=delimited";
  private static final Pattern PLAIN_METRIC = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");
  private static final int CUSTOM_SCHEMA = -53;
  private static final int UNTYPED = 3;
  private static final int HISTOGRAM = 4;
  private static final int GAUGE_HISTOGRAM = 5;

  /** Series that are written together. */
  private record Family(String name, int type) {

    static final Comparator<Family> ORDER =
        Comparator.comparing(Family::name).thenComparingInt(Family::type);

    static Family of(QueriedSeries series) {
      String name = series.getLabelsOrDefault(NAME, "");
      if (series.getValuesCount() > 0) {
        return new Family(name, UNTYPED);
      }
      boolean isGauge = series.getHistograms(0).getNativeBuckets().getIsGauge();
      return new Family(name, isGauge ? GAUGE_HISTOGRAM : HISTOGRAM);
    }
  }

  private Federation() {}

  /**
   * @param newest the series, each with one sample
   * @param accepted the scraper's formats, the best first
   */
  static HttpResponse toResponse(List<QueriedSeries> newest, List<MediaType> accepted) {
    Map<Family, List<QueriedSeries>> families = new TreeMap<>(Family.ORDER);
    for (QueriedSeries series : newest) {
      if (series.getValuesCount() > 0
          || series.getHistograms(0).getNativeBuckets().getSchema() != CUSTOM_SCHEMA) {
        families.computeIfAbsent(Family.of(series), family -> new ArrayList<>()).add(series);
      }
    }
    boolean isProtobuf = prefersProtobuf(accepted);
    return HttpResponse.of(
        ResponseHeaders.of(
            HttpStatus.OK, HttpHeaderNames.CONTENT_TYPE, isProtobuf ? FAMILIES : TEXT),
        isProtobuf ? messages(families) : text(families));
  }

  private static boolean prefersProtobuf(List<MediaType> accepted) {
    return accepted.stream()
        .map(type -> type.withoutParameters().toString())
        .filter(type -> type.equals(PROTOBUF) || type.equals("text/plain"))
        .findFirst()
        .equals(Optional.of(PROTOBUF));
  }

  /** Adds an empty instance label, so that a scraper with honor_labels does not add its own. */
  private static Map<String, String> labels(QueriedSeries series) {
    Map<String, String> labels = new TreeMap<>(series.getLabelsMap());
    labels.remove(NAME);
    labels.putIfAbsent("instance", "");
    return labels;
  }

  private static HttpData text(Map<Family, List<QueriedSeries>> families) {
    StringBuilder out = new StringBuilder();
    families.forEach((family, members) -> {
      if (family.type() == UNTYPED) {
        boolean isPlain = PLAIN_METRIC.matcher(family.name()).matches();
        String name = isPlain ? family.name() : quoted(family.name());
        out.append("# TYPE ").append(name).append(" untyped\n");
        members.forEach(series -> line(out, isPlain ? name + "{" : "{" + name + ",", series));
      }
    });
    return HttpData.ofUtf8(out);
  }

  private static void line(StringBuilder out, String begin, QueriedSeries series) {
    StringJoiner labels = new StringJoiner(",", begin, "} ");
    labels(series)
        .forEach((name, value) -> {
          boolean isPlain = PLAIN_METRIC.matcher(name).matches() && !name.contains(":");
          labels.add((isPlain ? name : quoted(name)) + "=" + quoted(value));
        });
    out.append(labels).append(GoNumbers.sample(series.getValues(0)));
    out.append(' ').append(millis(series.getTimesUnixNano(0))).append('\n');
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  private static HttpData messages(Map<Family, List<QueriedSeries>> families) {
    WireWriter out = new WireWriter();
    WireWriter message = new WireWriter();
    families.forEach((family, members) -> {
      message.reset().string(nested(1), family.name()).varint(integer(3), family.type());
      members.forEach(series -> write(message, series));
      out.varintValue(message.size()).raw(message.array(), 0, message.size());
    });
    return HttpData.wrap(out.array(), 0, out.size());
  }

  private static void write(WireWriter out, QueriedSeries series) {
    out.begin(nested(4));
    SampleFields.writeLabels(out, labels(series));
    if (series.getValuesCount() > 0) {
      out.begin(nested(5)).float64(real(1), series.getValues(0)).end();
      out.varint(integer(6), millis(series.getTimesUnixNano(0)));
    } else {
      out.varint(integer(6), millis(series.getHistograms(0).getTimeUnixNano()));
      write(out, series.getHistograms(0));
    }
    out.end();
  }

  private static void write(WireWriter out, QueriedHistogram histogram) {
    NativeBuckets buckets = histogram.getNativeBuckets();
    out.begin(nested(7))
        .float64(real(2), histogram.getSum())
        .float64(real(4), histogram.getCount())
        .sint32(integer(5), buckets.getSchema())
        .float64(real(6), buckets.getZeroThreshold())
        .float64(real(8), buckets.getZeroCount());
    if (buckets.getNegativeCountsCount() > 0) {
      SampleFields.writeBuckets(
          out, 9, buckets.getNegativeOffset(), buckets.getNegativeCountsList());
    }
    // Write a span even without counts: it marks an empty histogram as native, not classic.
    SampleFields.writeBuckets(
        out, 12, buckets.getPositiveOffset(), buckets.getPositiveCountsList());
    out.end();
  }
}
