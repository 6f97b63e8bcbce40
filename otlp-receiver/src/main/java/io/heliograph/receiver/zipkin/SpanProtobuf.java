package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.OtlpId;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.zipkin.ZipkinKind;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads spans in Zipkin's protobuf. Confined to one thread. */
final class SpanProtobuf {

  private static final byte[] NOTHING = new byte[0];

  private final WireCursor cursor = new WireCursor();
  private final WireCursor part = new WireCursor();

  /** Reads a message into a cleared span. */
  void read(Slice message, ZipkinSpan span) throws DefectException {
    cursor.reset(message);
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case SpanTag.Span.TRACE_ID -> readTraceId(span);
        case SpanTag.Span.PARENT_ID ->
            span.parentId = cursor.length() == 0 ? 0 : readId(SpanDefect.PARENT_ID);
        case SpanTag.Span.ID -> span.id = readId(SpanDefect.SPAN_ID);
        case SpanTag.Span.KIND -> span.kind = ZipkinKind.ofNumber(cursor.varint());
        case SpanTag.Span.NAME -> span.name.wrap(cursor);
        case SpanTag.Span.TIMESTAMP -> span.timestampUnixNanos = ZipkinSpan.nanos(cursor.fixed64());
        case SpanTag.Span.DURATION -> span.durationNanos = ZipkinSpan.nanos(cursor.varint());
        case SpanTag.Span.LOCAL_ENDPOINT -> readEndpoint(span.local);
        case SpanTag.Span.REMOTE_ENDPOINT -> readEndpoint(span.remote);
        case SpanTag.Span.ANNOTATIONS -> span.annotate(readAnnotation());
        case SpanTag.Span.TAGS -> readTag(span.tags.add());
        case SpanTag.Span.DEBUG -> span.isDebug = cursor.bool();
        case SpanTag.Span.SHARED -> span.isShared = cursor.bool();
        default -> {}
      }
    }
  }

  private void readTraceId(ZipkinSpan span) throws DefectException {
    ByteBuffer bytes = ByteBuffer.wrap(cursor.array(), cursor.offset(), cursor.length());
    if (bytes.remaining() != OtlpId.TRACE_ID_BYTES && bytes.remaining() != Long.BYTES) {
      throw new DefectException(SpanDefect.TRACE_ID);
    }
    span.traceIdHigh = bytes.remaining() == OtlpId.TRACE_ID_BYTES ? bytes.getLong() : 0;
    span.traceIdLow = bytes.getLong();
  }

  private long readId(SpanDefect defect) throws DefectException {
    if (cursor.length() != OtlpId.SPAN_ID_BYTES) {
      throw new DefectException(defect);
    }
    return ByteBuffer.wrap(cursor.array(), cursor.offset(), cursor.length()).getLong();
  }

  private void readEndpoint(Endpoint endpoint) throws DefectException {
    part.reset(cursor.array(), cursor.offset(), cursor.length());
    while (part.nextField()) {
      switch (part.tag()) {
        case SpanTag.Endpoint.SERVICE_NAME -> endpoint.serviceName.wrap(part);
        case SpanTag.Endpoint.IPV4 -> readAddress(endpoint.ipv4);
        case SpanTag.Endpoint.IPV6 -> readAddress(endpoint.ipv6);
        case SpanTag.Endpoint.PORT -> endpoint.port = part.uint32();
        default -> {}
      }
    }
  }

  private void readAddress(Slice into) throws DefectException {
    if (part.length() == 0) {
      return;
    }
    try {
      byte[] bytes = Arrays.copyOfRange(part.array(), part.offset(), part.end());
      into.wrapUtf8(NetUtil.toAddressString(InetAddress.getByAddress(bytes)));
    } catch (UnknownHostException e) {
      throw new DefectException(SpanDefect.NO_ADDRESS);
    }
  }

  private Annotation readAnnotation() throws DefectException {
    long micros = 0;
    Slice value = new Slice();
    part.reset(cursor.array(), cursor.offset(), cursor.length());
    while (part.nextField()) {
      switch (part.tag()) {
        case SpanTag.Annotation.TIMESTAMP -> micros = part.fixed64();
        case SpanTag.Annotation.VALUE -> value.wrap(part);
        default -> {}
      }
    }
    return new Annotation(ZipkinSpan.nanos(micros), value);
  }

  private void readTag(PushLabel tag) {
    tag.name().wrap(NOTHING, 0, 0);
    tag.value().wrap(NOTHING, 0, 0);
    part.reset(cursor.array(), cursor.offset(), cursor.length());
    while (part.nextField()) {
      switch (part.tag()) {
        case SpanTag.Entry.KEY -> tag.name().wrap(part);
        case SpanTag.Entry.VALUE -> tag.value().wrap(part);
        default -> {}
      }
    }
  }
}
