package io.heliograph.receiver.zipkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Slice;
import io.heliograph.wire.validation.ItemValidator;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * A v1 span. It has no kind or endpoints of its own: each annotation names its writer, and the
 * client and the server of a call write to the same span. {@link #sides} returns the writers, and
 * {@link #toVersion2} produces a v2 span for each.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
final class Version1Span {

  private static final byte[] LOCAL_COMPONENT = "lc".getBytes(UTF_8);
  private static final byte[] TRUE = "true".getBytes(UTF_8);
  private static final Endpoint UNKNOWN = new Endpoint();

  private final ZipkinSpan common = new ZipkinSpan();
  private final List<Event> events = new ArrayList<>();
  private final List<BinaryAnnotation> binaryAnnotations = new ArrayList<>();
  private final Map<Version1Side, Event> begins = new EnumMap<>(Version1Side.class);
  private final Map<Version1Side, Event> ends = new EnumMap<>(Version1Side.class);

  /**
   * An annotation.
   *
   * @param writer empty if it is not known
   */
  record Event(Annotation annotation, Endpoint writer) {}

  /**
   * A binary annotation: a tag, or an address.
   *
   * @param endpoint the writer of the tag, or the address itself
   */
  record BinaryAnnotation(Slice key, Slice value, Endpoint endpoint) {

    boolean isAddress() {
      return value.contentEquals(TRUE)
          && Arrays.stream(Version1Side.values()).anyMatch(side -> side.isOtherAddress(key));
    }

    /** Whether the annotation only identifies the span's writer. */
    boolean isEmpty() {
      return value.isEmpty() && key.contentEquals(LOCAL_COMPONENT);
    }
  }

  void clear() {
    common.clear();
    events.clear();
    binaryAnnotations.clear();
    begins.clear();
    ends.clear();
  }

  /** The fields that both versions have. */
  ZipkinSpan common() {
    return common;
  }

  /**
   * Adds an annotation. One that marks a side's start or end is used only for that, not as an
   * event.
   */
  void add(Event event) throws DefectException {
    for (Version1Side side : Version1Side.values()) {
      if (side.isBegin(event.annotation.value())) {
        begins.putIfAbsent(side, event);
        return;
      }
      if (side.isEnd(event.annotation.value())) {
        ends.putIfAbsent(side, event);
        return;
      }
    }
    checkAnnotationLimit(events);
    events.add(event);
  }

  void add(BinaryAnnotation binary) throws DefectException {
    checkAnnotationLimit(binaryAnnotations);
    binaryAnnotations.add(binary);
  }

  private static void checkAnnotationLimit(List<?> annotations) throws DefectException {
    if (annotations.size() == ItemValidator.ELEMENTS_MAX) {
      throw new DefectException(SpanDefect.TOO_MANY_ANNOTATIONS);
    }
  }

  /** The sides that wrote the span; at least one. */
  List<Version1Side> sides() {
    List<Version1Side> sides =
        Arrays.stream(Version1Side.values())
            .filter(side -> begins.containsKey(side) || ends.containsKey(side))
            .toList();
    return sides.isEmpty() ? List.of(Version1Side.LOCAL) : sides;
  }

  /** Fills {@code span} with the data that one of the {@link #sides} wrote. */
  void toVersion2(Version1Side side, ZipkinSpan span) throws DefectException {
    List<Version1Side> sides = sides();
    span.clear();
    span.traceIdHigh = common.traceIdHigh;
    span.traceIdLow = common.traceIdLow;
    span.id = common.id;
    span.parentId = common.parentId;
    span.name.wrap(common.name);
    span.isDebug = common.isDebug;
    span.kind = side.kind();
    span.local.copy(writer(side));
    binaryAnnotations.stream()
        .filter(binary -> binary.isAddress() && side.isOtherAddress(binary.key))
        .findFirst()
        .ifPresent(binary -> span.remote.copy(binary.endpoint));
    copyTimes(side, side == sides.getFirst(), span);
    copyAnnotations(side, sides, span);
  }

  private Endpoint writer(Version1Side side) {
    Event event = begins.getOrDefault(side, ends.get(side));
    if (event != null) {
      return event.writer;
    }
    return events.stream()
        .map(Event::writer)
        .findFirst()
        .or(() ->
            binaryAnnotations.stream()
                .filter(binary -> !binary.isAddress())
                .map(BinaryAnnotation::endpoint)
                .findFirst())
        .orElse(UNKNOWN);
  }

  /**
   * The span's own times belong to the side that started it. A server that did not start it shares
   * it.
   */
  private void copyTimes(Version1Side side, boolean isFirst, ZipkinSpan span) {
    long begin = unixNanos(begins, side);
    long length = begin == 0 ? 0 : Math.max(0, unixNanos(ends, side) - begin);
    boolean hasOwnTime = isFirst && common.timestampUnixNanos != 0;
    boolean hasOwnDuration = isFirst && common.durationNanos != 0;
    span.timestampUnixNanos = hasOwnTime ? common.timestampUnixNanos : begin;
    span.durationNanos = hasOwnDuration ? common.durationNanos : length;
    span.isShared = side == Version1Side.SERVER && !hasOwnTime;
  }

  private static long unixNanos(Map<Version1Side, Event> events, Version1Side side) {
    Event event = events.get(side);
    return event == null ? 0 : event.annotation.unixNanos();
  }

  private void copyAnnotations(Version1Side side, List<Version1Side> sides, ZipkinSpan span)
      throws DefectException {
    for (Event event : events) {
      if (side == sideOf(event.writer, sides)) {
        span.annotate(event.annotation);
      }
    }
    for (BinaryAnnotation binary : binaryAnnotations) {
      if (!binary.isAddress() && !binary.isEmpty() && side == sideOf(binary.endpoint, sides)) {
        PushLabel tag = span.tags.add();
        tag.name().wrap(binary.key);
        tag.value().wrap(binary.value);
      }
    }
  }

  /** The side that has the service name of an endpoint, else the first. */
  private Version1Side sideOf(Endpoint endpoint, List<Version1Side> sides) {
    if (sides.size() == 1) {
      return sides.getFirst();
    }
    return sides.stream()
        .filter(side -> writer(side).serviceName.contentEquals(endpoint.serviceName))
        .findFirst()
        .orElse(sides.getFirst());
  }
}
