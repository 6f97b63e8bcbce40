package io.heliograph.bench.fullload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.math.Quantiles;
import io.heliograph.bench.race.HttpQuery;
import io.heliograph.bench.race.ServicePages;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A user who sends one request at a time about the last 15 minutes, with other values in each
 * round. Confined to one thread.
 */
final class Investigation {

  private static final String API = "/api/heliograph/v1/";
  private static final long NANOS = 1_000_000_000;
  private static final long RANGE_SECONDS = 900;
  private static final long RECENT_SECONDS = 120;
  private static final int PAUSES_PER_MINUTE = 30;
  private static final List<String> SERVICES = List.of("ledger", "order-router", "risk-check");
  private static final List<String> TEXTS =
      List.of("timeout", "refused", "AAPL", "NVDA", "retry", "denied");

  /** A replayed minute restarts its counters, which PromQL reports. No data is missing. */
  private static final String REPLAY_WARNING = "start time that overlaps";

  private final String root;
  private final Duration pause;
  private final Random random;
  private final Map<String, List<Double>> seconds = new LinkedHashMap<>();
  private final Map<String, String> lastProblems = new LinkedHashMap<>();
  private int failed;
  private int incomplete;

  Investigation(ServerUnderTest server, Duration minute, long seed) {
    this.root = server.queryPort();
    this.pause = minute.dividedBy(PAUSES_PER_MINUTE);
    this.random = new Random(seed);
    paths().keySet().forEach(name -> seconds.put(name, new ArrayList<>()));
  }

  private Map<String, String> paths() {
    long now = Instant.now().getEpochSecond();
    String all = "?start=%d&end=%d".formatted((now - RANGE_SECONDS) * NANOS, now * NANOS);
    String recent = "?start=%d&end=%d".formatted((now - RECENT_SECONDS) * NANOS, now * NANOS);
    String steps = "query_range?start=%d&end=%d&step=15".formatted(now - RANGE_SECONDS, now);
    String service = SERVICES.get(random.nextInt(SERVICES.size()));
    String text = TEXTS.get(random.nextInt(TEXTS.size()));
    int duration = random.nextInt(40, 400);
    Map<String, String> paths = new LinkedHashMap<>();
    paths.put("home", API + "states");
    paths.put("services", API + "services" + all + "&with_metrics=true");
    paths.put("map", API + "service-graph" + all);
    paths.put("changes", API + "changes" + recent + "&without_root_cause=true");
    paths.put("root cause", API + "root-cause" + recent);
    paths.put("errors", API + "errors" + all);
    paths.put("hosts", API + "hosts" + all);
    paths.put(
        "dependency statements",
        API + "dependency/statements" + all + "&name=" + ServicePages.DATABASE);
    paths.put(
        "slow traces",
        API
            + "traces"
            + all
            + query(
                "{ resource.service.name = \""
                    + service
                    + "\" && duration > "
                    + duration
                    + "ms }"));
    paths.put(
        "p99 by service",
        API
            + "spans/metrics"
            + all
            + query(
                "{ duration > "
                    + duration
                    + "us } | quantile_over_time(duration, .99) by (resource.service.name)"));
    paths.put("log search", API + "logs" + all + query("service:" + service + " " + text));
    paths.put("log patterns", API + "logs/patterns" + all + query("service:" + service));
    paths.put(
        "count of a text",
        "/loki/loki/api/v1/"
            + steps
            + query("sum(count_over_time({service_name=~\".+\"} |= \"" + text + "\" [15s]))"));
    paths.put(
        "PromQL",
        "/prometheus/api/v1/"
            + steps
            + query("sum by (job) (rate(http_server_request_duration_seconds_count[1m]))"));
    return paths;
  }

  static String query(String text) {
    return "&query=" + URLEncoder.encode(text, UTF_8);
  }

  /** Sends the requests in turn until {@code isOver}, and each at least once. */
  void runUntil(BooleanSupplier isOver) throws InterruptedException {
    List<String> names = List.copyOf(seconds.keySet());
    for (int i = 0; i < names.size() || !isOver.getAsBoolean(); i++) {
      Thread.sleep(pause);
      send(names.get(i % names.size()));
    }
  }

  private void send(String name) {
    HttpQuery request = new HttpQuery(root + paths().get(name), "", false);
    long startNanos = System.nanoTime();
    try {
      byte[] response;
      try {
        response = request.send();
      } finally {
        seconds
            .computeIfAbsent(name, _ -> new ArrayList<>())
            .add((System.nanoTime() - startNanos) / 1e9);
      }
      Optional<String> reason = whyIncomplete(response);
      if (reason.isPresent()) {
        incomplete++;
        lastProblems.put(name, "incomplete: " + reason.get());
      }
    } catch (IOException e) {
      failed++;
      lastProblems.put(name, "failed: " + e.getMessage());
    }
  }

  /**
   * Returns the warnings of an incomplete response, which is one JSON object or a stream of them.
   *
   * @throws IOException if a stream ends with an error
   */
  static Optional<String> whyIncomplete(byte[] response) throws IOException {
    try (MappingIterator<JsonNode> messages =
        new ObjectMapper().readerFor(JsonNode.class).readValues(response)) {
      for (JsonNode message : messages.readAll()) {
        if (message.has("error")) {
          throw new IOException(message.get("error").toString());
        }
        List<JsonNode> statistics = message.findValues("statistics");
        for (JsonNode one : statistics) {
          if (!one.path("complete").asBoolean()) {
            return Optional.of(one.path("warnings").toString());
          }
        }
        // The Prometheus and Loki APIs have only warnings.
        for (JsonNode warning : message.path("warnings")) {
          if (statistics.isEmpty() && !warning.asText().contains(REPLAY_WARNING)) {
            return Optional.of(warning.asText());
          }
        }
      }
    }
    return Optional.empty();
  }

  int failed() {
    return failed;
  }

  int incomplete() {
    return incomplete;
  }

  double slowestMedianSeconds() {
    return seconds.values().stream().mapToDouble(Quantiles.median()::compute).max().orElseThrow();
  }

  /** The slowest median of the pages that a user opens first. */
  double overviewMedianSeconds() {
    return Stream.of("home", "services", "map", "errors")
        .map(seconds::get)
        .mapToDouble(Quantiles.median()::compute)
        .max()
        .orElseThrow();
  }

  double slowestSeconds() {
    return seconds.values().stream().mapToDouble(Collections::max).max().orElseThrow();
  }

  Section section() {
    List<Figure> figures = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    seconds.forEach((name, times) -> {
      figures.add(Figure.of("median", name, Quantiles.median().compute(times), "s"));
      figures.add(Figure.of("slowest", name, Collections.max(times), "s"));
    });
    int rounds = seconds.values().stream().mapToInt(List::size).min().orElseThrow();
    notes.add("Runs of each request: at least " + rounds + ".");
    lastProblems.forEach((name, problem) -> notes.add("**%s** %s".formatted(name, problem)));
    return new Section("Requests", figures, notes);
  }
}
