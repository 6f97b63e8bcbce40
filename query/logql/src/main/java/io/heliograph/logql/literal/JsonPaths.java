package io.heliograph.logql.literal;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.text.JsonCursor;
import io.heliograph.base.text.JsonCursor.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Maps the labels of a JSON line to their key paths, outermost key first. Confined to one thread.
 */
public final class JsonPaths {

  private static final Pattern NOT_IN_LABELS = Pattern.compile("[^a-zA-Z0-9_]");

  private final byte[] line;
  private final JsonCursor cursor = new JsonCursor();
  private final Deque<String> keys = new ArrayDeque<>();
  private final Map<String, List<String>> paths = new HashMap<>();

  private JsonPaths(String line) {
    this.line = line.getBytes(UTF_8);
  }

  public static Map<String, List<String>> of(String line) {
    JsonPaths parser = new JsonPaths(line);
    parser.cursor.begin(parser.line, 0, parser.line.length);
    if (parser.cursor.kind() == Kind.OBJECT) {
      parser.object();
    }
    return parser.paths;
  }

  private void object() {
    cursor.enter();
    while (cursor.nextKey()) {
      keys.addLast(cursor.decoded());
      if (cursor.kind() == Kind.OBJECT) {
        object();
      } else {
        cursor.skip();
        paths.putIfAbsent(label(), List.copyOf(keys));
      }
      keys.removeLast();
    }
  }

  private String label() {
    String name = NOT_IN_LABELS.matcher(String.join("_", keys)).replaceAll("_");
    return !name.isEmpty() && Character.isDigit(name.charAt(0)) ? "_" + name : name;
  }
}
