package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.http.JsonInput;
import io.heliograph.receiver.http.LongTextException;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.ItemSize;
import io.heliograph.receiver.translation.MalformedMessageException;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import java.io.IOException;

/**
 * Reads a list of Zipkin's spans, in any of its formats. An invalid element is dropped, and the
 * rest is read.
 *
 * <p>Used once. Confined to one thread.
 */
final class SpanList {

  private final SpanVisitor visitor;
  private final ZipkinSpan span = new ZipkinSpan();
  private long index;

  private SpanList(SpanVisitor visitor) {
    this.visitor = visitor;
  }

  /** Reads a list element into the cleared span and passes it to the visitor. */
  private interface ElementReader {
    void read() throws IOException, DefectException;
  }

  /**
   * Passes the spans in {@code body} to {@code visitor}.
   *
   * @throws IOException if the body is not a list of spans
   */
  static void read(ZipkinFormat format, Slice body, SpanVisitor visitor) throws IOException {
    SpanList list = new SpanList(visitor);
    switch (format) {
      case JSON_2 -> JsonInput.read(body, list::json);
      case PROTOBUF_2 -> list.protobuf(body);
      case JSON_1 -> JsonInput.read(body, list::json1);
    }
  }

  private void protobuf(Slice body) throws IOException {
    try {
      messages(body);
    } catch (MalformedOtlpException e) {
      throw new MalformedMessageException("zipkin.proto3.ListOfSpans", body.length(), e);
    }
  }

  private void messages(Slice body) throws IOException {
    SpanProtobuf reader = new SpanProtobuf();
    WireCursor list = new WireCursor().reset(body);
    Slice message = new Slice();
    ElementReader element =
        () -> {
          reader.read(message, span);
          visitor.visit(span);
        };
    while (list.nextField()) {
      if (list.tag() == SpanTag.ListOfSpans.SPANS) {
        message.wrap(list);
        read(element);
      }
    }
  }

  private void json(JsonInput json) throws IOException {
    SpanJson reader = new SpanJson(json);
    elements(
        json,
        () -> {
          reader.read(span);
          visitor.visit(span);
        });
  }

  private void json1(JsonInput json) throws IOException {
    Version1Json reader = new Version1Json(json);
    Version1Span v1Span = new Version1Span();
    elements(
        json,
        () -> {
          v1Span.clear();
          reader.read(v1Span);
          for (Version1Side side : v1Span.sides()) {
            v1Span.toVersion2(side, span);
            visitor.visit(span);
          }
        });
  }

  private void elements(JsonInput json, ElementReader element) throws IOException {
    json.enterArray();
    int depth = json.depth();
    while (json.nextElement()) {
      read(element);
      json.leave(depth);
    }
  }

  private void read(ElementReader element) throws IOException {
    try {
      span.clear();
      element.read();
    } catch (DefectException e) {
      visitor.drop(index, e.defect());
    } catch (LongTextException e) {
      visitor.drop(index, ItemSize.TOO_LARGE);
    }
    index++;
    visitor.endElement();
  }
}
