package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.text.JsonCursor;
import io.heliograph.base.text.JsonCursor.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Maps the labels of a JSON line to their key paths, outermost key first. Confined to one thread.
 */
public final class JsonPaths {

  private final byte[] line;
  private final JsonCursor cursor = new JsonCursor();
  private final LabelNames names = new LabelNames();
  private final Deque<String> keys = new ArrayDeque<>();
  private final Map<String, List<String>> paths = new HashMap<>();

  private JsonPaths(String line) {
    this.line = line.getBytes(UTF_8);
  }

  public static Map<String, List<String>> of(String line) {
    JsonPaths parser = new JsonPaths(line);
    parser.cursor.begin(parser.line, 0, parser.line.length);
    if (parser.cursor.kind() == Kind.OBJECT) {
      parser.object(0);
    }
    return parser.paths;
  }

  private void object(int prefixLength) {
    cursor.enter();
    while (cursor.nextKey()) {
      int length = names.appendJsonKey(prefixLength, line, cursor.start(), cursor.stop());
      keys.addLast(cursor.decoded());
      if (cursor.kind() == Kind.OBJECT) {
        object(length);
      } else {
        cursor.skip();
        paths.putIfAbsent(names.text(length), List.copyOf(keys));
      }
      keys.removeLast();
    }
  }
}
