package io.heliograph.receiver.routing;

import static io.heliograph.receiver.routing.RequestLevels.METRIC;
import static io.heliograph.receiver.routing.RequestLevels.RESOURCE;
import static io.heliograph.receiver.routing.RequestLevels.SCOPE;

import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.retry.RequestDigests;
import io.heliograph.wire.OtlpId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.log.RecordUid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Cuts one frame of spans, log records or data points into one export request per shard. Items keep
 * their order. An invalid item is routed like a valid one, and the store skips it. Confined to one
 * thread.
 */
final class RequestCutter {

  /** Used in place of a shard number if a message's items may have different home shards. */
  private static final int MULTIPLE_SHARDS = -1;

  /** The property of an item that decides its shard. */
  enum Key {
    /** The trace ID of a span. */
    TRACE,
    /** The target and the time of a data point. */
    TARGET,
    /** The time of a log record with {@code log.record.uid}, or else that attribute. */
    RECORD
  }

  private final IngestFrame frame;
  private final Key key;
  private final Periods periods;
  private final Period received;
  private final long bytesMax;
  private final RequestLevels levels = new RequestLevels();
  private final WireCursor item = new WireCursor();
  private final Slice slice = new Slice();
  private final List<Part> parts = new ArrayList<>();
  private final @Nullable Part[] partsByShard;
  private @Nullable ResourceView resource;
  private final RecordUid uid = new RecordUid();
  private int homeOfOthers;
  private long targetKey;
  private long bytes;

  /** The request of one shard. */
  private static final class Part {
    private final int shard;
    private final WireWriter out;

    /** How many levels are open in {@link #out}. */
    private int opened;

    Part(int shard, int capacityBytes) {
      this.shard = shard;
      this.out = new WireWriter(capacityBytes);
    }
  }

  /**
   * @param frame well-formed OTLP whose items have the key
   * @param bytesMax the limit for all parts together, which repeat resources and scopes
   */
  RequestCutter(IngestFrame frame, Key key, ShardMap map, long bytesMax) {
    this.frame = frame;
    this.key = key;
    this.periods =
        switch (key) {
          case TRACE -> map.spans();
          case TARGET -> map.points();
          case RECORD -> map.logs();
        };
    this.received = periods.at(frame.receivedUnixNanos());
    this.bytesMax = bytesMax;
    this.partsByShard = new Part[map.shards().getLast().number() + 1];
  }

  /**
   * Cuts a frame of log records.
   *
   * @param home the shard of the records without {@code log.record.uid}
   */
  Optional<List<RoutedFrame>> cutRecords(int home) {
    homeOfOthers = home;
    // Most frames have no such record, and need no copy.
    return RecordUid.mayBeIn(frame.payload(), frame.payloadOffset(), frame.payloadLength())
        ? cut()
        : Optional.of(List.of(new RoutedFrame(home, frame, false)));
  }

  /**
   * The parts. If all items have the same home, the only part is the frame itself.
   *
   * @return empty if the parts exceed the limit
   */
  Optional<List<RoutedFrame>> cut() {
    if (received.shards().size() == 1 && periods.isSingle()) {
      return Optional.of(List.of(new RoutedFrame(received.home(0), frame, false)));
    }
    int start = frame.payloadOffset();
    WireCursor fields = new WireCursor().reset(frame.payload(), start, frame.payloadLength());
    for (; fields.nextField(); start = fields.end()) {
      if (fields.tag() == OtlpTag.Request.RESOURCE) {
        route(RESOURCE, fields, start);
      }
    }
    if (bytes > bytesMax) {
      return Optional.empty();
    }
    if (parts.size() <= 1) {
      int shard = parts.isEmpty() ? received.home(0) : parts.getFirst().shard;
      return Optional.of(List.of(new RoutedFrame(shard, frame, false)));
    }
    List<RoutedFrame> routed = new ArrayList<>(parts.size());
    for (Part part : parts) {
      IngestFrame cut =
          RequestDigests.stampPart(frame.withPayload(part.out.array(), 0, part.out.size()));
      routed.add(new RoutedFrame(part.shard, cut, true));
    }
    return Optional.of(routed);
  }

  /**
   * Copies the cursor's current field to its home, or cuts it further.
   *
   * @param depth the number of levels around the field
   * @param start the index of the field's tag
   */
  private void route(int depth, WireCursor field, int start) {
    if (bytes > bytesMax) {
      return;
    }
    int home =
        switch (key) {
          case TRACE -> homeOfSpans(depth, field);
          case TARGET -> homeOfPoints(depth, field);
          case RECORD -> depth <= SCOPE ? MULTIPLE_SHARDS : homeOfRecord(field);
        };
    if (home != MULTIPLE_SHARDS) {
      copy(depth, start, field.end(), part(home));
      return;
    }
    levels.enter(depth, field);
    int next = field.offset();
    WireCursor fields = new WireCursor().reset(field.array(), next, field.length());
    for (; fields.nextField(); next = fields.end()) {
      if (RequestLevels.leadsToItems(depth, fields.tag())) {
        route(depth + 1, fields, next);
      }
    }
    for (Part part : parts) {
      if (part.opened > depth) {
        part.out.end();
        part.opened--;
      }
    }
  }

  private int homeOfSpans(int depth, WireCursor field) {
    if (depth <= SCOPE) {
      return MULTIPLE_SHARDS;
    }
    slice.clear();
    long endUnixNanos = 0;
    item.reset(field.array(), field.offset(), field.length());
    // As everywhere in protobuf, the last occurrence of a field counts.
    while (item.nextField()) {
      if (item.tag() == OtlpTag.Span.TRACE_ID) {
        slice.wrap(item);
      } else if (item.tag() == OtlpTag.Span.END_TIME_UNIX_NANO) {
        endUnixNanos = item.fixed64();
      }
    }
    Period period = periods.ofItem(endUnixNanos, frame.receivedUnixNanos());
    return period.home(
        OtlpId.isTraceId(slice)
            ? ShardKeys.ofTrace(OtlpId.traceIdHigh(slice), OtlpId.traceIdLow(slice))
            : 0);
  }

  /**
   * A shard can skip a repeated record only if it got the first one, whatever their batches. The
   * key is the time, so that records with one time stay in one shard, which keeps their order.
   */
  private int homeOfRecord(WireCursor record) {
    if (!uid.isIn(record.array(), record.offset(), record.length())) {
      return homeOfOthers;
    }
    long unixNanos = timeOf(record, OtlpTag.LogRecord.TIME_UNIX_NANO);
    Period period = periods.ofItem(unixNanos, frame.receivedUnixNanos());
    return period.home(ShardKeys.ofLogRecord(unixNanos, uid.text()));
  }

  private int homeOfPoints(int depth, WireCursor field) {
    return switch (depth) {
      case RESOURCE -> homeOfTarget(field);
      case METRIC -> levels.hasDataOnce(field) ? MULTIPLE_SHARDS : received.home(targetKey);
      case RequestLevels.COUNT ->
          periods.at(timeOf(field, OtlpTag.NumberPoint.TIME_UNIX_NANO)).home(targetKey);
      default -> MULTIPLE_SHARDS;
    };
  }

  private int homeOfTarget(WireCursor resourceMetrics) {
    slice.clear();
    item.reset(resourceMetrics.array(), resourceMetrics.offset(), resourceMetrics.length());
    while (item.nextField()) {
      if (item.tag() == OtlpTag.ResourceItems.RESOURCE) {
        slice.merge(item);
      }
    }
    if (resource == null) {
      resource = new ResourceView();
    }
    targetKey = ShardKeys.ofTarget(frame.tenant(), resource.wrap(slice, new Slice()).attributes());
    int home = received.home(targetKey);
    for (Period period : periods.all()) {
      if (period.home(targetKey) != home) {
        return MULTIPLE_SHARDS;
      }
    }
    return home;
  }

  /** All types of points have their time in the same field. */
  private long timeOf(WireCursor message, int tag) {
    long unixNanos = 0;
    item.reset(message.array(), message.offset(), message.length());
    while (item.nextField()) {
      if (item.tag() == tag) {
        unixNanos = item.fixed64();
      }
    }
    return unixNanos;
  }

  private Part part(int shard) {
    Part part = partsByShard[shard];
    if (part == null) {
      int share = frame.payloadLength() / received.shards().size();
      part = new Part(shard, Math.min(frame.payloadLength(), share + share / 2) + 64);
      partsByShard[shard] = part;
      parts.add(part);
    }
    return part;
  }

  private void copy(int depth, int start, int end, Part part) {
    int before = part.out.size();
    while (part.opened < depth) {
      levels.open(part.opened++, part.out);
    }
    part.out.raw(frame.payload(), start, end - start);
    bytes += part.out.size() - before;
  }
}
