package io.heliograph.client;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Every name of an API that is defined in {@code .proto} files, with all that a program's generated
 * code and its JSON depend on.
 */
final class ApiNames {

  private static final Pattern UNDERSCORE = Pattern.compile("_(.)");

  private final SortedMap<String, String> names = new TreeMap<>();

  private ApiNames() {}

  static SortedMap<String, String> of(FileDescriptorSet files) {
    ApiNames all = new ApiNames();
    files.getFileList().forEach(all::add);
    return all.names;
  }

  private void add(FileDescriptorProto file) {
    String scope = file.getPackage() + ".";
    // A message's location in generated code, which determines a program's imports.
    String generated =
        "in Java package %s%s, in Go %s"
            .formatted(
                file.getOptions().getJavaPackage(),
                file.getOptions().getJavaMultipleFiles()
                    ? ""
                    : "." + file.getOptions().getJavaOuterClassname(),
                file.getOptions().getGoPackage());
    file.getMessageTypeList().forEach(message -> add(scope, message, generated));
    file.getEnumTypeList().forEach(type -> add(scope, type, generated));
    file.getServiceList().forEach(service -> add(scope, service, generated));
  }

  private void add(String scope, DescriptorProto message, String generated) {
    String name = scope + message.getName();
    names.put(name, "message " + generated);
    for (FieldDescriptorProto field : message.getFieldList()) {
      names.put(name + "." + field.getName(), meaning(message, field));
    }
    message.getNestedTypeList().forEach(nested -> add(name + ".", nested, generated));
    message.getEnumTypeList().forEach(nested -> add(name + ".", nested, generated));
  }

  private static String meaning(DescriptorProto message, FieldDescriptorProto field) {
    String type =
        field.hasTypeName() ? field.getTypeName().substring(1) : word(field.getType().name());
    String among =
        field.getProto3Optional()
            ? ", has presence"
            : field.hasOneofIndex()
                ? ", one of " + message.getOneofDecl(field.getOneofIndex()).getName()
                : "";
    return "field %d, %s %s%s, in JSON %s"
        .formatted(field.getNumber(), word(field.getLabel().name()), type, among, jsonName(field));
  }

  /** Omits the prefix that all constants share. */
  private static String word(String constant) {
    return constant.replaceFirst("^(TYPE|LABEL)_", "").toLowerCase(Locale.ROOT);
  }

  private void add(String scope, EnumDescriptorProto type, String generated) {
    names.put(scope + type.getName(), "enum " + generated);
    type.getValueList()
        .forEach(value ->
            names.put(
                scope + type.getName() + "." + value.getName(), "value " + value.getNumber()));
  }

  private void add(String scope, ServiceDescriptorProto service, String generated) {
    names.put(scope + service.getName(), "service " + generated);
    for (MethodDescriptorProto method : service.getMethodList()) {
      names.put(
          scope + service.getName() + "/" + method.getName(),
          "%s%s to %s%s"
              .formatted(
                  method.getClientStreaming() ? "stream of " : "",
                  method.getInputType().substring(1),
                  method.getServerStreaming() ? "stream of " : "",
                  method.getOutputType().substring(1)));
    }
  }

  /** The descriptors in generated code omit the default name; those that protoc writes have it. */
  private static String jsonName(FieldDescriptorProto field) {
    return field.hasJsonName()
        ? field.getJsonName()
        : UNDERSCORE
            .matcher(field.getName())
            .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT));
  }
}
