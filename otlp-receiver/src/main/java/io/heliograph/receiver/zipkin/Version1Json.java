package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.http.JsonInput;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.wire.Slice;
import java.io.IOException;

/** Reads spans in Zipkin's v1 JSON. Confined to one thread. */
final class Version1Json {

  private final JsonInput json;
  private final SpanJson common;

  Version1Json(JsonInput json) {
    this.json = json;
    this.common = new SpanJson(json);
  }

  /** Reads an object into a cleared span. */
  void read(Version1Span span) throws IOException, DefectException {
    json.enterObject();
    while (json.nextField()) {
      switch (json.name()) {
        case "annotations" -> readEvents(span);
        case "binaryAnnotations" -> readBinaryAnnotations(span);
        default -> common.readCommon(span.common());
      }
    }
  }

  private void readEvents(Version1Span span) throws IOException, DefectException {
    json.enterArray();
    while (json.nextElement()) {
      long unixNanos = 0;
      Slice value = new Slice();
      Endpoint writer = new Endpoint();
      json.enterObject();
      while (json.nextField()) {
        switch (json.name()) {
          case "timestamp" -> unixNanos = common.readNanos();
          case "value" -> json.text(value);
          case "endpoint" -> common.readEndpoint(writer);
          default -> json.skip();
        }
      }
      span.add(new Version1Span.Event(new Annotation(unixNanos, value), writer));
    }
  }

  private void readBinaryAnnotations(Version1Span span) throws IOException, DefectException {
    json.enterArray();
    while (json.nextElement()) {
      Slice key = new Slice();
      Slice value = new Slice();
      Endpoint endpoint = new Endpoint();
      json.enterObject();
      while (json.nextField()) {
        switch (json.name()) {
          case "key" -> json.text(key);
          case "value" -> json.scalar(value);
          case "endpoint" -> common.readEndpoint(endpoint);
          default -> json.skip();
        }
      }
      span.add(new Version1Span.BinaryAnnotation(key, value, endpoint));
    }
  }
}
