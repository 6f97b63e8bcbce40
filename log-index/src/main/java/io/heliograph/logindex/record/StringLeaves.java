package io.heliograph.logindex.record;

import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;

/**
 * Visits the string values nested in arrays and maps, in order, excluding keys. The validator
 * bounds the nesting depth. Reusable; confined to one thread.
 */
final class StringLeaves {

  private final TextSink sink;
  private final Slice message = new Slice();
  private final ArrayView array = new ArrayView();
  private final AttributesView kvlist = new AttributesView();

  StringLeaves(TextSink sink) {
    this.sink = sink;
  }

  /** The strings of an encoded ArrayValue. */
  void array(byte[] source, int offset, int length) {
    visit(array.wrap(message.wrap(source, offset, length)));
  }

  /** The strings of an encoded KeyValueList. */
  void kvlist(byte[] source, int offset, int length) {
    visit(kvlist.wrapValues(message.wrap(source, offset, length)));
  }

  private void visit(ArrayView values) {
    for (int i = 0; i < values.size(); i++) {
      visit(values.at(i));
    }
  }

  private void visit(AttributesView entries) {
    for (int i = 0; i < entries.size(); i++) {
      visit(entries.at(i).value());
    }
  }

  private void visit(AnyValueView value) {
    switch (value.type()) {
      case STRING ->
          sink.text(value.content().array(), value.content().offset(), value.content().length());
      case ARRAY -> visit(value.array());
      case KVLIST -> visit(value.kvlist());
      case EMPTY, BOOL, INT, DOUBLE, BYTES, STRING_INDEX -> {}
    }
  }
}
