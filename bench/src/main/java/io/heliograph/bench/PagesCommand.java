package io.heliograph.bench;

import io.heliograph.bench.data.RequestItemCount;
import io.heliograph.bench.pages.Day;
import io.heliograph.bench.pages.Documents;
import io.heliograph.bench.pages.FirstLoads;
import io.heliograph.bench.pages.Recording;
import io.heliograph.bench.pages.Truth;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Opens every page of the UI over a day of data. */
@Command(
    name = "pages",
    description =
        "Every page of the UI in Chromium, over a day of data. Exits with 1 if a page fails, shows a wrong total or misses a bound.",
    mixinStandardHelpOptions = true)
final class PagesCommand implements Callable<Integer> {

  /** A hundredth of a day of the planned load. */
  private static final Truth FULL = new Truth(2_880_000, 36_000_000);

  private static final Truth QUICK = new Truth(6_000, 60_000);

  /** The options that describe the data of an earlier run. */
  static final class Filled {
    @Option(
        names = "--data-dir",
        paramLabel = "DIR",
        required = true,
        description = "a filled data directory to use; it gets three SLOs and a dashboard")
    private Path directory = Path.of("");

    @Option(
        names = "--from",
        paramLabel = "TIME",
        required = true,
        description = "the start of its data, such as 2027-01-01T00:00:00Z")
    private Instant from = Instant.EPOCH;

    @Option(names = "--to", paramLabel = "TIME", required = true, description = "the end")
    private Instant to = Instant.EPOCH;
  }

  /** Parses a count such as {@code 10M}. */
  static final class ItemsConverter implements ITypeConverter<RequestItemCount> {
    @Override
    public RequestItemCount convert(String value) {
      try {
        return RequestItemCount.parse(value);
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(e.getMessage());
      }
    }
  }

  @Mixin private BenchOptions options = new BenchOptions();

  @ArgGroup(exclusive = false)
  private @Nullable Filled filled;

  @Option(
      names = "--traces",
      paramLabel = "N",
      converter = ItemsConverter.class,
      description = "traces of 30 spans to send, or that --data-dir has (2880k)")
  private @Nullable RequestItemCount traces;

  @Option(
      names = "--records",
      paramLabel = "N",
      converter = ItemsConverter.class,
      description = "log records to send, or that --data-dir has (36M)")
  private @Nullable RequestItemCount records;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "a setting of the server that shows the pages, such as query.max-rows=1000000")
  private List<String> settings = new ArrayList<>();

  @Option(
      names = "--idle-timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      description = "how long to wait for the server's warm-up and merges (${DEFAULT-VALUE})")
  private int idleTimeoutSeconds;

  @Override
  public Integer call() throws Exception {
    Truth standard = options.isQuick() ? QUICK : FULL;
    Truth size =
        new Truth(
            traces == null ? standard.traces() : traces.items(),
            records == null ? standard.records() : records.items());
    if (filled != null) {
      if (!Files.isDirectory(filled.directory) || !filled.from.isBefore(filled.to)) {
        throw new IllegalArgumentException(
            "--data-dir %s, --from %s, --to %s (expected: an existing directory, and a start before the end)"
                .formatted(filled.directory, filled.from, filled.to));
      }
      return measure(filled.directory, new Day(filled.from, filled.to, size), "of an earlier run");
    }
    Path directory = options.workDirectory("pages-day");
    Day day;
    try (ServerUnderTest server =
        ServerUnderTest.start(BenchOptions.server(), directory, List.of())) {
      day = Day.fill(server, options.otlpload(), options.seed(), size, directory.resolve("set"));
    }
    Path data = directory.resolve("data");
    System.err.printf(
        "pages: to use this data again, pass --data-dir %s --from %s --to %s --traces %d --records %d%n",
        data, day.from(), day.to(), day.truth().traces(), day.truth().records());
    return measure(data, day, "from otlpload, seed " + options.seed());
  }

  private List<String> serverOptions() {
    return settings.stream().map(setting -> "--set=" + setting).toList();
  }

  private int measure(Path data, Day day, String origin) throws IOException, InterruptedException {
    RunEnvironment environment =
        options.runEnvironment("%s to %s, %s".formatted(day.from(), day.to(), origin));
    Verdict verdict = new Verdict();
    try (ServerUnderTest server =
        ServerUnderTest.start(
            BenchOptions.server(), options.keptDirectory("pages-server"), data, serverOptions())) {
      server.awaitCaughtUp();
      server.awaitAllApplied();
      Documents.put(server);
      boolean isIdle = server.process().awaitIdle(Duration.ofSeconds(idleTimeoutSeconds));
      Recording recording =
          options.chromium("pages").record(server.queryPort(), day.from(), day.to());
      String conditions =
          String.format(
              Locale.ROOT,
              "The server was restarted with default settings%s, and %s. It shares the cores with the browser.",
              settings.isEmpty() ? "" : " except " + String.join(", ", settings),
              isIdle ? "was idle" : "was **still busy** after " + idleTimeoutSeconds + " s");
      FirstLoads.report(recording, day.truth(), conditions, verdict);
    }
    options.write("pages", "Every page over a day of data", environment, verdict.sections());
    return verdict.isMet() ? 0 : 1;
  }
}
