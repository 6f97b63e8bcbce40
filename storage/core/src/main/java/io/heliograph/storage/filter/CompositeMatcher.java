package io.heliograph.storage.filter;

import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;

/**
 * Tests a predicate against the elements of an array, or the strings at any depth in a map.
 * Confined to one thread.
 */
final class CompositeMatcher {

  private final ValuePredicate test;
  private final ArrayView array = new ArrayView();
  private final AttributesView map = new AttributesView();
  private final Slice message = new Slice();

  CompositeMatcher(ValuePredicate test) {
    this.test = test;
  }

  /** Tests an encoded ArrayValue. */
  boolean array(byte[] data, int offset, int length) {
    if (test.other()) {
      return true;
    }
    array.wrap(message.wrap(data, offset, length));
    for (int i = 0; i < array.size(); i++) {
      if (matches(array.at(i))) {
        return true;
      }
    }
    return false;
  }

  /** Tests an encoded KeyValueList. */
  boolean map(byte[] data, int offset, int length) {
    return test.other()
        || (test.searchesNestedStrings()
            && anyText(map.wrapValues(message.wrap(data, offset, length))));
  }

  private boolean anyText(AttributesView entries) {
    for (int i = 0; i < entries.size(); i++) {
      if (anyText(entries.at(i).value())) {
        return true;
      }
    }
    return false;
  }

  private boolean anyText(ArrayView elements) {
    for (int i = 0; i < elements.size(); i++) {
      if (anyText(elements.at(i))) {
        return true;
      }
    }
    return false;
  }

  private boolean anyText(AnyValueView value) {
    return switch (value.type()) {
      case STRING -> matches(value);
      case ARRAY -> anyText(value.array());
      case KVLIST -> anyText(value.kvlist());
      case BYTES, INT, DOUBLE, BOOL, EMPTY, STRING_INDEX -> false;
    };
  }

  private boolean matches(AnyValueView element) {
    Slice content = element.content();
    return switch (element.type()) {
      case STRING -> test.text(content.array(), content.offset(), content.length());
      case BYTES -> test.binary(content.array(), content.offset(), content.length());
      case INT -> test.integer(element.intValue());
      case DOUBLE -> test.real(element.doubleValue());
      case BOOL -> test.bool(element.boolValue());
      case KVLIST -> test.searchesNestedStrings() && anyText(element.kvlist());
      case EMPTY, ARRAY, STRING_INDEX -> false;
    };
  }
}
