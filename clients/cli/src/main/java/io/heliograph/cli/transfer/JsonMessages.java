package io.heliograph.cli.transfer;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Maps;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import java.io.InputStream;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Converts OTLP JSON to protobuf. Unlike the server, it rejects unknown members, which would be
 * lost. Confined to one thread.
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

  JsonMessages(InputStream in) {
    this.json = JSON.createParser(ObjectReadContext.empty(), in);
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

  /** Returns the next message; empty at the end. */
  Optional<OtlpFile.Entry> next() {
    if (json.nextToken() == null) {
      return Optional.empty();
    }
    String first = firstName();
    Signal signal =
        Stream.of(Signal.values())
            .filter(one -> REQUEST_FIELDS.getOrDefault(one, Map.of()).containsKey(first))
            .findFirst()
            .orElse(Signal.LOGS);
    out.reset();
    members(REQUEST_FIELDS.getOrDefault(signal, Map.of()), first);
    return Optional.of(new OtlpFile.Entry(signal, out.toByteArray()));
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
        throw new IllegalArgumentException("unknown member " + name);
      }
      if (json.nextToken() != JsonToken.START_ARRAY) {
        value(field);
        continue;
      }
      while (json.nextToken() != JsonToken.END_ARRAY) {
        value(field);
      }
    }
  }

  private void value(Field field) {
    if (json.hasToken(JsonToken.VALUE_NULL)) {
      return;
    }
    int tag = field.tag;
    switch (field.type) {
      case MESSAGE -> {
        out.begin(tag);
        members(field.fields, firstName());
        out.end();
      }
      case STRING -> out.string(tag, json.getString());
      case BYTES ->
          out.bytes(
              tag, field.isId ? HexFormat.of().parseHex(json.getString()) : json.getBinaryValue());
      case BOOL -> out.bool(tag, json.getBooleanValue());
      case DOUBLE -> out.float64(tag, Double.parseDouble(json.getString()));
      case FIXED64 -> out.fixed64(tag, unsigned());
      case UINT64 -> out.varint(tag, unsigned());
      case SFIXED64 -> out.fixed64(tag, signed());
      case FIXED32 -> out.fixed32(tag, (int) signed());
      case SINT32 -> out.sint32(tag, (int) signed());
      default -> out.varint(tag, signed());
    }
  }

  private long signed() {
    return Long.parseLong(json.getString());
  }

  private long unsigned() {
    return Long.parseUnsignedLong(json.getString());
  }
}
