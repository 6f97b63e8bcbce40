package io.heliograph.query.promql;

import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.Series;
import io.heliograph.promql.series.Labels;
import io.heliograph.wire.metric.PrometheusReplica;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The labels of an OTLP series. Selectors can match more labels than Prometheus shows: resource and
 * scope attributes, the replica label, and all attributes by their OTLP keys. Immutable.
 */
final class SeriesNaming {

  /** The Operator's shards differ only in this label too. Its first shard has no such suffix. */
  private static final Pattern OPERATOR_SHARD = Pattern.compile("(-shard-\\d++)-\\d++$");

  private final ResourceNaming resource;
  private final Map<String, String> scope;
  private final AttributeNaming attributes;
  private final Labels shown;

  /** The attributes of data points, with their labels. Many series share them. */
  record PointNaming(AttributeNaming attributes, Labels labels, boolean isOfPrometheus) {

    static PointNaming of(OtlpBytes list, PrometheusOrigin origin) {
      AttributeNaming attributes = AttributeNaming.ofPoints(list, origin);
      return new PointNaming(attributes, Labels.of(attributes.labels()), origin.isNamed());
    }
  }

  SeriesNaming(ResourceNaming resource, Map<String, String> scope, PointNaming points) {
    this.resource = resource;
    this.scope = scope;
    this.attributes = points.attributes();
    Labels all = points.labels().with(resource.target());
    this.shown = points.isOfPrometheus() ? withoutReplica(all) : all;
  }

  /**
   * The labels that a series from Prometheus shows. The replica label is hidden like a resource
   * attribute, so that the replicas' series become one.
   *
   * <p>Each target belongs to one shard, but every shard records the same rules from its own
   * targets. A series without an instance therefore keeps its shard's name: the replicas {@code
   * k8s-shard-1-0} and {@code k8s-shard-1-1} both become {@code k8s-shard-1}.
   */
  private static Labels withoutReplica(Labels labels) {
    Labels shown = labels;
    for (String name : PrometheusReplica.NAMES) {
      String replica = labels.get(name);
      if (!replica.isEmpty()) {
        Matcher shard = OPERATOR_SHARD.matcher(replica);
        boolean isKept = labels.get("instance").isEmpty() && shard.find();
        shown = shown.with(name, isKept ? replica.substring(0, shard.end(1)) : "");
      }
    }
    return shown;
  }

  static SeriesNaming of(Series series) {
    return new SeriesNaming(
        ResourceNaming.of(series.resource()),
        AttributeNaming.ofScope(series.scope(), series.scopeSchemaUrl()),
        PointNaming.of(series.attributes(), PrometheusOrigin.of(series.metric())));
  }

  /** The labels that the series has in Prometheus, without the metric name. */
  Labels shown() {
    return shown;
  }

  ResourceNaming resource() {
    return resource;
  }

  /** The scope's labels. */
  Map<String, String> scope() {
    return scope;
  }

  /** The value of a resource or scope label; empty if there is none. */
  String originValue(String label) {
    return scope.getOrDefault(label, resource.attributes().labels().getOrDefault(label, ""));
  }

  /** The value of any label that a selector can match; empty if the series does not have it. */
  String value(String label) {
    String ofTarget = resource.target().get(label);
    if (!ofTarget.isEmpty()) {
      return ofTarget;
    }
    String value = attributes.labels().get(label);
    value = value != null ? value : attributes.values().get(label);
    value = value != null ? value : scope.get(label);
    value = value != null ? value : resource.attributes().labels().get(label);
    return value != null ? value : resource.attributes().values().getOrDefault(label, "");
  }
}
