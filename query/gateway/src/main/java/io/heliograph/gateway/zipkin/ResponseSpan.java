package io.heliograph.gateway.zipkin;

import static io.heliograph.wire.zipkin.ZipkinStatus.CODE_TAG;
import static io.heliograph.wire.zipkin.ZipkinStatus.ERROR_TAG;

import io.heliograph.api.message.KeyValues;
import io.heliograph.gateway.bridge.AttributeText;
import io.heliograph.wire.zipkin.ZipkinKeys;
import io.heliograph.wire.zipkin.ZipkinKind;
import io.heliograph.wire.zipkin.ZipkinStatus;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Converts an OTLP span to a Zipkin span, following docs/format/zipkin-mapping.md. Missing fields
 * are empty or 0. Immutable.
 */
final class ResponseSpan {

  private static final AnyValue FALSE = AnyValue.newBuilder().setBoolValue(false).build();
  private static final long NANOS_PER_MICRO = 1_000;
  private static final int SHORT_ID_DIGITS = 16;
  private static final String SHORT_ID = "0".repeat(SHORT_ID_DIGITS);

  private static final int IP_LENGTH_MAX = 45;
  private static final Pattern IP =
      Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F]*:[0-9a-fA-F:]*(\\d+(\\.\\d+){3})?");

  private final Span span;
  private final ResponseEndpoint local;
  private final ResponseEndpoint remote;
  private final boolean hasTimestamp;
  private final boolean isDebug;
  private final boolean isShared;
  private final Inherited inherited;

  /** The span's own tags, which replace inherited ones. */
  private final Map<String, String> tags = new HashMap<>();

  /** The values that all spans of a scope share. They are converted once. */
  private record Inherited(
      String service, SortedMap<String, String> resourceTags, Map<String, String> scopeTags) {}

  private ResponseSpan(Inherited inherited, Span span) {
    this.inherited = inherited;
    this.span = span;
    SpanAttributes attributes = new SpanAttributes(span.getAttributesList());
    hasTimestamp = !attributes.takeFlag(ZipkinKeys.NO_TIMESTAMP);
    isDebug = attributes.takeFlag(ZipkinKeys.DEBUG);
    isShared = attributes.takeFlag(ZipkinKeys.SHARED);
    local = endpoint(attributes, inherited.service, ZipkinKeys.LOCAL);
    remote = endpoint(attributes, RemoteName.take(attributes, kind()), ZipkinKeys.REMOTE);
    tagStatus(attributes);
    attributes.left().forEach((key, value) -> tags.put(key, AttributeText.of(value)));
    tag("otel.dropped_attributes_count", span.getDroppedAttributesCount());
    tag("otel.dropped_events_count", span.getDroppedEventsCount());
    tag("otel.dropped_links_count", span.getDroppedLinksCount());
  }

  /** Receives spans. */
  @FunctionalInterface
  interface Visitor {
    void span(ResponseSpan span);
  }

  /** Visits the spans of a resource. */
  static void forEach(ResourceSpans spans, Visitor visitor) {
    String service = service(spans.getResource());
    SortedMap<String, String> resourceTags = new TreeMap<>();
    putAll(spans.getResource().getAttributesList(), resourceTags);
    resourceTags.remove(ZipkinKeys.SERVICE);
    for (ScopeSpans scopeSpans : spans.getScopeSpansList()) {
      Inherited inherited = new Inherited(service, resourceTags, scopeTags(scopeSpans.getScope()));
      scopeSpans.getSpansList().forEach(span -> visitor.span(new ResponseSpan(inherited, span)));
    }
  }

  private static Map<String, String> scopeTags(InstrumentationScope scope) {
    Map<String, String> tags = new HashMap<>();
    tags.put(ZipkinKeys.SCOPE_NAME, scope.getName());
    tags.put(ZipkinKeys.SCOPE_VERSION, scope.getVersion());
    tags.values().removeIf(String::isEmpty);
    putAll(scope.getAttributesList(), tags);
    return tags;
  }

  private static void putAll(List<KeyValue> attributes, Map<String, String> tags) {
    attributes.forEach(one -> tags.put(one.getKey(), AttributeText.of(one.getValue())));
  }

  private static String service(Resource resource) {
    return KeyValues.find(resource.getAttributesList(), ZipkinKeys.SERVICE);
  }

  private static ResponseEndpoint endpoint(
      SpanAttributes attributes, String service, ZipkinKeys.Side side) {
    String address = attributes.takeText(side.address(), ResponseSpan::isIp);
    String second = attributes.takeText(side.ipv6(), ip -> false);
    boolean isIpv6 = address.contains(":");
    return new ResponseEndpoint(
        service,
        isIpv6 ? "" : address,
        isIpv6 ? address : second,
        attributes.takePort(side.port()));
  }

  private static boolean isIp(String text) {
    return text.length() <= IP_LENGTH_MAX && IP.matcher(text).matches();
  }

  private void tag(String key, int droppedCount) {
    if (droppedCount != 0) {
      tags.put(key, Integer.toUnsignedString(droppedCount));
    }
  }

  /** Drops an {@code error} attribute that is false, because Zipkin would show it as a failure. */
  private void tagStatus(SpanAttributes attributes) {
    attributes.left().remove(ERROR_TAG, FALSE);
    if (attributes.hasText(CODE_TAG) || attributes.hasText(ERROR_TAG)) {
      return;
    }
    Map<String, String> statusTags =
        ZipkinStatus.tags(span.getStatus().getCodeValue(), span.getStatus().getMessage());
    if (statusTags.containsKey(ERROR_TAG)) {
      attributes.left().remove(ERROR_TAG);
    }
    tags.putAll(statusTags);
  }

  /** 16 digits if no more are needed, else 32. */
  String traceId() {
    String digits = hex(span.getTraceId().toByteArray());
    return digits.startsWith(SHORT_ID) ? digits.substring(SHORT_ID_DIGITS) : digits;
  }

  String id() {
    return hex(span.getSpanId().toByteArray());
  }

  String parentId() {
    String digits = hex(span.getParentSpanId().toByteArray());
    return digits.equals(SHORT_ID) ? "" : digits;
  }

  private static String hex(byte[] id) {
    return HexFormat.of().formatHex(id);
  }

  ZipkinKind kind() {
    return ZipkinKind.ofOtlp(span.getKindValue());
  }

  String name() {
    return span.getName().toLowerCase(Locale.ROOT);
  }

  /** Microseconds since 1970. */
  long timestamp() {
    return hasTimestamp ? span.getStartTimeUnixNano() / NANOS_PER_MICRO : 0;
  }

  /** Microseconds, at least one if the span took any time. */
  long duration() {
    long nanos = span.getEndTimeUnixNano() - span.getStartTimeUnixNano();
    return nanos <= 0 ? 0 : Math.max(1, nanos / NANOS_PER_MICRO);
  }

  ResponseEndpoint local() {
    return local;
  }

  ResponseEndpoint remote() {
    return remote;
  }

  /**
   * An event.
   *
   * @param timestamp microseconds since 1970
   */
  record Annotation(long timestamp, String value) {

    private static final Comparator<Annotation> ORDER =
        Comparator.comparingLong(Annotation::timestamp).thenComparing(Annotation::value);
  }

  /** The annotations in time order. */
  List<Annotation> annotations() {
    return span.getEventsList().stream()
        .map(event -> new Annotation(event.getTimeUnixNano() / NANOS_PER_MICRO, text(event)))
        .sorted(Annotation.ORDER)
        .toList();
  }

  /** Returns a new map, with the tags of the resource and the scope. */
  SortedMap<String, String> tags() {
    SortedMap<String, String> all = new TreeMap<>(inherited.resourceTags);
    all.putAll(inherited.scopeTags);
    all.putAll(tags);
    return all;
  }

  boolean isFailed() {
    return tags.containsKey(ERROR_TAG)
        || inherited.scopeTags.containsKey(ERROR_TAG)
        || inherited.resourceTags.containsKey(ERROR_TAG);
  }

  boolean isDebug() {
    return isDebug;
  }

  /** Whether the span shares the ID of the client span that caused it. */
  boolean isShared() {
    return isShared;
  }

  /** Formats an event as one string: its name, followed by its attributes if it has any. */
  private static String text(Span.Event event) {
    return event.getAttributesCount() == 0
        ? event.getName()
        : '"'
            + String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(event.getName()))
            + "\":"
            + AttributeText.of(event.getAttributesList());
  }
}
