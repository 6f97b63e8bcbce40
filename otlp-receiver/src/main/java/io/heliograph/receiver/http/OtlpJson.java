package io.heliograph.receiver.http;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.profile.ProfileInputs;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.profiles.v1development.ExportProfilesServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.profiles.v1development.Sample;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Converts OTLP JSON to OTLP protobuf without building messages, driven by the generated
 * descriptors.
 *
 * <p>It follows the OTLP specification ("JSON Protobuf Encoding"): unknown keys are ignored, trace
 * and span IDs are hexadecimal in either case, 64-bit integers are numbers or strings, and
 * everything else is as in proto3 JSON. An ID that is neither hexadecimal nor base64 is converted
 * to an ID of the wrong length, so that validation rejects its item and keeps the others.
 *
 * <p>OTLP allows only lowerCamelCase keys and numeric enums. Like protobuf libraries and the
 * OpenTelemetry Collector, this class also accepts the field names of the .proto files, enum names,
 * base64 IDs, and the keys of OTLP before 0.19, which called a scope an instrumentation library.
 *
 * <p>Confined to one thread; used once.
 */
final class OtlpJson {

  private static final Set<String> ID_FIELDS = Set.of("trace_id", "span_id", "parent_span_id");
  private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS =
      new ConcurrentHashMap<>();

  private final JsonInput json;
  private final RequestBuffer target;
  private final UnknownKeys unknownKeys;

  /** For each span or log record that was dropped for its size, the reason. */
  private final List<String> oversized;

  /** Holds one field at a time, so that the target's limits apply to the whole request. */
  private final WireWriter out = new WireWriter(64);

  private OtlpJson(
      JsonInput json, RequestBuffer target, UnknownKeys unknownKeys, List<String> oversized) {
    this.oversized = oversized;
    this.json = json;
    this.target = target;
    this.unknownKeys = unknownKeys;
  }

  /**
   * Writes a request to {@code target} as protobuf.
   *
   * @return the items that were too large, or a warning if the request has unknown keys and no
   *     items
   * @throws FullException if the target is full
   * @throws IOException if the body is not OTLP JSON; the message gives the location and the
   *     expected value
   */
  static DroppedItems translate(Signal signal, Slice body, RequestBuffer target)
      throws IOException {
    return signal == Signal.PROFILES
        ? translateProfiles(body, target)
        : convert(signal, body, target);
  }

  private static DroppedItems convert(Signal signal, Slice body, RequestBuffer target)
      throws IOException {
    UnknownKeys unknownKeys = new UnknownKeys(item(signal));
    List<String> oversized = new ArrayList<>();
    JsonInput.read(
        body,
        json -> {
          if (!json.isEmpty()) {
            new OtlpJson(json, target, unknownKeys, oversized).message(request(signal));
          }
        });
    if (oversized.isEmpty()) {
      return unknownKeys.omitted();
    }
    String message = "rejected " + oversized.size() + ", first because " + oversized.getFirst();
    return new DroppedItems(oversized.size(), message, message);
  }

  /** Earlier versions of OTLP's profiles have other keys and types, so they are a likely cause. */
  private static DroppedItems translateProfiles(Slice body, RequestBuffer target)
      throws IOException {
    String advice = "; " + ProfileInputs.OTLP_VERSIONS;
    DroppedItems omitted;
    try {
      omitted = convert(Signal.PROFILES, body, target);
    } catch (QuotingException e) {
      throw new QuotingException(e.getMessage() + advice, e.withoutQuotes() + advice);
    }
    if (!omitted.message().isEmpty()) {
      throw new QuotingException(omitted.message() + advice, omitted.withoutQuotes() + advice);
    }
    return omitted;
  }

  private static Descriptor request(Signal signal) {
    return switch (signal) {
      case TRACES -> ExportTraceServiceRequest.getDescriptor();
      case LOGS -> ExportLogsServiceRequest.getDescriptor();
      case METRICS -> ExportMetricsServiceRequest.getDescriptor();
      case PROFILES -> ExportProfilesServiceRequest.getDescriptor();
    };
  }

  private static Descriptor item(Signal signal) {
    return switch (signal) {
      case TRACES -> Span.getDescriptor();
      case LOGS -> LogRecord.getDescriptor();
      case METRICS -> Metric.getDescriptor();
      case PROFILES -> Sample.getDescriptor();
    };
  }

  private void message(Descriptor type) throws IOException {
    json.enterObject();
    unknownKeys.enter(type);
    Map<String, FieldDescriptor> fields = FIELDS.computeIfAbsent(type, OtlpJson::byName);
    while (json.nextField()) {
      FieldDescriptor field = fields.get(json.name());
      if (field == null) {
        unknownKeys.add(json, type);
        json.skip();
      } else {
        field(field);
      }
    }
  }

  private static Map<String, FieldDescriptor> byName(Descriptor type) {
    Map<String, FieldDescriptor> fields = new HashMap<>();
    for (FieldDescriptor field : type.getFields()) {
      String camelCase = field.getJsonName();
      String snakeCase = field.getName();
      fields.put(camelCase, field);
      fields.put(snakeCase, field);
      if (snakeCase.startsWith("scope")) {
        fields.put(camelCase.replace("scope", "instrumentationLibrary"), field);
        fields.put(snakeCase.replace("scope", "instrumentation_library"), field);
      }
    }
    return fields;
  }

  private void field(FieldDescriptor field) throws IOException {
    if (!field.isRepeated()) {
      value(field);
      return;
    }
    json.enterArray();
    while (json.nextElement()) {
      value(field);
    }
  }

  private void value(FieldDescriptor field) throws IOException {
    int tag = WireType.tag(field.getNumber(), field.getLiteType().getWireType());
    if (field.getType() == FieldDescriptor.Type.MESSAGE) {
      nestedMessage(tag, field.getMessageType());
    } else {
      scalar(tag, field);
      flush();
    }
  }

  /** The message is written in place, and its length is inserted before it afterwards. */
  private void nestedMessage(int tag, Descriptor type) throws IOException {
    int fieldStart = target.length();
    int depth = json.depth() - 1;
    out.varintValue(tag);
    flush();
    int start = target.length();
    try {
      message(type);
    } catch (LongTextException e) {
      if (!type.equals(Span.getDescriptor()) && !type.equals(LogRecord.getDescriptor())) {
        throw e;
      }
      oversized.add(String.valueOf(e.getMessage()));
      json.leave(depth);
      FullException.check(target.replace(fieldStart, target.length() - fieldStart, out.array(), 0));
      return;
    }
    out.varintValue(target.length() - start);
    FullException.check(target.insert(start, out.array(), out.size()));
    out.reset();
  }

  private void flush() throws FullException {
    FullException.check(target.append(out.array(), 0, out.size()));
    out.reset();
  }

  private void scalar(int tag, FieldDescriptor field) throws IOException {
    switch (field.getType()) {
      case STRING -> out.string(tag, json.text());
      case BYTES -> out.bytes(tag, bytes(field, json.text()));
      case BOOL -> out.bool(tag, json.bool());
      case DOUBLE -> out.float64(tag, json.decimal());
      case FIXED64 -> out.fixed64(tag, json.unsigned64());
      case SFIXED64 -> out.fixed64(tag, json.signed64());
      case UINT64 -> out.varint(tag, json.unsigned64());
      case INT64 -> out.varint(tag, json.signed64());
      case SINT32 -> out.sint32(tag, (int) int32());
      case INT32 -> out.varint(tag, int32());
      case UINT32 -> out.varint(tag, json.integer(0, 0xFFFF_FFFFL));
      case FIXED32 -> out.fixed32(tag, (int) json.integer(0, 0xFFFF_FFFFL));
      case ENUM -> out.varint(tag, json.isText() ? enumNumber(field.getEnumType()) : int32());
      default -> throw new IllegalStateException("OTLP has no field of type " + field.getType());
    }
  }

  private long enumNumber(EnumDescriptor type) throws IOException {
    EnumValueDescriptor value = type.findValueByName(json.text());
    if (value == null) {
      throw json.unexpected("the number or the name of a value of " + type.getName());
    }
    return value.getNumber();
  }

  private long int32() throws IOException {
    return json.integer(Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private byte[] bytes(FieldDescriptor field, String text) throws IOException {
    // 8 and 16 are not multiples of three, so a base64 ID ends in padding, unlike a hexadecimal ID.
    boolean isId = ID_FIELDS.contains(field.getName());
    if (isId && !text.endsWith("=")) {
      return hex(text);
    }
    try {
      return text.indexOf('-') >= 0 || text.indexOf('_') >= 0
          ? Base64.getUrlDecoder().decode(text)
          : Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      if (isId) {
        return hex(text);
      }
      throw json.unexpected("base64");
    }
  }

  /** Decodes a hexadecimal ID. Malformed text becomes one byte, which is never a valid ID. */
  private static byte[] hex(String text) {
    boolean isHex = text.length() % 2 == 0;
    for (int i = 0; isHex && i < text.length(); i++) {
      isHex = HexFormat.isHexDigit(text.charAt(i));
    }
    return isHex ? HexFormat.of().parseHex(text) : new byte[1];
  }
}
