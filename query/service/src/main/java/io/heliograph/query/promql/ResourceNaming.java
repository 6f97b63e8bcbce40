package io.heliograph.query.promql;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.StoredOtlp;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The labels that an OTLP resource gives to its series. Immutable.
 *
 * @param attributes all resource attributes
 * @param target the labels job and instance
 */
record ResourceNaming(AttributeNaming attributes, Labels target) {

  static final String SERVICE = "service.name";
  static final String NAMESPACE = "service.namespace";
  static final String INSTANCE = "service.instance.id";
  static final List<String> IDENTIFYING = List.of(SERVICE, NAMESPACE, INSTANCE);

  static final List<String> TARGET = List.of("job", "instance");

  static ResourceNaming of(OtlpBytes bytes) {
    return StoredOtlp.read(
        Resource.parser(), bytes.array(), one -> of(AttributeNaming.of(one.getAttributesList())));
  }

  static ResourceNaming of(AttributeNaming attributes) {
    return new ResourceNaming(attributes, target(attributes.values()));
  }

  /** The labels of target_info; empty without a job or instance, or without other attributes. */
  Labels info() {
    Map<String, String> describing = new TreeMap<>(attributes.values());
    describing.keySet().removeIf(key -> !isDescribing(key));
    Labels info = Labels.of(AttributeNaming.labels(describing));
    boolean isDescribed = !info.equals(Labels.EMPTY) && !target.equals(Labels.EMPTY);
    return isDescribed ? info.with(target) : Labels.EMPTY;
  }

  /** Whether a resource attribute becomes a label of target_info. */
  static boolean isDescribing(String key) {
    // A team's rule must not add a second target_info to the job that it records.
    return !IDENTIFYING.contains(key) && !key.equals(ServiceScope.TEAM_ATTRIBUTE);
  }

  /** The labels of a series that name its target. */
  static Labels target(Labels labels) {
    return labels.only(TARGET);
  }

  private static Labels target(Map<String, String> attributes) {
    String service = attributes.getOrDefault(SERVICE, "");
    String namespace = attributes.getOrDefault(NAMESPACE, "");
    String job = service.isEmpty() || namespace.isEmpty() ? service : namespace + "/" + service;
    return Labels.of(Map.of("job", job, "instance", attributes.getOrDefault(INSTANCE, "")));
  }
}
