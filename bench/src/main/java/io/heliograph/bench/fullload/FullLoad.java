package io.heliograph.bench.fullload;

import com.google.common.io.Closer;
import com.google.common.math.Quantiles;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Signal;
import io.heliograph.bench.pages.Chromium;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/**
 * Sends a constant load to a server with default settings. A user investigates from the third
 * minute on. One more repetition without queries then measures the CPU of ingestion alone.
 */
public final class FullLoad {

  /** The minutes before the first query. */
  public static final int QUIET_MINUTES = 2;

  private FullLoad() {}

  /**
   * @param directory an empty directory for the server's data and the senders' reports
   */
  public static Verdict run(
      ServerCommandLine command, Replay replay, int minutes, Chromium chromium, Path directory)
      throws IOException, InterruptedException {
    try (ServerUnderTest server =
            ServerUnderTest.start(command, directory, List.of(ServerUnderTest.SELF_TELEMETRY));
        Closer running = Closer.create();
        Background background = new Background()) {
      var _ = replay.sendPast(server, directory);
      Investigation user = Investigation.record(server, replay, chromium);
      Map<Signal, MeasuredProcess> senders = new EnumMap<>(Signal.class);
      for (Signal signal : Signal.values()) {
        // More loops than the run takes, even if its last queries time out.
        MeasuredProcess sender = replay.send(server, signal, 0, minutes + 30, directory);
        running.register(sender::close);
        senders.put(signal, sender);
      }
      long endNanos = System.nanoTime() + replay.minute().multipliedBy(minutes).toNanos();
      Future<ResourceUse> use =
          background.start(
              () -> ResourceUse.measure(server.process(), replay.minute(), background::isOver));
      Future<List<Double>> freshness =
          background.start(() -> SpanProbes.measure(server, background::isOver));
      Thread.sleep(replay.minute().multipliedBy(QUIET_MINUTES));
      user.runUntil(() -> System.nanoTime() - endNanos >= 0);
      long cpuNanos = server.process().cpuNanos();
      Thread.sleep(replay.loop());
      double cores = (double) (server.process().cpuNanos() - cpuNanos) / replay.loop().toNanos();
      List<Double> delays = background.finish(freshness);
      double p95 = Quantiles.percentiles().index(95).compute(delays);
      ResourceUse resources = background.finish(use);

      Verdict verdict = new Verdict();
      verdict.add("duration", minutes, "min");
      addRates(senders, replay.share(), verdict);
      verdict.atMost("slowest median of the overviews", user.overviewMedianSeconds(), "s", 1);
      verdict.atMost("slowest median", user.slowestMedianSeconds(), "s", 2);
      user.report(verdict);
      verdict.atMost("freshness p95", p95, "s", 2);
      verdict.atMost("peak RSS without mapped files", resources.peakMegabytes(), "MB", 4_000);
      verdict.atMost("its growth in the last third", resources.lateGrowthPercent(), "%", 10);
      verdict.atMost("ingestion alone", cores, "cores", 1);
      verdict.addDetails(SpanProbes.section(delays, replay.minute()));
      verdict.addDetails(resources.section());
      return verdict;
    }
  }

  /** Stops the senders. A server that slowed them down was not under the full load. */
  private static void addRates(Map<Signal, MeasuredProcess> senders, double share, Verdict verdict)
      throws IOException, InterruptedException {
    for (MeasuredProcess sender : senders.values()) {
      sender.stop();
    }
    List<Figure> exports = new ArrayList<>();
    for (Map.Entry<Signal, MeasuredProcess> sender : senders.entrySet()) {
      Replay.Sent sent = Replay.await(sender.getValue());
      double rate = sent.perSecond();
      switch (sender.getKey()) {
        case TRACES ->
            verdict.atLeast(
                "spans", rate, "per second", Math.round(0.95 * share * Replay.SPANS_PER_SECOND));
        case LOGS ->
            verdict.atLeast(
                "log records",
                rate,
                "per second",
                Math.round(0.95 * share * Replay.RECORDS_PER_SECOND));
        case METRICS -> verdict.add("data points", rate, "per second");
      }
      String name = DataSet.nameOf(sender.getKey());
      exports.add(Figure.of(name, "acknowledgement p99", sent.ackP99Millis(), "ms"));
      exports.add(Figure.of(name, "retries", (double) sent.retries(), ""));
      exports.add(
          Figure.of(
              name, "items rejected, or still retried at the end", (double) sent.dropped(), ""));
    }
    verdict.addDetails(new Section("Exports", exports, List.of()));
  }
}
