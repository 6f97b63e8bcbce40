package io.heliograph.server.differential;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Futures;
import com.google.protobuf.Message;
import io.heliograph.server.differential.CaseFile.Block;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends the same telemetry and requests to one server and to clusters, and compares responses. */
public final class Comparison {

  /** The time that background work may take on a busy machine. */
  private static final Duration EVENTUALLY = Duration.ofSeconds(40);

  private static final int DIFFERENCES_SHOWN = 3;

  private final Shop shop;
  private final Endpoint reference;
  private final List<Endpoint> all = new ArrayList<>();

  /**
   * @param reference the single server
   */
  public Comparison(Shop shop, Endpoint reference, List<Endpoint> clusters) {
    this.shop = shop;
    this.reference = reference;
    all.add(reference);
    all.addAll(clusters);
  }

  /**
   * Sends export requests to all endpoints, and waits for the acknowledgements. Spans go first,
   * because a shard counts the error patterns of log records only once it has seen spans.
   */
  public void export(List<Message> requests) {
    Predicate<Message> isSpans = ExportTraceServiceRequest.class::isInstance;
    exportConcurrently(requests.stream().filter(isSpans).toList());
    exportConcurrently(requests.stream().filter(isSpans.negate()).toList());
  }

  private void exportConcurrently(List<Message> requests) {
    List<Future<?>> exports = new ArrayList<>();
    all.forEach(endpoint -> requests.forEach(request -> exports.add(endpoint.export(request))));
    exports.forEach(Futures::getUnchecked);
  }

  /** Makes all stores write the data that they hold in memory. */
  public void flush() {
    all.forEach(endpoint -> endpoint.open("AdminService/Flush", "", false).next());
  }

  /** Waits until all stores have applied the acknowledged requests. */
  public void awaitStores() {
    for (String rpc :
        List.of(
            "TraceService/ListServices", "LogService/ListLogFields", "MetricService/ListMetrics")) {
      all.forEach(endpoint -> endpoint.open(rpc, "", true).next());
    }
  }

  /**
   * Runs a case.
   *
   * @throws AssertionError if responses differ, or if the case compares nothing
   */
  public void run(Block test, SplittableRandom random) {
    Supplier<List<String>> records = Suppliers.memoize(reference::listRecords);
    Grammar grammar =
        new Grammar(random, shop, () -> records.get().get(random.nextInt(records.get().size())));
    Run run = new Run(test);
    for (String line : test.lines()) {
      for (int i = 0; i < test.repetitions(); i++) {
        run.compare(grammar.expand(line));
      }
    }
    run.finish();
  }

  private final class Run {

    private final Block test;
    private final List<String> differences = new ArrayList<>();
    private int requestCount;
    private boolean hasData;

    Run(Block test) {
      this.test = test;
    }

    void compare(String request) {
      // A strong read costs a round trip to Kafka, so only some requests use it.
      boolean isStrong = requestCount++ % 10 == 0;
      if (Subscriptions.NAMES.contains(test.name())) {
        List<?> messages =
            new Subscriptions(Comparison.this, shop, all).receive(test.name(), request);
        hasData = true;
        differences.addAll(differences(request, endpoint -> messages.get(all.indexOf(endpoint))));
        return;
      }
      Function<Endpoint, Object> responseOf = endpoint -> query(endpoint, request, isStrong);
      if (test.options().contains("eventually") && differences.isEmpty()) {
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .pollInterval(Duration.ofMillis(500))
            .atMost(EVENTUALLY)
            .untilAsserted(() -> assertThat(differences(request, responseOf)).isEmpty());
      } else {
        differences.addAll(differences(request, responseOf));
      }
    }

    private Object query(Endpoint endpoint, String request, boolean isStrong) {
      Map<String, Object> response = endpoint.query(test.name(), request, isStrong);
      if (endpoint == reference) {
        if (response.get("failure") instanceof ResponseTrees.Failure failure) {
          assertThat(test.options()).as("%s: %s", request, failure).contains("may-fail");
        } else if (response.get("pages") instanceof List<?> pages) {
          hasData |= !Set.of("statistics").containsAll(((Map<?, ?>) pages.getFirst()).keySet());
        }
      }
      return response;
    }

    private List<String> differences(String request, Function<Endpoint, Object> responses) {
      Object expected = responses.apply(reference);
      List<String> found = new ArrayList<>();
      for (Endpoint cluster : all.subList(1, all.size())) {
        TreeDifference.first(expected, responses.apply(cluster))
            .ifPresent(text -> found.add("%s: %s%n  %s".formatted(cluster, request, text)));
      }
      return found;
    }

    void finish() {
      if (!differences.isEmpty()) {
        List<String> shown = differences.stream().limit(DIFFERENCES_SHOWN).toList();
        throw new AssertionError(
            "%s: %d differences in %d requests%n%s"
                .formatted(test, differences.size(), requestCount, String.join("\n", shown)));
      }
      if (!test.options().contains("may-be-empty")) {
        assertThat(hasData).as("%s: some response has data", test).isTrue();
      }
    }
  }
}
