package io.heliograph.cli.transfer;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Maps;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts one message of OTLP JSON to protobuf. Unlike the server, it notes the unknown members
 * and invalid values that it omits. Confined to one thread.
 */
final class JsonMessages {

  private static final JsonFactory JSON = new JsonFactory();

  /** A field of an OTLP message, with the fields of its own type by JSON name. */
  private record Field(
      int tag, FieldDescriptor.Type type, boolean isId, Map<String, Field> fields) {}

  private static final Map<Signal, Map<String, Field>> REQUEST_FIELDS =
      Maps.toMap(
          List.of(Signal.values()),
          signal -> fields(signal.data().getDescriptorForType(), new HashMap<>()));

  private final JsonParser json;
  private final WireWriter out = new WireWriter();
  private final List<String> repairs;
  private final boolean isUtf8;

  JsonMessages(byte[] message, boolean isUtf8, List<String> repairs) {
    this.repairs = repairs;
    this.isUtf8 = isUtf8;
    byte[] valid = isUtf8 ? message : new String(message, UTF_8).getBytes(UTF_8);
    this.json = JSON.createParser(ObjectReadContext.empty(), valid);
  }

  private static Map<String, Field> fields(
      Descriptor type, Map<Descriptor, Map<String, Field>> known) {
    Map<String, Field> fields = known.get(type);
    if (fields == null) {
      fields = new HashMap<>();
      known.put(type, fields);
      for (FieldDescriptor field : type.getFields()) {
        boolean isMessage = field.getType() == FieldDescriptor.Type.MESSAGE;
        fields.put(
            field.getJsonName(),
            new Field(
                WireType.tag(field.getNumber(), field.getLiteType().getWireType()),
                field.getType(),
                field.getName().endsWith("_id"),
                isMessage ? fields(field.getMessageType(), known) : Map.of()));
      }
    }
    return fields;
  }

  OtlpFile.Entry read() {
    json.nextToken();
    String first = firstName();
    Signal signal =
        Stream.of(Signal.values())
            .filter(one -> REQUEST_FIELDS.getOrDefault(one, Map.of()).containsKey(first))
            .findFirst()
            .orElse(Signal.LOGS);
    Map<String, Field> fields = REQUEST_FIELDS.getOrDefault(signal, Map.of());
    checkArgument(first == null || fields.containsKey(first), "unknown member %s", first);
    members(fields, first);
    return new OtlpFile.Entry(signal, out.toByteArray());
  }

  private @Nullable String firstName() {
    checkArgument(
        json.isExpectedStartObjectToken(), "%s (expected: an object)", json.currentToken());
    return json.nextName();
  }

  private void members(Map<String, Field> fields, @Nullable String first) {
    for (String name = first; name != null; name = json.nextName()) {
      Field field = fields.get(name);
      if (field == null) {
        repairs.add("omitted the unknown member " + name);
        json.nextToken();
        json.skipChildren();
      } else if (json.nextToken() != JsonToken.START_ARRAY) {
        value(field);
      } else {
        while (json.nextToken() != JsonToken.END_ARRAY) {
          value(field);
        }
      }
    }
  }

  private void value(Field field) {
    if (json.hasToken(JsonToken.VALUE_NULL)) {
      return;
    }
    if (field.type == FieldDescriptor.Type.MESSAGE) {
      out.begin(field.tag);
      members(field.fields, firstName());
      out.end();
      return;
    }
    checkArgument(json.currentToken().isScalarValue(), "%s is not a value", json.currentName());
    try {
      scalar(field, field.tag);
    } catch (IllegalArgumentException e) {
      repairs.add("omitted the invalid value of " + json.currentName());
    }
  }

  private void scalar(Field field, int tag) {
    switch (field.type) {
      case STRING -> {
        if (!isUtf8 && json.getString().contains("\uFFFD")) {
          repairs.add("replaced invalid UTF-8 in a string");
        }
        out.string(tag, json.getString());
      }
      case BYTES ->
          out.bytes(
              tag, field.isId ? HexFormat.of().parseHex(json.getString()) : json.getBinaryValue());
      case BOOL -> out.bool(tag, json.getBooleanValue());
      case DOUBLE -> out.float64(tag, Double.parseDouble(json.getString()));
      case FIXED64 -> out.fixed64(tag, Long.parseUnsignedLong(json.getString()));
      case UINT64 -> out.varint(tag, Long.parseUnsignedLong(json.getString()));
      case SFIXED64 -> out.fixed64(tag, Long.parseLong(json.getString()));
      case FIXED32 -> out.fixed32(tag, (int) Long.parseLong(json.getString()));
      case SINT32 -> out.sint32(tag, (int) Long.parseLong(json.getString()));
      default -> out.varint(tag, Long.parseLong(json.getString()));
    }
  }
}
