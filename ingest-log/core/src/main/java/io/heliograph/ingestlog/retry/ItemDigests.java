package io.heliograph.ingestlog.retry;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.log.RecordUid;

/**
 * Derives a digest for each span of a request, and for each log record with {@code log.record.uid}.
 * Equal log records without it may be two events.
 *
 * <p>A digest covers the tenant, the resource, the scope and all bytes of the item. IDs alone would
 * not do: Zipkin's client and server spans share theirs, and a faulty sender repeats them. Servers
 * of different versions must agree on a digest, so it never changes. Confined to one thread.
 */
final class ItemDigests {

  /** Gets the digests in the order of their items. */
  interface Sink {
    /**
     * @param item the item's place in the request, among those with and without a digest
     * @param tag the item's sender and time; see {@link DigestFile}
     */
    void digest(int item, long hash, int tag);
  }

  /** A tag's time counts steps of 17 ms, and wraps around after 4.9 hours. */
  private static final int TIME_SHIFT = 24;

  private static final int TIME_MASK = (1 << DigestFile.TIME_BITS) - 1;

  private final WireCursor resources = new WireCursor();
  private final WireCursor scopes = new WireCursor();
  private final WireCursor items = new WireCursor();
  private final WireCursor fields = new WireCursor();
  private final RecordUid uid = new RecordUid();

  /** Whether a request can have items with a digest. */
  static boolean mayBeIn(IngestFrame request) {
    return request.isOtlp()
        && (request.kind() == FrameKind.TRACES
            || (request.kind() == FrameKind.LOGS
                && RecordUid.mayBeIn(
                    request.payload(), request.payloadOffset(), request.payloadLength())));
  }

  /**
   * Reads a request of spans or log records, and returns the number of its items.
   *
   * @throws io.heliograph.wire.MalformedOtlpException if the bytes are not protobuf
   */
  int read(IngestFrame request, Sink sink) {
    byte[] tenant = request.tenant().getBytes(US_ASCII);
    long ofTenant = ByteHash.hash(tenant, 0, tenant.length, 0);
    boolean isSpans = request.kind() == FrameKind.TRACES;
    int count = 0;
    resources.reset(request.payload(), request.payloadOffset(), request.payloadLength());
    while (next(resources, OtlpTag.Request.RESOURCE)) {
      long ofResource = origin(resources, ofTenant);
      enter(scopes, resources);
      while (next(scopes, OtlpTag.ResourceItems.SCOPE_ITEMS)) {
        long ofScope = origin(scopes, ofResource);
        enter(items, scopes);
        for (; next(items, OtlpTag.ScopeItems.ITEMS); count++) {
          if (isSpans) {
            span(count, ofResource, ofScope, sink);
          } else if (uid.isIn(items.array(), items.offset(), items.length())) {
            logRecord(count, ofResource, ofScope, sink);
          }
        }
      }
    }
    return count;
  }

  /**
   * Hashes a resource or a scope. A sum does not depend on the order of the attributes, which a
   * Collector's processors can add in another order at each attempt.
   */
  private long origin(WireCursor group, long seed) {
    long sum = seed;
    enter(fields, group);
    // A resource and a scope have the same tag.
    if (next(fields, OtlpTag.ResourceItems.RESOURCE)) {
      int at = fields.offset();
      for (enter(fields, fields); fields.nextField(); at = fields.end()) {
        sum += ByteHash.hash(fields.array(), at, fields.end() - at, seed);
      }
    }
    return sum;
  }

  private void span(int item, long ofResource, long ofScope, Sink sink) {
    enter(fields, items);
    // Skips the fields before the end time faster, if they are in their usual order.
    fields.nextShort(OtlpTag.Span.TRACE_ID);
    fields.nextShort(OtlpTag.Span.SPAN_ID);
    fields.nextShort(OtlpTag.Span.PARENT_SPAN_ID);
    fields.nextShort(OtlpTag.Span.NAME);
    fields.nextSmallVarint(OtlpTag.Span.KIND);
    fields.nextFixed64(OtlpTag.Span.START_TIME_UNIX_NANO);
    int endTime = OtlpTag.Span.END_TIME_UNIX_NANO;
    long unixNanos = fields.nextFixed64(endTime) || next(fields, endTime) ? fields.fixed64() : 0;
    long hash = ByteHash.wide(items.array(), items.offset(), items.length(), ofScope);
    sink.digest(item, hash, tag(ofResource, unixNanos));
  }

  /** The observed time is not hashed, because a Collector that reads a record again sets it. */
  private void logRecord(int item, long ofResource, long ofScope, Sink sink) {
    long hash = ofScope;
    long unixNanos = 0;
    int from = items.offset();
    enter(fields, items);
    for (int start = from; fields.nextField(); start = fields.end()) {
      if (fields.tag() == OtlpTag.LogRecord.TIME_UNIX_NANO) {
        unixNanos = fields.fixed64();
      } else if (fields.tag() == OtlpTag.LogRecord.OBSERVED_TIME_UNIX_NANO) {
        hash = ByteHash.hash(items.array(), from, start - from, hash);
        from = fields.end();
      }
    }
    hash = ByteHash.hash(items.array(), from, items.end() - from, hash);
    sink.digest(item, hash, tag(ofResource, unixNanos));
  }

  private static int tag(long ofResource, long unixNanos) {
    return (int) ofResource << DigestFile.TIME_BITS | ((int) (unixNanos >> TIME_SHIFT) & TIME_MASK);
  }

  private static void enter(WireCursor cursor, WireCursor message) {
    cursor.reset(message.array(), message.offset(), message.length());
  }

  private static boolean next(WireCursor cursor, int tag) {
    while (cursor.nextField()) {
      if (cursor.tag() == tag) {
        return true;
      }
    }
    return false;
  }
}
