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
        .forEach(letter -> {
          if (letter == '\\' || letter == '\'' || letter == '"') {
            escaped.append('\\').appendCodePoint(letter);
          } else if (letter < ' ' || "<>&=".indexOf(letter) >= 0) {
            escaped.append("\\u%04X".formatted(letter));
          } else {
            escaped.appendCodePoint(letter);
          }
        });
    return escaped.toString();
  }
}
