package io.heliograph.alertingruntime.detection;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.SplittableRandom;

/** The input of a {@link DetectionFixture}: an order service that calls a ledger service. */
final class TwoServices {

  /** A Tuesday. */
  static final long START = 1_766_448_000;

  private static final Operation POST = new Operation("ledger", "Post", "SPAN_KIND_SERVER");
  private static final Operation QUERY = new Operation("ledger", "SELECT", "SPAN_KIND_CLIENT");
  private static final Operation ORDER =
      new Operation("orders", "POST /orders", "SPAN_KIND_SERVER");

  private TwoServices() {}

  /** Their deterministic traffic; a fraction of the ledger's calls may fail. */
  static void receive(
      DetectionFixture server, long fromUnixSeconds, long toUnixSeconds, double failing) {
    receive(server, fromUnixSeconds, toUnixSeconds, failing, 0);
  }

  /** A part of the orders may fail as well. */
  static void receive(
      DetectionFixture server,
      long fromUnixSeconds,
      long toUnixSeconds,
      double failing,
      double rejected) {
    for (long hour = fromUnixSeconds; hour < toUnixSeconds; hour += 3_600) {
      SpanSeries series = new SpanSeries();
      long end = Math.min(toUnixSeconds, hour + 3_600);
      for (long at = hour; at < end; at += Step.SECONDS) {
        SplittableRandom random = new SplittableRandom(at);
        long calls = 180L + random.nextInt(40);
        long errors = failing > 0 ? (long) (failing * calls) : random.nextInt(3);
        long rejections = (long) (rejected * calls);
        series
            .spans(at, POST, calls - errors, errors, 8 + random.nextDouble())
            .spans(at, QUERY, 2 * calls, 0, 2 + random.nextDouble())
            .spans(at, ORDER, calls - rejections, rejections, 20 + random.nextDouble())
            .version(at, "ledger", "1.0")
            .call(at, "orders", "ledger");
      }
      server.receive(series, end);
    }
  }
}
