package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.translation.Defect;

/** Why a span is dropped. */
enum SpanDefect implements Defect {
  TRACE_ID("traceId is not 1 to 32 hexadecimal digits (8 or 16 bytes), or is zero"),
  SPAN_ID("id is not 1 to 16 hexadecimal digits (8 bytes), or is zero"),
  PARENT_ID("parentId is not up to 16 hexadecimal digits (8 bytes)"),
  TIME_OUT_OF_RANGE("a time is not between 1970 and 2262"),
  TOO_MANY_ANNOTATIONS("it has more than 65536 annotations"),
  NO_ADDRESS("an address has neither 4 nor 16 bytes");

  private final String description;

  SpanDefect(String description) {
    this.description = description;
  }

  @Override
  public String description() {
    return description;
  }
}
