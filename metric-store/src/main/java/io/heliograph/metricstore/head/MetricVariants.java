package io.heliograph.metricstore.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.metric.MetricView;
import io.heliograph.wire.metric.PrometheusMetadata;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Groups a generation's metrics that are the same to Prometheus, and counts their series.
 *
 * <p>Type, unit and description are part of an OTLP metric's identity. Remote write 1.0 sends them
 * once per minute, to one of the receiving servers. So {@code requests_total} arrives both as an
 * untyped gauge and as a counter. These are <em>variants</em>, and the ordinal of the first is
 * their <em>group</em>. A metric that did not come from Prometheus is alone in its group.
 *
 * <p>Guarded by its generation's lock.
 */
final class MetricVariants {

  private static final byte[] SERIES = PrometheusMetadata.SERIES.getBytes(UTF_8);
  private static final byte[] TYPE = PrometheusMetadata.TYPE.getBytes(UTF_8);
  private static final PointShape[] SHAPES = PointShape.values();

  /**
   * @param points whether the points are samples or exemplars
   */
  private record Key(String name, String points, PointShape shape) {}

  private final Map<Key, Integer> groupOfKey = new HashMap<>();
  private final IntColumn groups = new IntColumn();
  private final IntColumn shapes = new IntColumn();
  private final BitSet withoutMetadata = new BitSet();
  private final BitSet ofPrometheus = new BitSet();
  private final IntColumn seriesOfMetric = new IntColumn();
  private final IntColumn seriesOfGroup = new IntColumn();
  private final IntColumn olderOfGroup = new IntColumn();
  private final MetricView view = new MetricView();
  private int seriesOfLargestGroup;

  @SuppressWarnings("EnumOrdinal") // Never stored.
  void add(int metric, byte[] part) {
    Optional<Key> named = key(part);
    ofPrometheus.set(metric, named.isPresent());
    groups.set(
        metric, named.map(key -> groupOfKey.computeIfAbsent(key, _ -> metric)).orElse(metric));
    shapes.set(metric, PointShape.of(SeriesParts.type(view.wrap(part, 0, part.length))).ordinal());
    withoutMetadata.set(metric, !hasMetadata(part));
  }

  private Optional<Key> key(byte[] part) {
    view.wrap(part, 0, part.length);
    String points = text(view.metadata(), SERIES);
    return points.isEmpty() || view.temporality() == SeriesFinder.DELTA
        ? Optional.empty()
        : Optional.of(new Key(view.name().utf8(), points, PointShape.of(SeriesParts.type(view))));
  }

  private static String text(AttributesView metadata, byte[] key) {
    int index = metadata.indexOf(key);
    if (index < 0) {
      return "";
    }
    AnyValueView value = metadata.at(index).value();
    return switch (value.type()) {
      case STRING -> value.content().utf8();
      default -> "";
    };
  }

  int group(int metric) {
    return groups.at(metric);
  }

  /** The group that a new metric would join, or -1. Requires the write lock. */
  int group(byte[] part) {
    return key(part).map(groupOfKey::get).orElse(-1);
  }

  boolean isOfPrometheus(int metric) {
    return ofPrometheus.get(metric);
  }

  boolean hasMetadata(int metric) {
    return !withoutMetadata.get(metric);
  }

  /** Requires the write lock. */
  boolean hasMetadata(byte[] part) {
    view.wrap(part, 0, part.length);
    return !view.description().isEmpty()
        || !view.unit().isEmpty()
        || !text(view.metadata(), TYPE).equals("unknown");
  }

  /** Requires no lock for the metric of a known series. */
  PointShape shape(int metric) {
    return SHAPES[shapes.at(metric)];
  }

  void addSeries(int metric, int count) {
    seriesOfMetric.set(metric, seriesOf(metric) + count);
  }

  /** Records a series that counts towards its metric's limit. */
  void addToGroup(int metric) {
    seriesOfGroup.set(group(metric), seriesOfGroup(metric) + 1);
    seriesOfLargestGroup = Math.max(seriesOfLargestGroup, seriesOfGroup(metric));
  }

  int seriesOfLargestGroup() {
    return seriesOfLargestGroup;
  }

  /** Records that one of a metric's series is no longer among the generation's newest. */
  void addOlderSeries(int metric) {
    olderOfGroup.set(group(metric), olderSeriesOf(metric) + 1);
  }

  int olderSeriesOf(int metric) {
    return olderOfGroup.atOrZero(groups.atOrZero(metric));
  }

  int seriesOf(int metric) {
    return seriesOfMetric.atOrZero(metric);
  }

  /** The series that count towards a metric's limit. */
  int seriesOf(int metric, MetadataPolicy policy) {
    return policy == MetadataPolicy.SEPARATE ? seriesOf(metric) : seriesOfGroup(metric);
  }

  int seriesOfGroup(int metric) {
    // A corrupt increment can take away a metric that a backfill has counted.
    return seriesOfGroup.atOrZero(groups.atOrZero(metric));
  }
}
