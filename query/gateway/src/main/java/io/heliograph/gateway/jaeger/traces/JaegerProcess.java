package io.heliograph.gateway.jaeger.traces;

import io.heliograph.gateway.bridge.AttributeText;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.List;

/**
 * A resource in Jaeger's model.
 *
 * @param service the service name, as the query API reports it
 * @param tags the other attributes
 */
public record JaegerProcess(String service, List<KeyValue> tags) {

  private static final String SERVICE = "service.name";

  public static JaegerProcess of(Resource resource) {
    List<KeyValue> attributes = resource.getAttributesList();
    return new JaegerProcess(service(attributes), JaegerSpan.without(SERVICE, attributes));
  }

  private static String service(List<KeyValue> attributes) {
    return attributes.stream()
        .filter(attribute -> attribute.getKey().equals(SERVICE))
        .map(attribute -> AttributeText.of(attribute.getValue()))
        .filter(name -> !name.isEmpty())
        .findFirst()
        .orElse("unknown_service");
  }
}
