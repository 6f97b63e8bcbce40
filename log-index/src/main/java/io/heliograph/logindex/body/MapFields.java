package io.heliograph.logindex.body;

import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values at a path in OTLP maps and arrays, as {@link JsonFields} does in JSON. Nesting
 * is bounded by the validator. Confined to one thread.
 */
final class MapFields {

  private final BodyPath path;
  private final @Nullable JsonFields json;
  private final ValueSink sink;

  /**
   * @param json parses strings that contain JSON; null to leave them unparsed
   */
  MapFields(BodyPath path, @Nullable JsonFields json, ValueSink sink) {
    this.path = path;
    this.json = json;
    this.sink = sink;
  }

  void map(AttributesView entries, int place) {
    for (int i = 0; i < entries.size(); i++) {
      KeyValueView entry = entries.at(i);
      Slice key = entry.key();
      int after = path.after(place, key.array(), key.offset(), key.end());
      if (after != BodyPath.ELSEWHERE) {
        value(entry.value(), after);
      }
    }
  }

  void array(ArrayView values, int place) {
    if (values.size() == 0 && path.endsAt(place)) {
      sink.other();
    }
    for (int i = 0; i < values.size(); i++) {
      value(values.at(i), place);
    }
  }

  private void value(AnyValueView value, int place) {
    switch (value.type()) {
      case STRING -> string(value.content(), place);
      case ARRAY -> array(value.array(), place);
      case KVLIST -> {
        if (path.endsAt(place)) {
          sink.other();
        } else {
          map(value.kvlist(), place);
        }
      }
      case EMPTY, BOOL, INT, DOUBLE, BYTES, STRING_INDEX -> {
        if (path.endsAt(place)) {
          scalar(value);
        }
      }
    }
  }

  private void string(Slice text, int place) {
    if (path.endsAt(place)) {
      sink.text(text.array(), text.offset(), text.length());
    } else if (json != null && JsonFields.begins(text.array(), text.offset(), text.end())) {
      json.value(text.array(), text.offset(), text.end(), place, 0);
    }
  }

  private void scalar(AnyValueView value) {
    switch (value.type()) {
      case BOOL -> sink.bool(value.boolValue());
      case INT -> sink.integer(value.intValue());
      case DOUBLE -> sink.real(value.doubleValue());
      default -> sink.other();
    }
  }
}
