package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.CardinalityReport.AttributeEntry;
import io.heliograph.metricstore.CardinalityReport.KeyEntry;
import io.heliograph.storage.attribute.Level;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares a tenant's cardinality report with counts over plain messages. */
class CardinalityTest {

  private static final String TENANT = "tenant";
  private static final int EVERYTHING = 10_000;

  private record Attribute(Level level, KeyValue keyValue) {}

  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> FaultFileSystem.create().path("/metrics"));

  /** Series in several sealed blocks, increments and the head. */
  private void fill(SplittableRandom random) {
    RandomMetrics metrics = new RandomMetrics(random);
    for (int i = 0; i < 300; i++) {
      harness.send(TENANT, metrics.next(harness.clock.unixNanos(), Duration.ofHours(60).toNanos()));
      harness.clock.advance(Duration.ofMinutes(random.nextInt(5)));
      harness.tick();
    }
  }

  private CardinalityReport report(int limit) {
    return harness
        .store()
        .cardinality(TenantScope.all(TENANT), 0, Long.MAX_VALUE, limit, StoreHarness.budget());
  }

  @Test
  void report_countsEachSeriesOnce() {
    fill(Seeds.random("report_countsEachSeriesOnce"));
    Set<PointModel.Key> series = harness.model(TENANT).series().keySet();
    Map<ByteString, Long> byMetric = new HashMap<>();
    Map<Attribute, Long> byAttribute = new HashMap<>();
    for (PointModel.Key key : series) {
      byMetric.merge(key.metric(), 1L, Long::sum);
      attributes(key).forEach(attribute -> byAttribute.merge(attribute, 1L, Long::sum));
    }
    CardinalityReport report = report(EVERYTHING);
    assertThat(report.statistics().complete()).isTrue();
    assertThat(report.seriesCount()).isEqualTo(series.size());
    assertThat(report.chunkCount()).isGreaterThan(series.size());
    assertThat(report.attributeCount()).isEqualTo(byAttribute.size());
    assertThat(report.metrics())
        .hasSize(byMetric.size())
        .allSatisfy(entry ->
            assertThat(byMetric)
                .containsEntry(metric(entry.metric().name(), byMetric), entry.seriesCount()));
    assertThat(report.attributes())
        .hasSize(byAttribute.size())
        .allSatisfy(
            entry -> assertThat(byAttribute).containsEntry(attribute(entry), entry.seriesCount()));
    requireKeys(report, byAttribute);
  }

  private static Set<Attribute> attributes(PointModel.Key series) {
    try {
      Set<Attribute> attributes = new HashSet<>();
      ResourceMetrics resource = ResourceMetrics.parseFrom(series.resource());
      ScopeMetrics scope = ScopeMetrics.parseFrom(series.scope());
      Resource ofPoint = Resource.parseFrom(series.attributes());
      add(Level.RESOURCE, resource.getResource().getAttributesList(), attributes);
      add(Level.SCOPE, scope.getScope().getAttributesList(), attributes);
      add(Level.ITEM, ofPoint.getAttributesList(), attributes);
      return attributes;
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static void add(Level level, List<KeyValue> keyValues, Set<Attribute> into) {
    keyValues.forEach(keyValue -> into.add(new Attribute(level, keyValue)));
  }

  /** Names are unique among the metrics of these tests. */
  private static ByteString metric(String name, Map<ByteString, Long> metrics) {
    return metrics.keySet().stream()
        .filter(bytes -> {
          try {
            return Metric.parseFrom(bytes).getName().equals(name);
          } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
          }
        })
        .findAny()
        .orElseThrow();
  }

  private static Attribute attribute(AttributeEntry entry) {
    try {
      KeyValue keyValue =
          KeyValue.newBuilder()
              .setKey(entry.key())
              .setValue(AnyValue.parseFrom(entry.value().array()))
              .build();
      return new Attribute(entry.level(), keyValue);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static void requireKeys(CardinalityReport report, Map<Attribute, Long> byAttribute) {
    assertThat(report.keysBySeries())
        .containsExactlyInAnyOrderElementsOf(report.keysByValues())
        .isSortedAccordingTo((a, b) -> Long.compare(b.seriesCount(), a.seriesCount()));
    assertThat(report.keysByValues())
        .isSortedAccordingTo((a, b) -> Long.compare(b.valueCount(), a.valueCount()));
    for (KeyEntry entry : report.keysByValues()) {
      List<Map.Entry<Attribute, Long>> ofKey =
          byAttribute.entrySet().stream()
              .filter(attribute ->
                  attribute.getKey().level() == entry.level()
                      && attribute.getKey().keyValue().getKey().equals(entry.key()))
              .toList();
      assertThat(entry.valueCount()).isEqualTo(ofKey.size());
      assertThat(entry.seriesCount())
          .isEqualTo(ofKey.stream().mapToLong(Map.Entry::getValue).sum());
    }
  }

  @Test
  void report_withALimit_hasTheGreatest() {
    fill(Seeds.random("report_withALimit_hasTheGreatest"));
    CardinalityReport all = report(EVERYTHING);
    CardinalityReport some = report(2);
    assertThat(some.seriesCount()).isEqualTo(all.seriesCount());
    assertThat(some.metrics()).isEqualTo(all.metrics().subList(0, 2));
    assertThat(some.attributes()).isEqualTo(all.attributes().subList(0, 2));
    assertThat(some.keysByValues()).isEqualTo(all.keysByValues().subList(0, 2));
    assertThat(some.keysBySeries()).isEqualTo(all.keysBySeries().subList(0, 2));
  }
}
