package io.heliograph.analysis.errors;

import io.heliograph.analysis.errors.scan.GroupSource;
import io.heliograph.analysis.errors.scan.Recording;
import io.heliograph.api.v1.ErrorOccurrence;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.Comparator;

/**
 * One exception with all its recordings. Immutable.
 *
 * @param level the level of the sample that it is from
 */
record Occurrence(GroupSource source, Recording recording, int level) {

  /** A total order, so that results do not depend on the order of arrival. */
  static final Comparator<Occurrence> BY_TIME =
      Comparator.comparingLong(Occurrence::unixNanos)
          .thenComparingLong(one -> one.recording.key().traceIdLow())
          .thenComparingLong(one -> one.recording.key().traceIdHigh())
          .thenComparingLong(one -> one.recording.key().content())
          .thenComparing(one -> one.source.groupId())
          .thenComparing(one -> one.source.version())
          .thenComparing(one -> one.source.environment());

  long unixNanos() {
    return recording.unixNanos();
  }

  /** The number of exceptions that this one represents. */
  long weight() {
    return (long) recording.count() << level;
  }

  /** Like {@link #weight}, with the exceptions of the spans that a sampler dropped. */
  double extrapolated() {
    return weight() * Math.max(1, recording.samplingWeight());
  }

  Occurrence with(Recording changed) {
    return new Occurrence(source, changed, level);
  }

  ErrorOccurrence toMessage() {
    Recording.Key key = recording.key();
    return ErrorOccurrence.newBuilder()
        .setTimeUnixNano(unixNanos())
        .setService(source.service())
        .setVersion(source.version())
        .setTraceId(
            key.hasTrace() ? new TraceId(key.traceIdHigh(), key.traceIdLow()).toString() : "")
        .setSpanId(recording.spanId() == 0 ? "" : new SpanId(recording.spanId()).toString())
        .setInSpan(recording.isInSpan())
        .setInLog(recording.isInLog())
        .build();
  }
}
