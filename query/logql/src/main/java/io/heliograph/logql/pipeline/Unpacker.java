package io.heliograph.logql.pipeline;

import io.heliograph.base.text.JsonCursor;
import io.heliograph.base.text.JsonCursor.Kind;
import io.heliograph.logql.pipeline.TextValue.Decoding;
import java.util.Optional;

/**
 * Implements the unpack stage: extracts labels from the strings of a JSON object, and replaces the
 * line with the packed original. Confined to one thread.
 */
final class Unpacker implements Action {

  /** The key that holds the original line. */
  private static final String ENTRY = "_entry";

  private final JsonCursor cursor = new JsonCursor();
  private final LabelNames names = new LabelNames();

  @Override
  public boolean apply(CurrentLine line) {
    cursor.begin(line.text(), line.from(), line.to());
    boolean isObject = cursor.kind() == Kind.OBJECT;
    Optional<String> entry = isObject ? object(line) : Optional.empty();
    if (!isObject || !cursor.isComplete()) {
      line.labels.failJson();
    } else {
      entry.ifPresent(line::setText);
    }
    return true;
  }

  private Optional<String> object(CurrentLine line) {
    Optional<String> entry = Optional.empty();
    cursor.enter();
    while (cursor.nextKey()) {
      String name = names.text(names.appendJsonKey(0, line.text(), cursor.start(), cursor.stop()));
      boolean isText = cursor.kind() == Kind.STRING && cursor.scalar();
      if (!isText) {
        cursor.skip();
      } else if (name.equals(ENTRY)) {
        entry = Optional.of(cursor.decoded());
      } else if (cursor.stop() > cursor.start()) {
        line.labels.extract(name, line.text(), cursor.start(), cursor.stop(), Decoding.QUOTED);
      }
    }
    return entry;
  }
}
