package io.heliograph.cli.tool;

import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.ServiceFilter;
import io.heliograph.cli.text.Formats;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds links to the UI pages that show the same data as a tool's result. Immutable.
 *
 * @param url the server's URL, without a path
 */
public record Links(String url, Optional<String> tenant, Optional<ServiceFilter> filter) {
  public Links(String url, Optional<String> tenant) {
    this(url, tenant, Optional.empty());
  }

  Links filteredBy(ServiceFilter chosen) {
    return new Links(url, tenant, Optional.of(chosen));
  }

  String trace(String traceId) {
    return link("/trace/" + encoded(traceId), Map.of());
  }

  /**
   * @param query a query in the log search syntax
   */
  String logs(String query, TimeRange range) {
    Map<String, String> values = range(range);
    values.put("q", query);
    return link("/logs", values);
  }

  String home(TimeRange range) {
    return link("/", range(range));
  }

  /**
   * @param path empty for the list, or a slash and the type of the named dependency
   */
  String dependencies(String path, String name, String environment, TimeRange range) {
    Map<String, String> values = range(range);
    values.put("name", name);
    values.put("env", environment);
    return link("/dependencies" + path, values);
  }

  String services(TimeRange range) {
    return link("/services", range(range));
  }

  String errorGroup(String id, TimeRange range) {
    return link("/errors/" + encoded(id), range(range));
  }

  String incident(String id) {
    return link("/incidents/" + encoded(id), Map.of());
  }

  String slos() {
    return link("/slos", Map.of());
  }

  String slo(String name) {
    return link("/slos/" + encoded(name), Map.of());
  }

  /** The URL parameters of a time range, in a map to which others can be added. */
  static Map<String, String> range(TimeRange range) {
    Map<String, String> values = new LinkedHashMap<>();
    if (range.getStartUnixNano() != 0) {
      values.put("from", time(range.getStartUnixNano()));
    }
    if (range.getEndUnixNano() != 0) {
      values.put("to", time(range.getEndUnixNano()));
    }
    return values;
  }

  private static String time(long unixNanos) {
    return Formats.timeMillis(unixNanos).replace(' ', 'T') + "Z";
  }

  /** The URL of a page of the UI. Parameters with empty values are omitted. */
  String link(String path, Map<String, String> values) {
    Map<String, String> all = new LinkedHashMap<>(values);
    filter.ifPresent(one -> all.put(one.isTeam() ? "team" : "ns", one.name()));
    tenant.ifPresent(name -> all.put("tenant", name));
    String query =
        all.entrySet().stream()
            .filter(value -> !value.getValue().isEmpty())
            .map(value -> value.getKey() + "=" + encoded(value.getValue()))
            .collect(Collectors.joining("&"));
    return url + path + (query.isEmpty() ? "" : "?" + query);
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
