package io.heliograph.query.detection;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentOrigin;
import io.heliograph.api.v1.Suspect;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Finds the names of services in an incident, at any depth. A field has such names if its own name
 * ends in {@code service} or {@code services}, so a new field needs no code here. Sentences are not
 * searched.
 */
final class ServiceFields {
  private ServiceFields() {}

  /** Sorted. */
  static Set<String> names(Incident incident) {
    Set<String> names = new TreeSet<>();
    var _ =
        replace(
            incident,
            name -> {
              names.add(name);
              return name;
            });
    return names;
  }

  static Incident renamed(Incident incident, Map<String, String> renames) {
    return renames.isEmpty()
        ? incident
        : (Incident) replace(incident, name -> renames.getOrDefault(name, name));
  }

  private static Message replace(Message message, UnaryOperator<String> naming) {
    Message.Builder copy = message.toBuilder();
    message
        .getAllFields()
        .forEach((field, value) -> {
          if (field.getType() == FieldDescriptor.Type.MESSAGE
              ? !field.isMapField()
              : hasServices(message, field.getName())) {
            copy.setField(field, replaceValue(value, naming));
          }
        });
    return copy.build();
  }

  private static Object replaceValue(Object value, UnaryOperator<String> naming) {
    return switch (value) {
      case String name -> naming.apply(name);
      case Message part -> replace(part, naming);
      case List<?> values -> values.stream().map(one -> replaceValue(one, naming)).toList();
      default -> value;
    };
  }

  private static boolean hasServices(Message message, String field) {
    return switch (message) {
      case IncidentFinding finding when field.equals("subject") -> isAboutPeer(finding);
      case IncidentOrigin origin when field.equals("name") ->
          origin.getKind() == IncidentOrigin.Kind.KIND_SERVICE;
      case GraphNode node when field.equals("name") -> isService(node.getType());
      case Suspect suspect when field.equals("service") -> isService(suspect.getType());
      default -> field.endsWith("service") || field.endsWith("services");
    };
  }

  private static boolean isService(GraphNode.Type type) {
    return type == GraphNode.Type.TYPE_SERVICE || type == GraphNode.Type.TYPE_UNSPECIFIED;
  }

  private static boolean isAboutPeer(IncidentFinding finding) {
    return switch (finding.getSignal()) {
      case DETECTED_SIGNAL_CALL_ERRORS,
          DETECTED_SIGNAL_CALL_DURATION,
          DETECTED_SIGNAL_NETWORK_TIME ->
          true;
      default -> false;
    };
  }
}
