package io.heliograph.logindex.body;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.EscapedText;
import io.heliograph.base.text.FixFields;

/** Finds the values of a tag in the FIX messages of a string. Confined to one thread. */
final class FixValues {
  private final FixFields fields = FixFields.ofMessages();
  private final BodyPath path;
  private final ValueSink sink;

  FixValues(BodyPath path, ValueSink sink) {
    this.path = path;
    this.sink = sink;
  }

  /** Returns whether the path from this position on is a tag, and the string has a message. */
  boolean read(byte[] text, int from, int to, int position) {
    int tag = path.tagAt(position);
    if (tag == BodyPath.ELSEWHERE) {
      return false;
    }
    boolean hasMessage = false;
    fields.reset(text, from, to);
    while (fields.next()) {
      hasMessage = true;
      if (fields.tag() == tag) {
        value(text, fields.valueStart(), fields.valueEnd());
      }
    }
    return hasMessage;
  }

  private void value(byte[] text, int from, int to) {
    if (fields.isInJson() && EscapedText.hasEscapes(text, from, to)) {
      Bytes value = JsonBodyText.unescaped(text, from, to);
      sink.text(value.unsafeArray(), 0, value.length());
    } else if (!Scalars.read(text, from, to, sink)) {
      sink.text(text, from, to - from);
    }
  }
}
