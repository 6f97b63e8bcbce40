package io.heliograph.analysis.correlate;

import com.google.protobuf.ByteString;
import io.heliograph.api.message.KeyValues;
import io.heliograph.api.v1.ResourceIdentity;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The identity of a resource that took part in a trace or sent a series. Telemetry with the same
 * identity is joined.
 *
 * <p>The identity is the service triplet (service.namespace, service.name, service.instance.id) if
 * there is an instance ID. Otherwise it is the pod, then the container, then the service without an
 * instance ID. A missing part of the triplet matches only resources that also lack it. Immutable.
 *
 * @param joinedBy the kind of identity, shown to users
 * @param attributes the identifying attributes by key; an empty value means that the attribute must
 *     be missing
 */
record Participant(String joinedBy, Map<String, String> attributes) {

  private static final String NAMESPACE = "service.namespace";
  private static final String NAME = "service.name";
  private static final String INSTANCE = "service.instance.id";
  private static final String POD = "k8s.pod.uid";
  private static final String CONTAINER = "container.id";

  /** Returns the identity of {@code resource}; empty if it has no identifying attributes. */
  static Optional<Participant> of(Resource resource) {
    if (!attribute(resource, NAME).isEmpty() && !attribute(resource, INSTANCE).isEmpty()) {
      return Optional.of(service(resource));
    }
    for (String key : List.of(POD, CONTAINER)) {
      if (!attribute(resource, key).isEmpty()) {
        return Optional.of(new Participant(key, Map.of(key, attribute(resource, key))));
      }
    }
    return attribute(resource, NAME).isEmpty() ? Optional.empty() : Optional.of(service(resource));
  }

  /**
   * Returns the distinct participants among the resources, in order.
   *
   * @param resources serialized, as the stores return them
   */
  static Set<Participant> of(Collection<ByteString> resources) {
    Set<Participant> participants = new LinkedHashSet<>();
    for (ByteString resource : resources) {
      StoredOtlp.read(Resource.parser(), resource, Participant::of).ifPresent(participants::add);
    }
    return participants;
  }

  private static Participant service(Resource resource) {
    Map<String, String> triplet = new LinkedHashMap<>();
    for (String key : List.of(NAMESPACE, NAME, INSTANCE)) {
      triplet.put(key, attribute(resource, key));
    }
    return new Participant("service", triplet);
  }

  /** Returns an empty string for a missing attribute, which is equivalent to an empty value. */
  private static String attribute(Resource resource, String key) {
    return resource.getAttributesList().stream()
        .filter(attribute -> attribute.getKey().equals(key))
        .map(attribute -> attribute.getValue().getStringValue())
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** Matches the resource of the participant's telemetry. */
  Filter filter() {
    return new Filter.And(
        attributes.entrySet().stream()
            .map(part -> filter(part.getKey(), part.getValue()))
            .toList());
  }

  private static Filter filter(String key, String value) {
    Field field = Field.attribute(Level.RESOURCE, key);
    Filter isEqual = Filter.equal(field, Value.of(value));
    return value.isEmpty() ? Filter.or(Filter.not(Filter.exists(field)), isEqual) : isEqual;
  }

  ResourceIdentity message() {
    ResourceIdentity.Builder message = ResourceIdentity.newBuilder().setJoinedBy(joinedBy);
    attributes.forEach((key, value) -> {
      if (!value.isEmpty()) {
        message.addAttributes(KeyValues.of(key, value));
      }
    });
    return message.build();
  }
}
