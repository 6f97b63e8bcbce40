package io.heliograph.templates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;

/** Go's escaping functions for URLs, HTML and JavaScript. */
public final class Escapes {

  private Escapes() {}

  /** Escapes a URL query parameter value. */
  public static String url(String text) {
    return URLEncoder.encode(text, UTF_8).replace("*", "%2A").replace("%7E", "~");
  }

  static String html(String text) {
    return text.replace("&", "&amp;")
        .replace("'", "&#39;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&#34;");
  }

  /** Escapes the content of a JavaScript string literal. */
  static String script(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints()
        .forEach(codePoint -> {
          if (codePoint == '\\' || codePoint == '\'' || codePoint == '"') {
            escaped.append('\\').appendCodePoint(codePoint);
          } else if (codePoint < ' ' || "<>&=".indexOf(codePoint) >= 0) {
            escaped.append("\\u%04X".formatted(codePoint));
          } else {
            escaped.appendCodePoint(codePoint);
          }
        });
    return escaped.toString();
  }
}
