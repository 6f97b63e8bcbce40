package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logql.literal.JsonCursor;
import io.heliograph.logql.literal.JsonCursor.Kind;
import io.heliograph.logql.literal.JsonPath;
import io.heliograph.logql.syntax.Stage.Extraction;
import io.heliograph.storage.filter.EscapedText;
import io.heliograph.storage.page.Bytes;
import java.util.List;

/**
 * Extracts labels from the values at given paths in a JSON document. Objects and arrays are
 * extracted as JSON. A malformed document yields no labels. Confined to one thread.
 */
final class JsonPathParser implements Action {

  private record Wanted(String label, List<JsonPath.Step> steps) {}

  private final List<Wanted> wanted;
  private final JsonCursor cursor = new JsonCursor();
  private byte[] text = new byte[0];

  /** The value that was found is {@code text[foundFrom, foundTo)}; empty if there is none. */
  private int foundFrom;

  private int foundTo;
  private boolean isFoundQuoted;

  JsonPathParser(List<Extraction> extractions) {
    this.wanted =
        extractions.stream()
            .map(extraction ->
                new Wanted(extraction.label(), JsonPath.parse(extraction.expression()).steps()))
            .toList();
  }

  @Override
  public boolean apply(CurrentLine line) {
    text = line.text();
    for (Wanted next : wanted) {
      found(0, 0, false);
      cursor.begin(text, line.from(), line.to());
      find(next.steps, 0);
      if (!cursor.isComplete()) {
        line.labels.fail(JsonParser.ERROR, JsonParser.NO_OBJECT);
        return true;
      }
      if (foundTo > foundFrom) {
        line.labels.extract(next.label, text, foundFrom, foundTo, isFoundQuoted);
      }
    }
    return true;
  }

  /** Consumes a value, and records the match for the path steps from {@code position} on. */
  private void find(List<JsonPath.Step> steps, int position) {
    if (position == steps.size()) {
      take();
      return;
    }
    switch (steps.get(position)) {
      case JsonPath.Key(Bytes name) when cursor.kind() == Kind.OBJECT -> {
        boolean isFound = false;
        cursor.enter();
        while (cursor.nextKey()) {
          boolean isNext = !isFound && isKey(name);
          isFound |= isNext;
          findOrSkip(isNext, steps, position + 1);
        }
      }
      case JsonPath.Index(int number) when cursor.kind() == Kind.ARRAY -> {
        cursor.enter();
        for (int index = 0; cursor.nextElement(); index++) {
          findOrSkip(index == number, steps, position + 1);
        }
      }
      default -> cursor.skip();
    }
  }

  private void findOrSkip(boolean isNext, List<JsonPath.Step> steps, int position) {
    if (isNext) {
      find(steps, position);
    } else {
      cursor.skip();
    }
  }

  private boolean isKey(Bytes name) {
    int from = cursor.start();
    int to = cursor.stop();
    if (EscapedText.hasEscapes(text, from, to)) {
      byte[] key = EscapedText.decode(text, from, to).getBytes(UTF_8);
      return name.contentEquals(key, 0, key.length);
    }
    return name.contentEquals(text, from, to - from);
  }

  private void take() {
    Kind kind = cursor.kind();
    int start = cursor.position();
    cursor.skip();
    if (kind == Kind.OBJECT || kind == Kind.ARRAY) {
      found(start, cursor.position(), false);
    } else if (kind != Kind.NULL && cursor.stop() > cursor.start()) {
      found(cursor.start(), cursor.stop(), kind == Kind.STRING);
    }
  }

  private void found(int from, int to, boolean isQuoted) {
    foundFrom = from;
    foundTo = to;
    isFoundQuoted = isQuoted;
  }
}
