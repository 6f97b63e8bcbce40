package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.EscapedText;
import io.heliograph.base.text.JsonCursor;
import io.heliograph.base.text.JsonCursor.Kind;
import io.heliograph.logql.literal.JsonPath;
import io.heliograph.logql.pipeline.TextValue.Decoding;
import io.heliograph.logql.syntax.Stage.Extraction;
import io.heliograph.regex.ByteSearch;
import java.util.List;
import java.util.Optional;

/**
 * Extracts labels from the values at given paths in a JSON document. Objects and arrays are
 * extracted as JSON. If the JSON is malformed, the values that end before the error are kept.
 * Confined to one thread.
 */
final class JsonPathParser implements Action {

  private record Wanted(String label, List<JsonPath.Step> steps, Optional<Renamed> renamed) {}

  /**
   * Finds a label without a path among the nested and renamed keys.
   *
   * @param keyPart occurs in every line that has such a key
   */
  private record Renamed(Optional<ByteSearch> keyPart, JsonParser parser) {

    static Optional<Renamed> of(Extraction extraction) {
      String label = extraction.label();
      return extraction.mayBeRenamedKey()
          ? Optional.of(
              new Renamed(
                  Optional.of(LabelNames.requiredInKey(label))
                      .filter(part -> !part.isEmpty())
                      .map(part -> ByteSearch.of(part, false)),
                  new JsonParser(label::equals)))
          : Optional.empty();
    }

    void extract(CurrentLine line) {
      if (keyPart.isEmpty() || keyPart.get().find(line.text(), line.from(), line.to()) >= 0) {
        var _ = parser.extract(line);
      }
    }
  }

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
                new Wanted(
                    extraction.label(),
                    JsonPath.parse(extraction.expression()).steps(),
                    Renamed.of(extraction)))
            .toList();
  }

  @Override
  public boolean apply(CurrentLine line) {
    text = line.text();
    for (Wanted next : wanted) {
      found(0, 0, false);
      cursor.begin(text, line.from(), line.to());
      find(next.steps, 0);
      if (foundTo > foundFrom) {
        line.labels.extract(this, next.label, text, foundFrom, foundTo, Decoding.of(isFoundQuoted));
      } else if (next.renamed.isPresent()) {
        next.renamed.get().extract(line);
      }
    }
    if (!cursor.isComplete()) {
      line.labels.failJson();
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
        cursor.enter();
        while (cursor.nextKey()) {
          findOrSkip(foundTo == foundFrom && isKey(name), steps, position + 1);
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
      byte[] key = cursor.decoded().getBytes(UTF_8);
      return name.contentEquals(key, 0, key.length);
    }
    return name.contentEquals(text, from, to - from);
  }

  private void take() {
    Kind kind = cursor.kind();
    cursor.skip();
    if (!cursor.isMalformed() && kind != Kind.NULL && cursor.stop() > cursor.start()) {
      found(cursor.start(), cursor.stop(), kind == Kind.STRING);
    }
  }

  private void found(int from, int to, boolean isQuoted) {
    foundFrom = from;
    foundTo = to;
    isFoundQuoted = isQuoted;
  }
}
