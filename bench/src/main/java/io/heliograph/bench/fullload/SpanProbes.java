package io.heliograph.bench.fullload;

import com.google.common.collect.Lists;
import io.grpc.StatusRuntimeException;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.load.OtlpTarget;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Measures freshness at a low cost to the server. A span is due every two seconds, whether or not
 * earlier ones were found, so a long delay counts for every span that it affects. Confined to one
 * thread.
 */
final class SpanProbes {

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(100);

  private SpanProbes() {}

  /** Returns the seconds from each span's due time until a read found it, or until the end. */
  static List<Double> measure(ServerUnderTest server, BooleanSupplier isOver)
      throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    long startNanos = System.nanoTime();
    long sent = 0;
    try (OtlpTarget target = server.httpTarget();
        HeliographClient client = server.client()) {
      while (!isOver.getAsBoolean()) {
        while (age(startNanos, sent) >= 0 && isAcknowledged(target, sent)) {
          sent++;
        }
        // Spans become visible in the order of the log, so only the oldest is polled.
        while (seconds.size() < sent && isFound(client, seconds.size())) {
          seconds.add(age(startNanos, seconds.size()));
        }
        Thread.sleep(POLL);
      }
    }
    while (age(startNanos, seconds.size()) >= 0) {
      seconds.add(age(startNanos, seconds.size()));
    }
    return seconds;
  }

  /** The longest of the times from {@link #measure} in each minute. */
  static Section section(List<Double> seconds, Duration minute) {
    List<Figure> figures = new ArrayList<>();
    for (List<Double> ofMinute : Lists.partition(seconds, (int) minute.dividedBy(INTERVAL))) {
      String name = "minute " + (figures.size() + 1);
      figures.add(Figure.of("slowest", name, Collections.max(ofMinute), "s"));
    }
    return new Section("Freshness", figures, List.of());
  }

  private static double age(long startNanos, long index) {
    return (System.nanoTime() - startNanos - index * INTERVAL.toNanos()) / 1e9;
  }

  private static Probe probe(long index) {
    return new Probe(index + 1);
  }

  private static boolean isAcknowledged(OtlpTarget target, long index) throws InterruptedException {
    try {
      return target.send(Signal.TRACES, probe(index).request(), 0)
          == OtlpTarget.Outcome.ACKNOWLEDGED;
    } catch (IOException e) {
      System.err.println("full-load: sending a probe failed and is retried: " + e);
      return false;
    }
  }

  private static boolean isFound(HeliographClient client, long index) {
    try {
      return probe(index).isFound(client);
    } catch (StatusRuntimeException e) {
      System.err.println("full-load: reading a probe failed and is retried: " + e);
      return false;
    }
  }
}
