package io.heliograph.receiver.zipkin;

import io.heliograph.wire.Slice;
import io.heliograph.wire.zipkin.ZipkinKind;

/**
 * A party that may have written a v1 span, and the annotations that identify it: its start, its end
 * and the other party's address.
 */
enum Version1Side {
  CLIENT(ZipkinKind.CLIENT, "cs", "cr", "sa"),
  SERVER(ZipkinKind.SERVER, "sr", "ss", "ca"),
  PRODUCER(ZipkinKind.PRODUCER, "ms", "", "ma"),
  CONSUMER(ZipkinKind.CONSUMER, "mr", "", "ma"),
  /** The writer of a span that shows none of the other sides. */
  LOCAL(ZipkinKind.NONE, "", "", "");

  private final ZipkinKind kind;
  private final String begin;
  private final String end;
  private final String otherAddress;

  /** {@code ""} means that the side has no such annotation. */
  Version1Side(ZipkinKind kind, String begin, String end, String otherAddress) {
    this.kind = kind;
    this.begin = begin;
    this.end = end;
    this.otherAddress = otherAddress;
  }

  ZipkinKind kind() {
    return kind;
  }

  boolean isBegin(Slice annotation) {
    return is(annotation, begin);
  }

  boolean isEnd(Slice annotation) {
    return is(annotation, end);
  }

  boolean isOtherAddress(Slice key) {
    return is(key, otherAddress);
  }

  /** Compares lengths first, because codes are short and most strings are not. */
  private static boolean is(Slice text, String code) {
    return !code.isEmpty() && text.length() == code.length() && text.utf8().equals(code);
  }
}
