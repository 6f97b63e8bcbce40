package io.heliograph.gateway.reference;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.api.definition.ProtoComments;
import io.heliograph.api.definition.RequestField;
import io.heliograph.gateway.api.ShortForm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The API's services and types, with their comments. Immutable. */
record ApiDefinition(List<ServiceDescriptor> services, ProtoComments comments) {

  static final String ROOT = "/api/heliograph/v1";

  private static final String OTLP_PACKAGE = "opentelemetry.proto.";

  /** Starts the paragraph of an RPC's comment that applies only to its short form. */
  private static final Pattern SHORT_FORM_REMARKS = Pattern.compile("\n\nShort form: (.*)");

  static ApiDefinition load() {
    return new ApiDefinition(ApiServices.services(), new ProtoComments());
  }

  static List<ApiMethod> methodsOf(ServiceDescriptor service) {
    return ApiServices.methods().stream()
        .filter(method -> method.definition().getService().equals(service))
        .toList();
  }

  /** An RPC's comment and its permission, without the remarks on its short form. */
  String description(ApiMethod method) {
    String permission = method.permission().name().replace("PERMISSION_", "").replace('_', ' ');
    return SHORT_FORM_REMARKS.matcher(comments.of(method.definition())).replaceFirst("")
        + "\n\nPermission: "
        + permission.toLowerCase(Locale.ROOT).replace("administer ", "administer in ")
        + ".";
  }

  /** The remarks on a short form in its RPC's comment; empty if there are none. */
  String remarks(ShortForm form) {
    Matcher remarks = SHORT_FORM_REMARKS.matcher(comments.of(form.method().definition()));
    return remarks.find() ? remarks.group(1) : "";
  }

  /** The note on a parameter's values, such as " (repeatable)"; empty if it needs none. */
  static String note(RequestField field) {
    List<String> notes = new ArrayList<>();
    if (field.field().isRepeated()) {
      notes.add("repeatable");
    }
    if (field.field().getJavaType() == FieldDescriptor.JavaType.ENUM) {
      notes.add(field.expected());
    }
    return notes.isEmpty() ? "" : " (" + String.join("; ", notes) + ")";
  }

  /** The messages and enums that the RPCs use, directly or not, sorted by {@link #name}. */
  List<GenericDescriptor> types() {
    Set<GenericDescriptor> types = new TreeSet<>(Comparator.comparing(ApiDefinition::name));
    for (ServiceDescriptor service : services) {
      for (MethodDescriptor method : service.getMethods()) {
        collect(method.getInputType(), types);
        collect(method.getOutputType(), types);
      }
    }
    return List.copyOf(types);
  }

  private static void collect(Descriptor message, Set<GenericDescriptor> types) {
    if (!types.add(message)) {
      return;
    }
    for (FieldDescriptor field : message.getFields()) {
      FieldDescriptor value = valueOf(field);
      switch (value.getJavaType()) {
        case MESSAGE -> collect(value.getMessageType(), types);
        case ENUM -> types.add(value.getEnumType());
        default -> {}
      }
    }
  }

  /** For a map, the field that has the type of its values; otherwise the field itself. */
  static FieldDescriptor valueOf(FieldDescriptor field) {
    return field.isMapField() ? field.getMessageType().findFieldByName("value") : field;
  }

  /** The name without the package. OTLP types have the prefix {@code otlp.}. */
  static String name(GenericDescriptor element) {
    String name = element.getFullName().substring(element.getFile().getPackage().length() + 1);
    return isOtlp(element) ? "otlp." + name : name;
  }

  static boolean isOtlp(GenericDescriptor element) {
    return element.getFullName().startsWith(OTLP_PACKAGE);
  }

  /** The path to which the RPC's request is posted as JSON. */
  static String jsonPath(MethodDescriptor method) {
    return ROOT + "/" + method.getService().getName() + "/" + method.getName();
  }
}
