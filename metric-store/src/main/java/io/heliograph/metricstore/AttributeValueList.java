package io.heliograph.metricstore;

import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.series.OtlpBytes;
import java.util.List;

/** Values of one attribute, by descending number of series. */
public record AttributeValueList(List<Entry> values, ReadStatistics statistics) {

  public AttributeValueList {
    values = List.copyOf(values);
  }

  /**
   * @param value OTLP bytes of the AnyValue
   * @param seriesCount number of series with this value
   */
  public record Entry(OtlpBytes value, long seriesCount) {}
}
