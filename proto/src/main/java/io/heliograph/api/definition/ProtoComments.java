package io.heliograph.api.definition;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The comments of {@code .proto} files. A paragraph is one line, and an empty line separates
 * paragraphs. Immutable.
 */
public final class ProtoComments {

  private static final String CONVENTIONS_FILE = "heliograph/v1/common.proto";

  /** A line break within a paragraph, unless a list item follows. */
  private static final Pattern WRAP = Pattern.compile("(?<=\\S) *\n *(?![-*] )(?=\\S)");

  /** An element's position: pairs of a field number of descriptor.proto and an index. */
  private record Position(String file, List<Integer> path) {

    Position child(int fieldNumber, int index) {
      return new Position(
          file, Stream.concat(path.stream(), Stream.of(fieldNumber, index)).toList());
    }
  }

  private final Map<Position, Location> locations = new HashMap<>();

  /** Reads the comments from the descriptor set of the build. */
  public ProtoComments() {
    for (FileDescriptorProto file : ApiServices.readFiles()) {
      for (Location location : file.getSourceCodeInfo().getLocationList()) {
        locations.put(new Position(file.getName(), List.copyOf(location.getPathList())), location);
      }
    }
  }

  /** The comment above or beside an element; empty if it has none. */
  public String of(GenericDescriptor element) {
    Location location = at(position(element));
    return unwrap(location.getLeadingComments() + location.getTrailingComments());
  }

  /** A field's comment, followed by the rule of its oneof, if any. */
  public String ofField(FieldDescriptor field) {
    OneofDescriptor oneof = field.getRealContainingOneof();
    if (oneof == null) {
      return of(field);
    }
    String names =
        oneof.getFields().stream()
            .map(member -> "`" + member.getJsonName() + "`")
            .collect(Collectors.joining(", "));
    return (of(field) + "\n\n" + ("At most one of " + names + " is set. " + of(oneof))).strip();
  }

  /** The comment on the whole API, which precedes the first message of common.proto. */
  public String conventions() {
    Position first =
        new Position(CONVENTIONS_FILE, List.of(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, 0));
    return unwrap(String.join("\n", at(first).getLeadingDetachedCommentsList()));
  }

  private Location at(Position position) {
    return locations.getOrDefault(position, Location.getDefaultInstance());
  }

  private static String unwrap(String comment) {
    return WRAP.matcher(comment).replaceAll(" ").replaceAll("(?m)^ +", "").strip();
  }

  private static Position position(GenericDescriptor element) {
    Position file = new Position(element.getFile().getName(), List.of());
    return switch (element) {
      case ServiceDescriptor service ->
          file.child(FileDescriptorProto.SERVICE_FIELD_NUMBER, service.getIndex());
      case MethodDescriptor method ->
          position(method.getService())
              .child(ServiceDescriptorProto.METHOD_FIELD_NUMBER, method.getIndex());
      case Descriptor message when message.getContainingType() == null ->
          file.child(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, message.getIndex());
      case Descriptor message ->
          position(message.getContainingType())
              .child(DescriptorProto.NESTED_TYPE_FIELD_NUMBER, message.getIndex());
      case FieldDescriptor field ->
          position(field.getContainingType())
              .child(DescriptorProto.FIELD_FIELD_NUMBER, field.getIndex());
      case OneofDescriptor oneof ->
          position(oneof.getContainingType())
              .child(DescriptorProto.ONEOF_DECL_FIELD_NUMBER, oneof.getIndex());
      case EnumDescriptor type when type.getContainingType() == null ->
          file.child(FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER, type.getIndex());
      case EnumDescriptor type ->
          position(type.getContainingType())
              .child(DescriptorProto.ENUM_TYPE_FIELD_NUMBER, type.getIndex());
      case EnumValueDescriptor value ->
          position(value.getType()).child(EnumDescriptorProto.VALUE_FIELD_NUMBER, value.getIndex());
      default -> throw new IllegalArgumentException("cannot locate " + element.getFullName());
    };
  }
}
