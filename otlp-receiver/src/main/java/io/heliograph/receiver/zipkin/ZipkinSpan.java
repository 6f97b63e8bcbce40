package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.ItemSize;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.wire.Slice;
import io.heliograph.wire.validation.ItemValidator;
import io.heliograph.wire.zipkin.ZipkinKind;
import java.util.ArrayList;
import java.util.List;

/**
 * A Zipkin span, independent of its encoding. Missing fields are 0, false or empty.
 *
 * <p>Mutable and reused: call {@link #clear}, set the fields, then call {@link #complete}. Confined
 * to one thread.
 */
final class ZipkinSpan {

  private static final long NANOS_PER_MICRO = 1_000;

  long traceIdHigh;
  long traceIdLow;
  long id;
  long parentId;
  ZipkinKind kind = ZipkinKind.NONE;
  final Slice name = new Slice();

  long timestampUnixNanos;
  long durationNanos;
  boolean isDebug;
  boolean isShared;
  final Endpoint local = new Endpoint();
  final Endpoint remote = new Endpoint();
  final List<Annotation> annotations = new ArrayList<>();
  final LabelSet tags = new LabelSet();

  /** The span's start time, which may be inferred. */
  private long startUnixNanos;

  void clear() {
    traceIdHigh = 0;
    traceIdLow = 0;
    id = 0;
    parentId = 0;
    kind = ZipkinKind.NONE;
    name.clear();
    timestampUnixNanos = 0;
    durationNanos = 0;
    isDebug = false;
    isShared = false;
    local.clear();
    remote.clear();
    annotations.clear();
    tags.clear();
  }

  /** Zipkin's microseconds as nanoseconds. */
  static long nanos(long micros) throws DefectException {
    if (micros < 0 || micros > Long.MAX_VALUE / NANOS_PER_MICRO) {
      throw new DefectException(SpanDefect.TIME_OUT_OF_RANGE);
    }
    return micros * NANOS_PER_MICRO;
  }

  void annotate(Annotation annotation) throws DefectException {
    if (annotations.size() == ItemValidator.ELEMENTS_MAX) {
      throw new DefectException(SpanDefect.TOO_MANY_ANNOTATIONS);
    }
    annotations.add(annotation);
  }

  /**
   * Validates the required fields and sorts the tags.
   *
   * @param starts infers the start of a span without a timestamp
   */
  void complete(SpanStarts starts) throws DefectException {
    if ((traceIdHigh | traceIdLow) == 0) {
      throw new DefectException(SpanDefect.TRACE_ID);
    }
    if (id == 0) {
      throw new DefectException(SpanDefect.SPAN_ID);
    }
    long known = knownStartUnixNanos();
    startUnixNanos = known != 0 ? known : starts.unixNanos(this);
    if (startUnixNanos > Long.MAX_VALUE - durationNanos) {
      throw new DefectException(SpanDefect.TIME_OUT_OF_RANGE);
    }
    tags.keepLast();
    ItemSize.check(textBytes());
  }

  private long textBytes() {
    long bytes = name.length() + local.textBytes() + remote.textBytes() + tags.sizeBytes();
    for (Annotation annotation : annotations) {
      bytes += annotation.value().length();
    }
    return bytes;
  }

  /** The timestamp, else the first annotation's; 0 if there is none. */
  long knownStartUnixNanos() {
    return timestampUnixNanos != 0 ? timestampUnixNanos : earliestAnnotation();
  }

  private long earliestAnnotation() {
    return annotations.stream()
        .mapToLong(Annotation::unixNanos)
        .filter(unixNanos -> unixNanos != 0)
        .min()
        .orElse(0);
  }

  long startUnixNanos() {
    return startUnixNanos;
  }

  long endUnixNanos() {
    return startUnixNanos + durationNanos;
  }
}
