package io.heliograph.analysis.correlate;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.result.LogResultEntry;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.metricstore.ExemplarList;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.RequestVisitor;
import io.heliograph.wire.RequestWalker;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Collects a trace's time range and participants from its signals as they are streamed. Confined to
 * one call.
 */
final class TraceExtent {

  /** Serialized, as the stores return them. */
  private final Set<ByteString> resources = new LinkedHashSet<>();

  private final SearchBudget budget;
  private final RequestWalker walker = new RequestWalker();
  private final WireCursor spanFields = new WireCursor();
  private long startUnixNanos = Long.MAX_VALUE;
  private long endUnixNanos = Long.MIN_VALUE;
  private long spanCount;
  private long logCount;
  private long exemplarCount;

  TraceExtent(SearchBudget budget) {
    this.budget = budget;
  }

  /** Adds the spans of a serialized TracesData message. */
  void addSpans(byte[] source, int offset, int length) {
    walker.walk(source, offset, length, new Spans());
  }

  private final class Spans implements RequestVisitor {

    @Override
    public void resource(ResourceView resource) {
      Slice message = resource.message();
      keep(ByteString.copyFrom(message.array(), message.offset(), message.length()));
    }

    @Override
    public void item(byte[] array, int offset, int length) {
      spanCount++;
      spanFields.reset(array, offset, length);
      while (spanFields.nextField()) {
        if (spanFields.tag() == OtlpTag.Span.START_TIME_UNIX_NANO
            || spanFields.tag() == OtlpTag.Span.END_TIME_UNIX_NANO) {
          extend(spanFields.fixed64());
        }
      }
    }
  }

  void addLogs(LogBatch batch) {
    for (SharedMessage resource : batch.resources()) {
      keep(UnsafeByteOperations.unsafeWrap(resource.message().unsafeArray()));
    }
    for (LogResultEntry entry : batch.entries()) {
      logCount++;
      if (spanCount == 0) {
        extend(entry.orderUnixNanos());
      }
    }
  }

  void addExemplars(List<ExemplarList.Entry> exemplars) {
    exemplarCount += exemplars.size();
    // Series share the array of a large resource, so it is hashed once.
    Set<byte[]> seen = Sets.newIdentityHashSet();
    for (ExemplarList.Entry exemplar : exemplars) {
      byte[] resource = exemplar.series().resource().array();
      if (seen.add(resource)) {
        keep(UnsafeByteOperations.unsafeWrap(resource));
      }
      if (spanCount == 0) {
        extend(exemplar.timeUnixNanos());
      }
    }
  }

  /** Reserves twice the size, because a participant can copy most of its resource. */
  private void keep(ByteString resource) {
    if (resources.add(resource)) {
      budget.reserve(2L * resource.size());
    }
  }

  private void extend(long unixNanos) {
    if (unixNanos > 0) {
      startUnixNanos = Math.min(startUnixNanos, unixNanos);
      endUnixNanos = Math.max(endUnixNanos, unixNanos);
    }
  }

  boolean isUnknown() {
    return spanCount == 0 && logCount == 0 && exemplarCount == 0;
  }

  /** The participants, each identity once, in the order in which they were seen. */
  Set<Participant> participants() {
    return Participant.of(resources);
  }

  /** The time range from {@code aroundNanos} before the first to after the last time seen. */
  TimeRange window(long aroundNanos) {
    if (startUnixNanos > endUnixNanos) {
      return TimeRange.getDefaultInstance();
    }
    return TimeRanges.of(
        Math.max(0, startUnixNanos - aroundNanos),
        Math.min(endUnixNanos, Long.MAX_VALUE - aroundNanos - 1) + aroundNanos + 1);
  }

  long spanCount() {
    return spanCount;
  }

  long logCount() {
    return logCount;
  }

  long exemplarCount() {
    return exemplarCount;
  }
}
