package io.heliograph.bench.start;

import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.Ports;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.kafkabrokers.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures the time from process start to the first 200 from {@code /readyz}. Each run uses an
 * empty directory and the default configuration. Then measures the last server's idle memory.
 * Confined to one thread.
 */
public final class StartBench {

  private static final String SUBJECT = "Heliograph";
  private static final double NANOS_PER_MILLI = 1e6;

  private final ServerCommandLine server;
  private final Path work;
  private final int starts;
  private final Duration idle;

  /**
   * @param work an empty directory for the servers' data
   * @param starts the number of starts, of which the median is reported
   * @param idle the idle time before memory is measured
   */
  public StartBench(ServerCommandLine server, Path work, int starts, Duration idle) {
    this.server = server;
    this.work = work;
    this.starts = starts;
    this.idle = idle;
  }

  public Section run() throws IOException, InterruptedException {
    double[] readyMillis = new double[starts];
    double[] cpuMillis = new double[starts];
    double idleMegabytes = Double.NaN;
    double idleCpuPercent = Double.NaN;
    for (int i = 0; i < starts; i++) {
      System.err.println("start: " + (i + 1) + " of " + starts);
      int queryPort = ReservedPorts.next();
      long startNanos = System.nanoTime();
      try (MeasuredProcess process = start(work.resolve("start-" + i), queryPort)) {
        Ports.awaitOk(process, queryPort, "/readyz");
        readyMillis[i] = (System.nanoTime() - startNanos) / NANOS_PER_MILLI;
        long cpuNanos = process.cpuTime().nanos();
        cpuMillis[i] = cpuNanos / NANOS_PER_MILLI;
        if (i == starts - 1) {
          TimeUnit.NANOSECONDS.sleep(idle.toNanos());
          idleMegabytes = process.residentMegabytes();
          idleCpuPercent = 100.0 * (process.cpuTime().nanos() - cpuNanos) / idle.toNanos();
        }
      }
    }
    return new Section(
        "Start on an empty directory",
        List.of(
            figure("start to ready, median", median(readyMillis), "ms").withTarget("< 2000"),
            figure("start to ready, longest", Arrays.stream(readyMillis).max().orElse(0), "ms"),
            figure("CPU until ready, median", median(cpuMillis), "ms"),
            figure("idle RSS", idleMegabytes, "MB").withTarget("<= 300"),
            figure("idle CPU", idleCpuPercent, "% of a core")),
        List.of(
            starts + " starts.",
            "Memory " + idle.toSeconds() + " s after it was ready, nothing sent.",
            "Its own telemetry is on, as it is without configuration."));
  }

  private MeasuredProcess start(Path directory, int queryPort) throws IOException {
    Files.createDirectories(directory);
    return MeasuredProcess.start(
        server.with(
            List.of(
                "--data-dir=" + directory.resolve("data"),
                "--otlp-grpc-address=127.0.0.1:0",
                "--otlp-http-address=127.0.0.1:0",
                "--query-address=127.0.0.1:" + queryPort)),
        directory.resolve("server.out"));
  }

  private static Figure figure(String measure, double value, String unit) {
    return Figure.of(SUBJECT, measure, value, unit);
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
