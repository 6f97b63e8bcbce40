package io.heliograph.testkit.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;

/**
 * A request to the query port.
 *
 * @param name what is hostile about it
 * @param path with its parameters
 * @param contentType of what is posted; empty for a GET
 * @param body to post
 */
public record HostileRequest(String name, String path, String contentType, String body) {

  static HostileRequest get(String name, String path) {
    return new HostileRequest(name, path, "", "");
  }

  /** A call of the API with its request as JSON. */
  static HostileRequest call(String name, String method, String json) {
    return new HostileRequest(name, "/api/heliograph/v1/" + method, "application/json", json);
  }

  /** A form with one long parameter and others as they are written. */
  static HostileRequest form(
      String name, String path, String parameter, String value, String rest) {
    return new HostileRequest(
        name, path, "application/x-www-form-urlencoded", parameter + "=" + encoded(value) + rest);
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  /** A text as JSON. */
  static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
