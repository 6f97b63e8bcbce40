package io.heliograph.bench.query;

import io.heliograph.testkit.hostile.HostileRequest;
import io.heliograph.testkit.hostile.HostileRequests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;

/**
 * Sends hostile queries concurrently until closed. Each worker sends its next query when the
 * previous one ends. Thread-safe.
 */
final class HostileQueryLoad implements AutoCloseable {

  /** The number of distinct requests, enough to include every kind. */
  private static final int REQUESTS = 100;

  /** The status recorded when a connection ends before the response is complete. */
  private static final int BROKEN = 0;

  private final String queryPort;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<Integer, LongAdder> outcomes = new ConcurrentSkipListMap<>();
  private final List<Thread> clients = new ArrayList<>();
  private volatile boolean isOver;

  private HostileQueryLoad(String queryPort) {
    this.queryPort = queryPort;
  }

  /** Starts {@code count} query workers and the same number of live tails. */
  static HostileQueryLoad start(String queryPort, long seed, int count) {
    HostileQueryLoad load = new HostileQueryLoad(queryPort);
    SplittableRandom random = new SplittableRandom(seed);
    List<HostileRequest> requests = HostileRequests.some(random, REQUESTS);
    for (int i = 0; i < count; i++) {
      int first = i * REQUESTS / count;
      HostileRequest tail = HostileRequests.tail(random);
      load.clients.add(Thread.ofVirtual().start(() -> load.sendRequests(requests, first)));
      load.clients.add(Thread.ofVirtual().start(() -> load.sendRequests(tail)));
    }
    return load;
  }

  private void sendRequests(List<HostileRequest> requests, int first) {
    for (int next = first; !isOver; next++) {
      sendRequests(requests.get(next % requests.size()));
    }
  }

  private void sendRequests(HostileRequest hostile) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(queryPort + hostile.path()));
    if (!hostile.contentType().isEmpty()) {
      request
          .header("content-type", hostile.contentType())
          .POST(HttpRequest.BodyPublishers.ofString(hostile.body()));
    }
    int status;
    try {
      status = http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      status = BROKEN;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    }
    if (!isOver) {
      outcomes.computeIfAbsent(status, ignored -> new LongAdder()).increment();
    }
  }

  /** Returns the request counts by HTTP status, with 0 for a broken connection. */
  Map<Integer, LongAdder> outcomes() {
    return outcomes;
  }

  @Override
  public void close() {
    isOver = true;
    http.shutdownNow();
    clients.forEach(Thread::interrupt);
  }
}
