package io.heliograph.testkit.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;

/**
 * An HTTP request to the query port.
 *
 * @param name describes how the request is hostile
 * @param path the path, including query parameters
 * @param contentType the body's content type; empty for a GET
 * @param body the POST body
 */
public record HostileRequest(String name, String path, String contentType, String body) {

  static HostileRequest get(String name, String path) {
    return new HostileRequest(name, path, "", "");
  }

  /** Creates an API call with a JSON body. */
  static HostileRequest call(String name, String method, String json) {
    return new HostileRequest(name, "/api/heliograph/v1/" + method, "application/json", json);
  }

  /** Creates a form POST with one parameter to encode, followed by already encoded parameters. */
  static HostileRequest form(
      String name, String path, String parameter, String value, String rest) {
    return new HostileRequest(
        name, path, "application/x-www-form-urlencoded", parameter + "=" + encoded(value) + rest);
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /** Formats a JSON string literal. */
  static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
