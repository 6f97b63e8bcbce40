package io.heliograph.gateway.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AttributeCardinality;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.GetCardinalityResponse;
import io.heliograph.api.v1.KeyCardinality;
import io.heliograph.api.v1.Metric;
import io.opentelemetry.proto.common.v1.AnyValue;
import org.junit.jupiter.api.Test;

class TsdbStatusJsonTest {

  @Test
  void counts_haveTheNamesOfPrometheus_andAreAddedWhereTheseAreTheSame() {
    GetCardinalityResponse response =
        GetCardinalityResponse.newBuilder()
            .setSeriesCount(9)
            .setAttributeCount(4)
            .setChunkCount(12)
            .setOldestUnixNano(1_500_000_000)
            .setNewestUnixNano(2_000_000_000)
            .addMetrics(metric("disk.io", 5))
            .addMetrics(metric("disk_io", 1))
            .addMetrics(metric("cpu", 3))
            .addKeysByValues(key(AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE, 7))
            .addKeysByValues(key(AttributeLevel.ATTRIBUTE_LEVEL_ITEM, 2))
            .addAttributes(
                AttributeCardinality.newBuilder()
                    .setKey("host.name")
                    .setValue(AnyValue.newBuilder().setIntValue(3))
                    .setSeriesCount(8))
            .build();

    assertThat(new String(TsdbStatusJson.write(response), UTF_8))
        .isEqualTo(
            "{\"status\":\"success\",\"data\":{\"headStats\":{\"numSeries\":9,\"numLabelPairs\":4,"
                + "\"chunkCount\":12,\"minTime\":1500,\"maxTime\":2000},"
                + "\"seriesCountByMetricName\":[{\"name\":\"disk_io_bytes\",\"value\":6},"
                + "{\"name\":\"cpu_bytes\",\"value\":3}],"
                + "\"labelValueCountByLabelName\":[{\"name\":\"host_name\",\"value\":9}],"
                + "\"memoryInBytesByLabelName\":[{\"name\":\"host_name\",\"value\":90}],"
                + "\"seriesCountByLabelValuePair\":[{\"name\":\"host_name=3\",\"value\":8}]}}");
  }

  private static Metric metric(String name, long seriesCount) {
    return Metric.newBuilder()
        .setName(name)
        .setUnit("By")
        .setType("gauge")
        .setSeriesCount(seriesCount)
        .build();
  }

  private static KeyCardinality key(AttributeLevel level, long valueCount) {
    return KeyCardinality.newBuilder()
        .setLevel(level)
        .setKey("host.name")
        .setValueCount(valueCount)
        .setValueSizeBytes(10 * valueCount)
        .build();
  }
}
