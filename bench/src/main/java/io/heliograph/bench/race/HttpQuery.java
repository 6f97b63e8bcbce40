package io.heliograph.bench.race;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import io.heliograph.bench.data.Signal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A query as an HTTP request. It is sent on the calling thread over a connection that stays open,
 * so that the client adds little to a latency of a millisecond. Immutable.
 *
 * @param url the URL, including query parameters
 * @param json the body of a POST; empty for a GET
 * @param bypassesCache whether the request tells the server not to use its result cache
 */
public record HttpQuery(String url, String json, boolean bypassesCache) {

  private static final int TIMEOUT_MILLIS = (int) Duration.ofMinutes(2).toMillis();
  private static final int ERROR_CHARACTERS = 200;

  /** Grafana's syntax for the values of a variable: a selector and a label name. */
  private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");

  /** A query to Heliograph's Prometheus, Loki or Tempo API. */
  static HttpQuery ofHeliograph(String root, Signal signal, RaceQuery query, SecondRange range) {
    String text = encoded(query.text().replace("$range", range.length() + "s"));
    return switch (signal) {
      case METRICS -> ofPrometheus(root + "/prometheus", query, range);
      case LOGS ->
          get(root + "/loki/loki/api/v1/" + endpoint(query, range) + "&limit=100&query=" + text);
      case TRACES ->
          get(root + "/tempo/api/" + tempoEndpoint(query) + between(range) + "&q=" + text);
    };
  }

  /** A query to a peer: PromQL for metrics, LogsQL for logs and traces. */
  static HttpQuery ofPeer(String root, Signal signal, RaceQuery query, SecondRange range) {
    return signal == Signal.METRICS
        ? ofPrometheus(root, query, range)
        : get(
            root + "/select/logsql/query?" + between(range) + "&query=" + encoded(query.logsql()));
  }

  static HttpQuery ofClickHouse(String root, RaceQuery query, String database) {
    return get(root + "/query?database=" + database + "&sql=" + encoded(query.sql()));
  }

  private static HttpQuery ofPrometheus(String root, RaceQuery query, SecondRange range) {
    Matcher variable = LABEL_VALUES.matcher(query.text());
    if (variable.matches()) {
      return get(
          "%s/api/v1/label/%s/values?%s&match%%5B%%5D=%s"
              .formatted(root, variable.group(2), between(range), encoded(variable.group(1))));
    }
    return get(root + "/api/v1/" + endpoint(query, range) + "&query=" + encoded(query.text()));
  }

  private static String tempoEndpoint(RaceQuery query) {
    return switch (query.stepSeconds()) {
      case RaceQuery.SEARCH -> "search?limit=20&";
      case RaceQuery.INSTANT -> "metrics/query?";
      default -> "metrics/query_range?step=" + query.stepSeconds() + "s&";
    };
  }

  private static String endpoint(RaceQuery query, SecondRange range) {
    if (query.isSearch()) {
      return "query_range?" + between(range);
    }
    return query.isInstant()
        ? "query?time=" + range.last()
        : "query_range?" + between(range) + "&step=" + query.stepSeconds();
  }

  private static String between(SecondRange range) {
    return "start=" + range.first() + "&end=" + range.last();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private static HttpQuery get(String url) {
    return new HttpQuery(url, "", false);
  }

  HttpQuery withoutCache() {
    return new HttpQuery(json.isEmpty() ? url + "&nocache=1" : url, json, true);
  }

  /**
   * Returns the body of the response.
   *
   * @throws IOException if the request fails or the status is not 200
   */
  public byte[] send() throws IOException {
    HttpURLConnection connection = (HttpURLConnection) URI.create(url).toURL().openConnection();
    connection.setReadTimeout(TIMEOUT_MILLIS);
    connection.setRequestProperty("Accept", "application/json");
    if (bypassesCache) {
      connection.setRequestProperty("Cache-Control", "no-cache");
    }
    if (!json.isEmpty()) {
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setDoOutput(true);
      try (OutputStream out = connection.getOutputStream()) {
        out.write(json.getBytes(UTF_8));
      }
    }
    int status = connection.getResponseCode();
    if (status != HttpURLConnection.HTTP_OK) {
      try (InputStream in = connection.getErrorStream()) {
        String text = in == null ? "" : new String(in.readAllBytes(), UTF_8);
        throw new IOException(
            "status " + status + ": " + Ascii.truncate(text, ERROR_CHARACTERS, "..."));
      }
    }
    try (InputStream in = connection.getInputStream()) {
      return in.readAllBytes();
    }
  }
}
