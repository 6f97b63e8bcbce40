package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.http.JsonInput;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.Slice;
import io.heliograph.wire.zipkin.ZipkinKind;
import java.io.IOException;
import java.util.HexFormat;

/**
 * Reads spans in Zipkin's v2 JSON, and the fields that v1 shares with it. Confined to one thread.
 */
final class SpanJson {

  private static final int ID_DIGITS = 16;
  private static final int PORT_MAX = 65_535;

  private final JsonInput json;

  SpanJson(JsonInput json) {
    this.json = json;
  }

  /** Reads an object into a cleared span. */
  void read(ZipkinSpan span) throws IOException, DefectException {
    json.enterObject();
    while (json.nextField()) {
      switch (json.name()) {
        case "kind" -> span.kind = readKind();
        case "shared" -> span.isShared = json.bool();
        case "localEndpoint" -> readEndpoint(span.local);
        case "remoteEndpoint" -> readEndpoint(span.remote);
        case "annotations" -> readAnnotations(span);
        case "tags" -> readTags(span.tags);
        default -> readCommon(span);
      }
    }
  }

  /** Reads the current field if both versions have it, otherwise skips it. */
  void readCommon(ZipkinSpan span) throws IOException, DefectException {
    switch (json.name()) {
      case "traceId" -> readTraceId(span);
      case "id" -> span.id = readId(SpanDefect.SPAN_ID);
      case "parentId" -> span.parentId = readId(SpanDefect.PARENT_ID);
      case "name" -> json.text(span.name);
      case "timestamp" -> span.timestampUnixNanos = readNanos();
      case "duration" -> span.durationNanos = readNanos();
      case "debug" -> span.isDebug = json.bool();
      default -> json.skip();
    }
  }

  private void readTraceId(ZipkinSpan span) throws IOException, DefectException {
    String digits = json.text();
    int middle = Math.max(0, digits.length() - ID_DIGITS);
    span.traceIdHigh = hexadecimal(digits, 0, middle, SpanDefect.TRACE_ID);
    span.traceIdLow = hexadecimal(digits, middle, digits.length(), SpanDefect.TRACE_ID);
  }

  private long readId(SpanDefect defect) throws IOException, DefectException {
    String digits = json.text();
    return hexadecimal(digits, 0, digits.length(), defect);
  }

  private static long hexadecimal(String digits, int from, int to, SpanDefect defect)
      throws DefectException {
    try {
      return from == to ? 0 : HexFormat.fromHexDigitsToLong(digits, from, to);
    } catch (IllegalArgumentException e) {
      throw new DefectException(defect);
    }
  }

  /** Reads microseconds and converts them to nanoseconds. */
  long readNanos() throws IOException, DefectException {
    return ZipkinSpan.nanos(json.signed64());
  }

  private ZipkinKind readKind() throws IOException {
    return switch (json.text()) {
      case "CLIENT" -> ZipkinKind.CLIENT;
      case "SERVER" -> ZipkinKind.SERVER;
      case "PRODUCER" -> ZipkinKind.PRODUCER;
      case "CONSUMER" -> ZipkinKind.CONSUMER;
      default -> throw json.unexpected("CLIENT, SERVER, PRODUCER or CONSUMER");
    };
  }

  void readEndpoint(Endpoint endpoint) throws IOException {
    json.enterObject();
    while (json.nextField()) {
      switch (json.name()) {
        case "serviceName" -> json.text(endpoint.serviceName);
        case "ipv4" -> json.text(endpoint.ipv4);
        case "ipv6" -> json.text(endpoint.ipv6);
        case "port" -> endpoint.port = json.integer(0, PORT_MAX);
        default -> json.skip();
      }
    }
  }

  private void readAnnotations(ZipkinSpan span) throws IOException, DefectException {
    json.enterArray();
    while (json.nextElement()) {
      span.annotate(readAnnotation());
    }
  }

  private Annotation readAnnotation() throws IOException, DefectException {
    long unixNanos = 0;
    Slice value = new Slice();
    json.enterObject();
    while (json.nextField()) {
      switch (json.name()) {
        case "timestamp" -> unixNanos = readNanos();
        case "value" -> json.text(value);
        default -> json.skip();
      }
    }
    return new Annotation(unixNanos, value);
  }

  private void readTags(LabelSet tags) throws IOException, DefectException {
    json.enterObject();
    while (json.nextField()) {
      PushLabel tag = tags.add();
      json.name(tag.name());
      json.scalar(tag.value());
    }
  }
}
