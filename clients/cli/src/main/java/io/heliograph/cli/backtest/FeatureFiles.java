package io.heliograph.cli.backtest;

import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads steps from the files in a directory. {@code features.csv.gz} or {@code features.csv}
 * contains the span counts, {@code calls.csv} the calls between services, and {@code deploys.csv}
 * the deployments. The last two files are optional.
 */
final class FeatureFiles implements StepSource {

  private static final String FEATURES =
      "unix_seconds,service,operation,spans,errors,sum_log_millis";

  /** The extended header, which adds the role, and a histogram or a resource's utilization. */
  private static final String ALL_FEATURES = FEATURES + ",role,detail";

  private static final String CALLS = "caller,callee";
  private static final String DEPLOYS = "unix_seconds,service";

  private final Path features;
  private final List<Step.Call> calls;
  private final List<Deploy> deploys;
  private final Map<String, Operation> operations = new HashMap<>();

  private record Deploy(long unixSeconds, String service) {}

  /**
   * One line of the features file.
   *
   * @param share a resource's utilization; NaN for other roles
   */
  private record Row(long unixSeconds, Step.Counts counts, double share) {}

  private FeatureFiles(Path features, List<Step.Call> calls, List<Deploy> deploys) {
    this.features = features;
    this.calls = calls;
    this.deploys = deploys;
  }

  static FeatureFiles open(Path directory) throws IOException {
    Path compressed = directory.resolve("features.csv.gz");
    Path plain = directory.resolve("features.csv");
    if (!Files.exists(compressed) && !Files.exists(plain)) {
      throw new NoSuchFileException(compressed.toString());
    }
    return new FeatureFiles(
        Files.exists(compressed) ? compressed : plain,
        calls(directory.resolve("calls.csv")),
        deploys(directory.resolve("deploys.csv")));
  }

  private static List<Step.Call> calls(Path file) throws IOException {
    List<Step.Call> calls = new ArrayList<>();
    if (!Files.exists(file)) {
      return calls;
    }
    try (CsvLines lines = CsvLines.open(file, CALLS)) {
      for (String line = lines.next(); line != null; line = lines.next()) {
        int comma = line.indexOf(',');
        if (comma <= 0 || comma == line.length() - 1) {
          throw lines.wrong(line);
        }
        calls.add(new Step.Call(line.substring(0, comma), line.substring(comma + 1)));
      }
    }
    return calls;
  }

  private static List<Deploy> deploys(Path file) throws IOException {
    List<Deploy> deploys = new ArrayList<>();
    if (!Files.exists(file)) {
      return deploys;
    }
    try (CsvLines lines = CsvLines.open(file, DEPLOYS)) {
      for (String line = lines.next(); line != null; line = lines.next()) {
        int comma = line.indexOf(',');
        if (comma <= 0 || comma == line.length() - 1) {
          throw lines.wrong(line);
        }
        deploys.add(new Deploy(seconds(lines, line, comma), line.substring(comma + 1)));
      }
    }
    deploys.sort((a, b) -> Long.compare(a.unixSeconds(), b.unixSeconds()));
    return deploys;
  }

  private static long seconds(CsvLines lines, String line, int end) throws FeatureFileException {
    try {
      long seconds = Long.parseLong(line, 0, end, 10);
      if (seconds > 0 && seconds % Step.SECONDS == 0) {
        return seconds;
      }
    } catch (NumberFormatException e) {
      // Reported by the exception below.
    }
    throw lines.wrong(line, "a Unix time in seconds that is a multiple of " + Step.SECONDS);
  }

  @Override
  public long firstUnixSeconds() throws IOException {
    try (CsvLines lines = CsvLines.open(features, FEATURES, ALL_FEATURES)) {
      Row row = next(lines, 0);
      return row == null ? 0 : row.unixSeconds();
    }
  }

  @Override
  public long lastUnixSeconds() throws IOException {
    long last = 0;
    try (CsvLines lines = CsvLines.open(features, FEATURES, ALL_FEATURES)) {
      for (String line = lines.next(); line != null; line = lines.next()) {
        int comma = line.indexOf(',');
        last = seconds(lines, line, Math.max(0, comma));
      }
    }
    return last;
  }

  /**
   * @throws FeatureFileException if a line is malformed
   */
  @Override
  public void forEach(Consumer<Step> consumer) throws IOException {
    int deploy = 0;
    try (CsvLines lines = CsvLines.open(features, FEATURES, ALL_FEATURES)) {
      Row row = next(lines, 0);
      while (row != null) {
        long now = row.unixSeconds();
        List<Step.Counts> counts = new ArrayList<>();
        List<Step.Usage> usages = new ArrayList<>();
        for (; row != null && row.unixSeconds() == now; row = next(lines, now)) {
          if (Double.isNaN(row.share())) {
            counts.add(row.counts());
          } else {
            usages.add(new Step.Usage(row.counts().operation(), row.share()));
          }
        }
        List<Step.Deploy> stepDeploys = new ArrayList<>();
        for (; deploy < deploys.size() && deploys.get(deploy).unixSeconds() <= now; deploy++) {
          stepDeploys.add(
              new Step.Deploy(deploys.get(deploy).service(), "version " + (deploy + 1)));
        }
        consumer.accept(new Step(now, counts, calls, stepDeploys, usages, false));
      }
    }
  }

  /** Parses the next row. An operation name may contain commas. */
  private @Nullable Row next(CsvLines lines, long last) throws IOException {
    String line = lines.next();
    if (line == null) {
      return null;
    }
    if (!lines.header().equals(ALL_FEATURES)) {
      return row(lines, line, last);
    }
    int detail = line.lastIndexOf(',');
    int role = line.lastIndexOf(',', detail - 1);
    if (role < 0) {
      throw lines.wrong(line);
    }
    Row row = row(lines, line.substring(0, role), last);
    try {
      return withDetail(row, line.substring(role + 1, detail), line.substring(detail + 1));
    } catch (IllegalArgumentException e) {
      throw lines.wrong(
          line, "a known role, then a histogram such as -13:5 90 4, or the use of a resource");
    }
  }

  private static Row withDetail(Row row, String role, String detail) {
    Step.Counts counts = row.counts();
    Operation operation =
        new Operation(counts.operation().service(), counts.operation().name(), role);
    boolean isResource = operation.role() == Operation.Role.RESOURCE;
    double share = isResource ? Double.parseDouble(detail) : Double.NaN;
    if (!operation.role().kind().equals(role) || isResource != Double.isFinite(share)) {
      throw new IllegalArgumentException(role);
    }
    DurationCounts durations =
        isResource || detail.isEmpty() ? DurationCounts.NONE : histogram(detail);
    return new Row(
        row.unixSeconds(),
        new Step.Counts(
            operation, counts.spans(), counts.errors(), counts.sumLogMillis(), durations),
        share);
  }

  private static DurationCounts histogram(String text) {
    int colon = text.indexOf(':');
    long[] counts =
        Arrays.stream(text.substring(colon + 1).split(" ", -1))
            .mapToLong(Long::parseLong)
            .toArray();
    if (colon <= 0 || Arrays.stream(counts).anyMatch(count -> count < 0)) {
      throw new IllegalArgumentException(text);
    }
    return DurationCounts.of(Integer.parseInt(text, 0, colon, 10), counts);
  }

  private Row row(CsvLines lines, String line, long last) throws FeatureFileException {
    int service = line.indexOf(',');
    int operation = line.indexOf(',', service + 1);
    int logs = line.lastIndexOf(',');
    int errors = line.lastIndexOf(',', logs - 1);
    int spans = line.lastIndexOf(',', errors - 1);
    if (service < 0 || operation < 0 || spans <= operation) {
      throw lines.wrong(line);
    }
    long now = seconds(lines, line, service);
    if (now < last) {
      throw lines.wrong(line, "lines sorted by time");
    }
    try {
      long spanCount = Long.parseLong(line, spans + 1, errors, 10);
      long errorCount = Long.parseLong(line, errors + 1, logs, 10);
      double sumLogMillis = Double.parseDouble(line.substring(logs + 1));
      if (errorCount < 0 || errorCount > spanCount || !Double.isFinite(sumLogMillis)) {
        throw lines.wrong(line, "spans, no more errors than spans, and a finite sum");
      }
      Operation named = operation(line, service, spans);
      return new Row(now, new Step.Counts(named, spanCount, errorCount, sumLogMillis), Double.NaN);
    } catch (NumberFormatException e) {
      throw lines.wrong(line);
    }
  }

  /** Interns operations, because there are millions of lines but few distinct operations. */
  private Operation operation(String line, int service, int end) {
    return operations.computeIfAbsent(
        line.substring(service + 1, end),
        name -> {
          int comma = name.indexOf(',');
          return new Operation(name.substring(0, comma), name.substring(comma + 1), "");
        });
  }
}
