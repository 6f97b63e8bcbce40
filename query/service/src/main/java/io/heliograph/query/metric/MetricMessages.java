package io.heliograph.query.metric;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.Metric;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.SeriesExemplar;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.ExemplarList;
import io.heliograph.metricstore.MetricList;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.StoredOtlp;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Converts the metric store's results to API messages. */
public final class MetricMessages {

  private MetricMessages() {}

  public static QueryStatistics statistics(ReadStatistics statistics) {
    return ApiWarnings.add(QueryStatistics.newBuilder(), statistics.warnings())
        .setComplete(statistics.complete())
        .setPartitions(statistics.blocksSearched())
        .setPagesDecoded(statistics.pagesRead())
        .setBytesDecoded(statistics.bytesRead())
        .setElapsedNanos(statistics.nanos())
        .build();
  }

  /** Converts statistics, with a warning if {@code omitted} results were omitted. */
  static QueryStatistics statistics(ReadStatistics statistics, long omitted, String itemName) {
    QueryStatistics.Builder message = statistics(statistics).toBuilder();
    if (omitted > 0) {
      ApiWarnings.add(
          message,
          List.of(
              Warning.other(
                  omitted + " more " + itemName + " omitted; raise the limit or add a matcher")));
    }
    return message.build();
  }

  static Metric metric(MetricList.Entry entry) {
    return metric(entry.metric(), entry.seriesCount())
        .setLastTimeUnixNano(entry.lastTimeUnixNanos())
        .build();
  }

  static Metric.Builder metric(io.heliograph.metricstore.series.Metric metric, long seriesCount) {
    return Metric.newBuilder()
        .setName(metric.name())
        .setUnit(metric.unit())
        .setDescription(metric.description())
        .setType(metric.type().name().toLowerCase(Locale.ROOT))
        .setTemporalityValue(metric.temporality())
        .setMonotonic(metric.monotonic())
        .setSeriesCount(seriesCount)
        .addAllMetadata(keyValues(metric.metadata()));
  }

  private static List<KeyValue> keyValues(OtlpBytes list) {
    return StoredOtlp.parse(KeyValueList.parser(), list.array()).getValuesList();
  }

  /** An exemplar with the series it belongs to. */
  public static SeriesExemplar exemplar(ExemplarList.Entry entry) {
    Exemplar exemplar = StoredOtlp.parse(Exemplar.parser(), entry.exemplar().array());
    SeriesExemplar.Builder message =
        SeriesExemplar.newBuilder()
            .setMetric(entry.series().metric().name())
            .setUnit(entry.series().metric().unit())
            .setResource(StoredOtlp.parse(Resource.parser(), entry.series().resource().array()))
            .addAllAttributes(
                StoredOtlp.parse(KeyValueList.parser(), entry.series().attributes().array())
                    .getValuesList())
            .setTimeUnixNano(exemplar.getTimeUnixNano())
            .setTraceId(hex(exemplar.getTraceId()))
            .setSpanId(hex(exemplar.getSpanId()))
            .addAllFilteredAttributes(exemplar.getFilteredAttributesList())
            .setSeriesId(entry.series().id().toString());
    switch (exemplar.getValueCase()) {
      case AS_DOUBLE -> message.setAsDouble(exemplar.getAsDouble());
      case AS_INT -> message.setAsInt(exemplar.getAsInt());
      case VALUE_NOT_SET -> {}
    }
    return message.build();
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }
}
