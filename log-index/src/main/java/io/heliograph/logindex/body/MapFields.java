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
  private final FixValues fix;

  /**
   * @param json parses strings that contain JSON; null to leave them unparsed
   */
  MapFields(BodyPath path, @Nullable JsonFields json, ValueSink sink) {
    this.path = path;
    this.json = json;
    this.sink = sink;
    this.fix = new FixValues(path, sink);
  }

  void map(AttributesView entries, int position) {
    for (int i = 0; i < entries.size(); i++) {
      KeyValueView entry = entries.at(i);
      Slice key = entry.key();
      int after = path.after(position, key.array(), key.offset(), key.end());
      if (after != BodyPath.ELSEWHERE) {
        value(entry.value(), after);
      } else if (json != null && position == 0 && path.tagAt(0) != BodyPath.ELSEWHERE) {
        findTag(entry.value());
      }
    }
  }

  /** A tag alone finds a FIX message under any key, as it does in a JSON line. */
  private void findTag(AnyValueView value) {
    switch (value.type()) {
      case STRING -> {
        Slice text = value.content();
        fix.read(text.array(), text.offset(), text.end(), 0);
      }
      case KVLIST -> {
        AttributesView entries = value.kvlist();
        for (int i = 0; i < entries.size(); i++) {
          findTag(entries.at(i).value());
        }
      }
      case ARRAY -> {
        ArrayView values = value.array();
        for (int i = 0; i < values.size(); i++) {
          findTag(values.at(i));
        }
      }
      case EMPTY, BOOL, INT, DOUBLE, BYTES, STRING_INDEX -> {}
    }
  }

  void array(ArrayView values, int position) {
    if (values.size() == 0 && path.endsAt(position)) {
      sink.other();
    }
    for (int i = 0; i < values.size(); i++) {
      value(values.at(i), position);
    }
  }

  private void value(AnyValueView value, int position) {
    switch (value.type()) {
      case STRING -> string(value.content(), position);
      case ARRAY -> array(value.array(), position);
      case KVLIST -> {
        if (path.endsAt(position)) {
          sink.other();
        } else {
          map(value.kvlist(), position);
        }
      }
      case EMPTY, BOOL, INT, DOUBLE, BYTES, STRING_INDEX -> {
        if (path.endsAt(position)) {
          scalar(value);
        }
      }
    }
  }

  private void string(Slice text, int position) {
    if (path.endsAt(position)) {
      sink.text(text.array(), text.offset(), text.length());
    } else if (json != null) {
      // The string is not inside JSON, so the JSON in it starts at depth 0.
      json.plainText(text.array(), text.offset(), text.end(), position, -1);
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
