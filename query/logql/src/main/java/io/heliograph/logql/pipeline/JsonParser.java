package io.heliograph.logql.pipeline;

import io.heliograph.base.text.JsonCursor;
import io.heliograph.base.text.JsonCursor.Kind;
import io.heliograph.logql.pipeline.TextValue.Decoding;
import io.heliograph.logql.syntax.Stage;
import java.util.function.Predicate;

/**
 * Extracts labels from all values of a JSON object except arrays. If the JSON is malformed, the
 * labels before the error are kept. Confined to one thread.
 */
final class JsonParser implements Action {

  private final JsonCursor cursor = new JsonCursor();
  private final LabelNames names = new LabelNames();
  private final Predicate<String> isExtracted;

  JsonParser() {
    this(_ -> true);
  }

  /**
   * @param isExtracted selects labels by name
   */
  JsonParser(Predicate<String> isExtracted) {
    this.isExtracted = isExtracted;
  }

  @Override
  public boolean apply(CurrentLine line) {
    if (!extract(line)) {
      line.labels.failJson();
    }
    return true;
  }

  /** Returns false if the line is not a well-formed object. */
  boolean extract(CurrentLine line) {
    cursor.begin(line.text(), line.from(), line.to());
    boolean isObject = cursor.kind() == Kind.OBJECT;
    if (isObject) {
      object(line, 0);
    }
    return isObject && cursor.isComplete();
  }

  /**
   * @param length the length of the object's own name, which prefixes its keys
   */
  private void object(CurrentLine line, int length) {
    cursor.enter();
    while (cursor.nextKey()) {
      int nameLength = names.appendJsonKey(length, line.text(), cursor.start(), cursor.stop());
      switch (cursor.kind()) {
        case OBJECT -> object(line, nameLength);
        case STRING, NUMBER, BOOLEAN -> scalar(line, nameLength, nameLength == length);
        default -> cursor.skip();
      }
    }
  }

  private void scalar(CurrentLine line, int length, boolean isKeyBlank) {
    boolean isQuoted = cursor.kind() == Kind.STRING;
    if (cursor.scalar() && cursor.stop() > cursor.start()) {
      String name = names.text(length);
      if (isExtracted.test(name)) {
        // Loki adds the suffix to the innermost key, so {"a":{"":1}} can become a__extracted.
        name = isKeyBlank && line.labels.isTaken(name) ? name + "_" + Stage.SUFFIX : name;
        line.labels.extract(
            name, line.text(), cursor.start(), cursor.stop(), Decoding.of(isQuoted));
      }
    }
  }
}
