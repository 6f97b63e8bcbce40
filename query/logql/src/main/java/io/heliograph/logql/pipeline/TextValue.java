package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.filter.EscapedText;
import org.jspecify.annotations.Nullable;

/** The value of a label, which may be a part of a line until it is asked for. */
final class TextValue {

  private final byte[] source;
  private final int from;
  private final int to;
  private final boolean isQuoted;
  private @Nullable String text;

  /**
   * @param source whose bytes from {@code from} up to {@code to} are the value, in UTF-8
   * @param isQuoted whether a backslash begins an escape
   */
  TextValue(byte[] source, int from, int to, boolean isQuoted) {
    this.source = source;
    this.from = from;
    this.to = to;
    this.isQuoted = isQuoted;
  }

  TextValue(String text) {
    this(new byte[0], 0, 0, false);
    this.text = text;
  }

  String text() {
    String known = text;
    if (known == null) {
      known =
          isQuoted && EscapedText.hasEscapes(source, from, to)
              ? EscapedText.decode(source, from, to)
              : new String(source, from, to - from, UTF_8);
      text = known;
    }
    return known;
  }
}
