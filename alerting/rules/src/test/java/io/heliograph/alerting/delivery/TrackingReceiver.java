package io.heliograph.alerting.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A receiver of any HTTP type that tracks which alerts it considers firing. It identifies them as
 * its type does, and names them by their summaries. Thread-safe.
 */
public final class TrackingReceiver implements AutoCloseable {

  /** The response to a request. */
  public enum Behavior {
    ACCEPT(200, true),
    FORBID(403, false),
    THROTTLE(429, false),
    FAIL(500, false),
    /** Processes the message behind a proxy that times out. */
    LOSE_RESPONSE(504, true),
    /** Processes the message, and never responds. */
    HANG(0, true);

    private final int status;
    private final boolean isProcessed;

    Behavior(int status, boolean isProcessed) {
      this.status = status;
      this.isProcessed = isProcessed;
    }
  }

  public record Request(long unixMillis, String body) {}

  private record Firing(String summary, long untilUnixMillis) {}

  private static final Pattern HEADING = Pattern.compile("\"(Firing|Resolved): (alert-\\d+)");
  private static final Pattern SUMMARY = Pattern.compile("alert-\\d+");

  private final HttpServer server;
  private final LongSupplier unixMillis;
  private final List<Request> requests = new ArrayList<>();
  private final Map<String, Firing> firing = new HashMap<>();
  private final List<HttpExchange> hanging = new ArrayList<>();
  private Behavior behavior = Behavior.ACCEPT;

  /** Starts a receiver for alerts whose summaries have the form {@code alert-7}. */
  public TrackingReceiver(LongSupplier unixMillis) throws IOException {
    this.unixMillis = unixMillis;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Changes the behavior, and disconnects the requests that hang. */
  public synchronized void behave(Behavior next) {
    behavior = next;
    hanging.forEach(HttpExchange::close);
    hanging.clear();
  }

  private synchronized void respond(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add(new Request(unixMillis.getAsLong(), body));
    if (behavior.isProcessed) {
      process(body);
    }
    if (behavior == Behavior.HANG) {
      hanging.add(exchange);
      return;
    }
    if (behavior == Behavior.THROTTLE) {
      exchange.getResponseHeaders().add("Retry-After", "2");
    }
    exchange.sendResponseHeaders(behavior.status, -1);
    exchange.close();
  }

  private void process(String body) {
    JsonTree json = JsonTree.read("{\"body\":" + body + "}");
    if (body.startsWith("[")) {
      for (JsonTree alert : json.list("body")) {
        long endsAt = Instant.parse(alert.text("endsAt")).toEpochMilli();
        firing.put(alert.text("labels"), new Firing(alert.text("annotations.summary"), endsAt));
      }
    } else if (json.has("body.dedup_key")) {
      set(
          json.text("body.dedup_key"),
          json.text("body.payload.summary"),
          json.text("body.event_action").equals("trigger"));
    } else if (json.has("body.groupKey")) {
      for (JsonTree alert : json.list("body.alerts")) {
        set(
            alert.text("fingerprint"),
            alert.text("annotations.summary"),
            alert.text("status").equals("firing"));
      }
    } else {
      HEADING
          .matcher(body)
          .results()
          .forEach(one -> set(one.group(2), one.group(2), one.group(1).equals("Firing")));
    }
  }

  private void set(String identity, String summary, boolean isFiring) {
    firing.put(identity, new Firing(summary, isFiring ? Long.MAX_VALUE : 0));
  }

  /** The summaries of the firing alerts. One that has several identities appears several times. */
  public synchronized List<String> firing() {
    return firing.values().stream()
        .filter(alert -> alert.untilUnixMillis > unixMillis.getAsLong())
        .map(alert ->
            SUMMARY
                .matcher(alert.summary)
                .results()
                .findFirst()
                .map(MatchResult::group)
                .orElse(alert.summary))
        .sorted()
        .toList();
  }

  /** All requests, including those that failed. */
  public synchronized List<Request> requests() {
    return List.copyOf(requests);
  }

  @Override
  public void close() {
    behave(Behavior.ACCEPT);
    server.stop(0);
  }
}
