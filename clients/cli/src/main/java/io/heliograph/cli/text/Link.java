package io.heliograph.cli.text;

import io.heliograph.api.v1.TimeRange;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * A URL relative to the server, usually of the page of the UI that shows the same data as a result.
 * Immutable.
 *
 * @param text the encoded path and query, such as {@code /logs?q=timeout}
 */
public record Link(String text) {

  public static Link to(String... segments) {
    return new Link(
        Arrays.stream(segments).map(Link::encoded).collect(Collectors.joining("/", "/", "")));
  }

  /** Adds a parameter, unless its value is empty. */
  public Link with(String name, String value) {
    return value.isEmpty()
        ? this
        : new Link(text + (text.contains("?") ? "&" : "?") + name + "=" + encoded(value));
  }

  /** Adds the bounds that the range has. */
  public Link during(TimeRange range) {
    return with("from", time(range.getStartUnixNano())).with("to", time(range.getEndUnixNano()));
  }

  private static String time(long unixNanos) {
    return unixNanos == 0 ? "" : Formats.timeMillis(unixNanos).replace(' ', 'T') + "Z";
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
