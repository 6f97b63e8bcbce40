package io.heliograph.receiver.zipkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.wire.Slice;
import io.heliograph.wire.validation.ItemValidator;
import io.heliograph.wire.validation.Validation;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The translation of a list of Zipkin spans. */
record TranslatedSpans(ExportTraceServiceRequest request, DroppedItems omitted) {

  static final int MAX_BYTES = 4 << 20;

  /** The receive time of all lists: 2023-11-14. */
  static final long RECEIVED = 1_700_000_000_123_456_789L;

  /** Translates JSON of version 2, in which apostrophes stand for quotes. */
  static TranslatedSpans json(String list) throws IOException {
    return of(ZipkinFormat.JSON_2, list.replace('\'', '"').getBytes(UTF_8));
  }

  static TranslatedSpans json1(String list) throws IOException {
    return of(ZipkinFormat.JSON_1, list.replace('\'', '"').getBytes(UTF_8));
  }

  static TranslatedSpans of(ZipkinFormat format, byte[] body) throws IOException {
    try (RequestBuffer target = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), MAX_BYTES)) {
      DroppedItems omitted =
          format.translate(new Slice().wrap(body, 0, body.length), target, RECEIVED);
      requireValid(target);
      return new TranslatedSpans(parse(target), omitted);
    }
  }

  /** The stores must not drop any item that the receiver counted as accepted. */
  private static void requireValid(RequestBuffer request) {
    Validation validation = new ItemValidator().traces(request.bytes(), 0, request.length());
    if (validation.rejected() > 0 || validation.lostIds() > 0) {
      throw new AssertionError(validation.errorMessage());
    }
  }

  private static ExportTraceServiceRequest parse(RequestBuffer request)
      throws InvalidProtocolBufferException {
    return ExportTraceServiceRequest.parser().parseFrom(request.bytes(), 0, request.length());
  }

  /** The spans of all resources. */
  List<Span> spans() {
    return request.getResourceSpansList().stream()
        .flatMap(resource -> resource.getScopeSpansList().stream())
        .flatMap(scope -> scope.getSpansList().stream())
        .toList();
  }

  Span onlySpan() {
    if (spans().size() != 1) {
      throw new AssertionError("spans: " + spans() + " (expected: 1)");
    }
    return spans().getFirst();
  }

  /** The attributes of the only span, in order: strings, numbers and booleans. */
  Map<String, Object> attributes() {
    return attributes(onlySpan().getAttributesList());
  }

  static Map<String, Object> attributes(List<KeyValue> attributes) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (KeyValue attribute : attributes) {
      if (values.put(attribute.getKey(), value(attribute.getValue())) != null) {
        throw new AssertionError("twice: " + attribute.getKey());
      }
    }
    return values;
  }

  private static Object value(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE -> value.getStringValue();
      case INT_VALUE -> value.getIntValue();
      case BOOL_VALUE -> value.getBoolValue();
      default -> throw new AssertionError(value);
    };
  }
}
