package io.heliograph.api.definition;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.heliograph.api.v1.Common;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A field of a request, or of a message within it, that can be set from text.
 *
 * @param path the fields that lead to it from the request, and then the field itself
 */
public record RequestField(List<FieldDescriptor> path) {

  private static final String TIME_SUFFIX = "_unix_nano";

  public RequestField {
    path = List.copyOf(path);
  }

  /**
   * @throws IllegalArgumentException if the request has no such field
   */
  public static RequestField of(Descriptor request, String name) {
    FieldDescriptor field = request.findFieldByName(name);
    if (field == null) {
      throw new IllegalArgumentException(request.getName() + " has no field " + name);
    }
    return new RequestField(List.of(field));
  }

  public FieldDescriptor field() {
    return path.getLast();
  }

  /** The field's name, without the suffix {@code _unix_nano}. */
  public String shortName() {
    return field().getName().replace(TIME_SUFFIX, "");
  }

  /** The fields of this field's message. */
  public Stream<RequestField> children() {
    return field().getMessageType().getFields().stream()
        .map(child -> new RequestField(Stream.concat(path.stream(), Stream.of(child)).toList()));
  }

  /** Sets the field, or appends to it if it is repeated. */
  public void set(Message.Builder request, Object value) {
    Message.Builder owner = request;
    for (FieldDescriptor outer : path.subList(0, path.size() - 1)) {
      owner = owner.getFieldBuilder(outer);
    }
    if (field().isRepeated()) {
      owner.addRepeatedField(field(), value);
    } else {
      owner.setField(field(), value);
    }
  }

  /** Whether {@link #parse} supports the field's type. */
  public boolean isParsable() {
    return switch (field().getJavaType()) {
      case MESSAGE, BYTE_STRING -> false;
      default -> true;
    };
  }

  /**
   * Parses one value. For a field that is not repeated, an empty text gives the default value.
   *
   * @throws IllegalArgumentException with a message that has the text and the expected value
   */
  public Object parse(String text) {
    if (text.isEmpty() && !field().isRepeated()) {
      return field().getDefaultValue();
    }
    try {
      return switch (field().getType()) {
        case STRING -> text;
        case BOOL -> parseFlag(text);
        case ENUM -> parseChoice(text);
        case UINT32, FIXED32 -> Integer.parseUnsignedInt(text);
        case INT32, SINT32, SFIXED32 -> Integer.parseInt(text);
        case UINT64, FIXED64 -> isTime() ? parseTime(text) : Long.parseUnsignedLong(text);
        case INT64, SINT64, SFIXED64 -> Long.parseLong(text);
        case FLOAT -> Float.parseFloat(text);
        case DOUBLE -> Double.parseDouble(text);
        case MESSAGE, GROUP, BYTES -> throw new IllegalStateException(field() + " is not parsable");
      };
    } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
      throw invalid(text);
    }
  }

  /** The preferred names of the values of an enum field, without the unspecified value. */
  private List<String> choices() {
    return field().getEnumType().getValues().stream()
        .filter(value -> value.getNumber() != 0)
        .map(value -> names(value).getFirst())
        .toList();
  }

  /** Describes the valid values, such as "newest or oldest". */
  public String expected() {
    return switch (field().getJavaType()) {
      case BOOLEAN -> "true or false";
      case ENUM -> String.join(", ", choices()).replaceFirst(", (\\w+)$", " or $1");
      case FLOAT, DOUBLE -> "a number";
      case INT, LONG ->
          isTime() ? "Unix nanoseconds, or a time such as 2026-11-24T09:31:02Z" : "a whole number";
      case STRING, BYTE_STRING, MESSAGE -> "a string";
    };
  }

  private boolean isTime() {
    return field().getName().endsWith(TIME_SUFFIX);
  }

  private boolean parseFlag(String text) {
    if (!text.equals("true") && !text.equals("false")) {
      throw invalid(text);
    }
    return text.equals("true");
  }

  private long parseTime(String text) {
    if (!text.contains(":")) {
      return Long.parseUnsignedLong(text);
    }
    // The plus sign of a UTC offset arrives as a space if it is not percent-encoded.
    Instant time = Instant.parse(text.replace(' ', '+'));
    if (!time.isAfter(Instant.EPOCH)) {
      throw invalid(text);
    }
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }

  /** In a list, the unspecified value would be a filter that matches nothing. */
  private EnumValueDescriptor parseChoice(String text) {
    return field().getEnumType().getValues().stream()
        .filter(value -> value.getNumber() != 0 || !field().isRepeated())
        .filter(value -> names(value).contains(text.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() -> invalid(text));
  }

  /** The alias, the name without the prefix of its type, and the whole name, in lower case. */
  private static List<String> names(EnumValueDescriptor value) {
    String prefix = value.getType().getValues().getFirst().getName().replace("UNSPECIFIED", "");
    return Stream.of(
            value.getOptions().getExtension(Common.alias),
            value.getName().replaceFirst("^" + prefix, ""),
            value.getName())
        .filter(name -> !name.isEmpty())
        .map(name -> name.toLowerCase(Locale.ROOT))
        .toList();
  }

  private IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException("'" + text + "' (expected: " + expected() + ")");
  }
}
