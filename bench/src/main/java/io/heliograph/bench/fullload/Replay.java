package io.heliograph.bench.fullload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.ingestlog.Signal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One generated minute of telemetry, which otlpload sends repeatedly in real time, with new
 * timestamps and IDs. Immutable.
 *
 * @param share 1 is the average load of the capacity plan
 * @param minute the length of the data, and the unit of all phases; shorter in a smoke test
 * @param loop the time that one repetition takes
 */
public record Replay(Otlpload otlpload, Path data, double share, Duration minute, Duration loop) {

  static final double SPANS_PER_SECOND = 93_000;
  static final double RECORDS_PER_SECOND = 35_000;
  private static final double SERIES = 500_000;
  private static final int SAMPLES_PER_MINUTE = 4;
  private static final int SPANS_PER_TRACE = 30;

  /** The last traces and batches of a repetition end this long after its minute. */
  private static final Duration TAIL = Duration.ofSeconds(12);

  /** The totals that a sender reports. */
  record Sent(long items, double perSecond, long retries, long dropped, double ackP99Millis) {}

  /** Generates the data in {@code directory}, unless an earlier run has. */
  public static Replay of(
      Otlpload otlpload, Path directory, double share, Duration minute, long seed)
      throws IOException, InterruptedException {
    Path data = directory.resolve("%ds-x%s-seed%d".formatted(minute.toSeconds(), share, seed));
    Path manifest = data.resolve("manifest.json");
    if (!Files.exists(manifest)) {
      System.err.println("full-load: generating " + data);
      double seconds = share * minute.plus(TAIL).toSeconds();
      otlpload.run(
          List.of(
              "gen",
              "-seed=" + seed,
              "-span=" + minute.toSeconds() + "s",
              "-traces=" + Math.round(SPANS_PER_SECOND * seconds / SPANS_PER_TRACE),
              "-logs=" + Math.round(RECORDS_PER_SECOND * seconds),
              "-series=" + Math.round(SERIES * share),
              "-samples-per-series=" + SAMPLES_PER_MINUTE,
              "-interval=" + minute.toMillis() / SAMPLES_PER_MINUTE + "ms",
              "-batch-delay=5s",
              "-out=" + data));
    }
    JsonNode times = new ObjectMapper().readTree(manifest.toFile());
    long nanos =
        times.required("end_unix_nano").asLong() - times.required("start_unix_nano").asLong();
    // As otlpload rounds it.
    Duration loop = Duration.ofSeconds(Duration.ofNanos(nanos).toSeconds() + 2);
    return new Replay(otlpload, data, share, minute, loop);
  }

  /**
   * Starts a sender, which retries like an exporter with a large queue. The caller closes it.
   *
   * @param firstLoop selects the IDs; two senders of a signal need disjoint ranges of loops
   * @param directory for the sender's report
   */
  MeasuredProcess send(
      ServerUnderTest server, Signal signal, int firstLoop, int loops, Path directory)
      throws IOException {
    String name = DataSet.nameOf(signal);
    return otlpload.start(
        List.of(
            "send",
            "-in=" + data,
            "-signal=" + name,
            "-grpc=127.0.0.1:" + server.grpcPort(),
            "-rate-of-time=1",
            "-shift=start-now",
            "-retry-for=10m",
            "-first-ids=" + firstLoop,
            "-loops=" + loops),
        directory.resolve(name + "-" + firstLoop + ".json"));
  }

  /** Waits for a sender to exit, and reads its report. */
  static Sent await(MeasuredProcess sender) throws IOException, InterruptedException {
    JsonNode report = new ObjectMapper().readTree(sender.awaitOutput());
    return new Sent(
        report.required("items").asLong(),
        report.required("items_per_s").asDouble(),
        report.required("retries").asLong(),
        report.required("failed_items").asLong() + report.required("rejected_items").asLong(),
        report.path("latency").path("p99_ms").asDouble(Double.NaN));
  }
}
