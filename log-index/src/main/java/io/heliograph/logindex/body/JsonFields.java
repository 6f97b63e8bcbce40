package io.heliograph.logindex.body;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.EscapedText;
import io.heliograph.base.text.JsonCursor;
import io.heliograph.base.text.JsonCursor.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values at a path in JSON. Malformed or truncated input is read up to the error. Each
 * element of an array is a value of the array's path. A string along the path that contains JSON is
 * parsed too. Confined to one thread.
 */
public final class JsonFields {

  /** Maximum nesting depth. Deeper input is treated as malformed. */
  private static final int DEPTH_MAX = 64;

  private final BodyPath path;
  private final ValueSink sink;
  private final FixValues fix;
  private final JsonCursor cursor = new JsonCursor();

  /** Reads the JSON inside a string, while {@link #cursor} keeps its place. */
  private @Nullable JsonFields inner;

  private byte[] source = new byte[0];

  JsonFields(BodyPath path, ValueSink sink) {
    this.path = path;
    this.sink = sink;
    this.fix = new FixValues(path, sink);
  }

  /** Whether a JSON object, possibly in arrays, starts at {@code from}. A bracket is not enough. */
  public static boolean begins(byte[] text, int from, int end) {
    int at = from;
    while (at < end && (text[at] == '[' || JsonCursor.isSpace(text[at]))) {
      at++;
    }
    if (at == end || text[at] != '{') {
      return false;
    }
    int next = JsonCursor.afterSpace(text, at + 1, end);
    return next < end && (text[next] == '"' || text[next] == '}');
  }

  /**
   * Reads the value at {@code from}.
   *
   * @param position the position in the path reached by the enclosing keys
   * @return the end of the value, or {@code end} if it is malformed
   */
  int read(byte[] text, int from, int end, int position, int depth) {
    source = text;
    cursor.begin(text, from, end);
    value(position, depth);
    return cursor.position();
  }

  private void value(int position, int depth) {
    Kind kind = cursor.kind();
    if (depth > DEPTH_MAX) {
      cursor.markMalformed();
    } else if (position == BodyPath.ELSEWHERE) {
      cursor.skipUnchecked();
    } else if (kind == Kind.OBJECT && path.endsAt(position)) {
      sink.other();
      cursor.skipUnchecked();
    } else if (cursor.accept('{')) {
      object(position, depth);
    } else if (cursor.accept('[')) {
      array(position, depth);
    } else if (kind != Kind.STRING) {
      scalar(position);
    } else if (cursor.scalar()) {
      text(source, cursor.start(), cursor.stop(), position, depth);
    }
  }

  private void object(int position, int depth) {
    while (!cursor.accept('}') && cursor.key()) {
      value(afterKey(position, source, cursor.start(), cursor.stop()), depth + 1);
      var _ = cursor.accept(',');
    }
  }

  private int afterKey(int position, byte[] text, int from, int to) {
    if (!EscapedText.hasEscapes(text, from, to)) {
      return path.after(position, text, from, to);
    }
    Bytes key = JsonBodyText.unescaped(text, from, to);
    return path.after(position, key.unsafeArray(), 0, key.length());
  }

  private void array(int position, int depth) {
    if (!cursor.accept(']')) {
      do {
        value(position, depth + 1);
      } while (cursor.accept(','));
      if (!cursor.accept(']')) {
        cursor.markMalformed();
      }
    } else if (path.endsAt(position)) {
      sink.other();
    }
  }

  /** Reads the content of a string. */
  void text(byte[] text, int from, int to, int position, int depth) {
    if (EscapedText.hasEscapes(text, from, to)) {
      Bytes content = JsonBodyText.unescaped(text, from, to);
      plainText(content.unsafeArray(), 0, content.length(), position, depth);
    } else {
      plainText(text, from, to, position, depth);
    }
  }

  /** Reads a string without escapes, which may contain JSON or a FIX message. */
  void plainText(byte[] text, int from, int to, int position, int depth) {
    if (path.endsAt(position)) {
      sink.text(text, from, to - from);
    } else if (!fix.read(text, from, to, position) && begins(text, from, to)) {
      inner = inner == null ? new JsonFields(path, sink) : inner;
      inner.read(text, from, to, position, depth + 1);
    }
  }

  private void scalar(int position) {
    cursor.word();
    if (cursor.stop() == cursor.start()
        || (path.endsAt(position) && !Scalars.read(source, cursor.start(), cursor.stop(), sink))) {
      cursor.markMalformed();
    }
  }
}
