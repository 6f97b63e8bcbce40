package io.heliograph.server;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Lists the RPCs, fields and enum values of the query API, with the numbers and types that a
 * program's generated code depends on. Confined to one thread.
 */
final class ApiNames {

  private static final String DESCRIPTORS = "/META-INF/heliograph/api.binpb";
  private static final String PACKAGE = "heliograph.v1";

  private final Set<String> names = new HashSet<>();

  private ApiNames() {}

  static Set<String> all() throws IOException {
    ApiNames api = new ApiNames();
    try (InputStream built = ApiNames.class.getResourceAsStream(DESCRIPTORS)) {
      FileDescriptorSet.parseFrom(built).getFileList().stream()
          .filter(file -> file.getPackage().equals(PACKAGE))
          .forEach(api::add);
    }
    return api.names;
  }

  private void add(FileDescriptorProto file) {
    // These determine the imports of a program.
    names.add("proto " + file.getName() + " java=" + file.getOptions().getJavaPackage());
    names.add("proto " + file.getName() + " go=" + file.getOptions().getGoPackage());
    file.getMessageTypeList().forEach(message -> add("", message));
    file.getEnumTypeList().forEach(type -> add("", type));
    file.getServiceList().forEach(this::add);
  }

  private void add(String scope, DescriptorProto message) {
    String name = scope + message.getName();
    for (FieldDescriptorProto field : message.getFieldList()) {
      names.add(
          "message %s %s=%d:%s"
              .formatted(name, field.getName(), field.getNumber(), typeOf(message, field)));
    }
    message.getNestedTypeList().forEach(nested -> add(name + ".", nested));
    message.getEnumTypeList().forEach(nested -> add(name + ".", nested));
  }

  private static String typeOf(DescriptorProto message, FieldDescriptorProto field) {
    String type =
        field.hasTypeName()
            ? relative(field.getTypeName())
            : field.getType().name().replace("TYPE_", "").toLowerCase(Locale.ROOT);
    if (field.getProto3Optional()) {
      return type + "?";
    }
    if (field.hasOneofIndex()) {
      return type + "@" + message.getOneofDecl(field.getOneofIndex()).getName();
    }
    return field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED ? type + "*" : type;
  }

  private void add(String scope, EnumDescriptorProto type) {
    type.getValueList()
        .forEach(value ->
            names.add(
                "enum %s %s=%d"
                    .formatted(scope + type.getName(), value.getName(), value.getNumber())));
  }

  private void add(ServiceDescriptorProto service) {
    for (MethodDescriptorProto method : service.getMethodList()) {
      names.add(
          "service %s %s=%s>%s"
              .formatted(
                  service.getName(),
                  method.getName(),
                  relative(method.getInputType()) + (method.getClientStreaming() ? "*" : ""),
                  relative(method.getOutputType()) + (method.getServerStreaming() ? "*" : "")));
    }
  }

  private static String relative(String type) {
    return type.substring(1).replace(PACKAGE + ".", "");
  }
}
