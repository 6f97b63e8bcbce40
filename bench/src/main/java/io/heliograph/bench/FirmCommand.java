package io.heliograph.bench;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.bench.firm.Dimension;
import io.heliograph.bench.firm.FirmBench;
import io.heliograph.bench.process.ReleaseBuild;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a large firm on one server. */
@Command(
    name = "firm",
    description =
        "600 services, 2 million series and 2,000 rules on one server, through an outage and a restart. Exits with 1 if a bound is missed.",
    mixinStandardHelpOptions = true)
final class FirmCommand implements Callable<Integer> {
  private static final double SMALL_SCALE = 0.02;

  /** The runs other than the outage. */
  static final class Mode {
    @Option(
        names = "--grow",
        split = ",",
        arity = "0..1",
        paramLabel = "DIMENSION",
        description =
            "measure each of these alone, at a tenth and at its full size (all): ${COMPLETION-CANDIDATES}")
    private @Nullable List<Dimension> grown;

    @Option(
        names = "--age",
        arity = "0..1",
        fallbackValue = "35",
        paramLabel = "DAYS",
        description = "move the server's clock through this many days of sparse data (35)")
    private @Nullable Integer days;

    @Option(names = "--shards", description = "compare the outage on one server and on two shards")
    private boolean comparesShards;
  }

  @Mixin private BenchOptions options = new BenchOptions();
  @ArgGroup private Mode mode = new Mode();

  @Option(
      names = "--scale",
      paramLabel = "SHARE",
      description = "the share of the full size (1; 0.02 with --quick, --age or --shards)")
  private @Nullable Double scale;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "the duration of the outage (300; 120 with --quick; 60 with --grow)")
  private @Nullable Integer seconds;

  @Option(
      names = "--viewers",
      paramLabel = "N",
      defaultValue = "30",
      description = "people with a page open (${DEFAULT-VALUE})")
  private int viewers;

  @Option(
      names = "--page-seconds",
      paramLabel = "N",
      defaultValue = "3",
      description = "the bound for a page load (${DEFAULT-VALUE}; use 5 on slow cores)")
  private int pageSeconds;

  @Option(
      names = "--release",
      paramLabel = "COMMIT",
      description = "measure this commit's server, for a comparison with --grow")
  private @Nullable String release;

  @Override
  public Integer call() throws Exception {
    List<Dimension> grown = mode.grown;
    Integer days = mode.days;
    double share =
        Objects.requireNonNullElse(
            scale, options.isQuick() || days != null || mode.comparesShards ? SMALL_SCALE : 1);
    int outageSeconds =
        Objects.requireNonNullElse(seconds, grown != null ? 60 : options.isQuick() ? 120 : 300);
    checkArgument(share > 0 && share <= 1, "--scale: %s (expected: above 0, and at most 1)", share);
    checkArgument(
        outageSeconds > 0 && viewers > 0 && (days == null || days > 0),
        "--seconds, --viewers and --age must be at least 1");
    if (scale != null
        || seconds != null
        || viewers < 30
        || (days != null && days < 35)
        || release != null
        || (grown != null && !grown.isEmpty())) {
      options.markPartial();
    }
    FirmBench bench =
        new FirmBench(
            server(),
            options.workDirectory("firm"),
            options.seed(),
            Duration.ofMinutes(grown != null ? 4 : 30),
            Duration.ofSeconds(outageSeconds));
    RunEnvironment environment =
        options.runEnvironment(
            "a simulated firm at scale %s, seed %d".formatted(share, options.seed()));
    Duration pageBound = Duration.ofSeconds(pageSeconds);
    if (grown != null) {
      return write(
          "firm-growth",
          "Each dimension of the firm alone",
          environment,
          bench.grow(grown.isEmpty() ? List.of(Dimension.values()) : grown));
    } else if (days != null) {
      return write(
          "firm-aged",
          "A server after weeks",
          environment,
          bench.age(share, days, options.chromium("firm"), pageBound));
    } else if (mode.comparesShards) {
      return write(
          "firm-shards",
          "The firm's outage on two shards",
          environment,
          bench.compareShards(share));
    }
    return write(
        "firm",
        "The firm's outage",
        environment,
        bench.run(share, viewers, options.chromium("firm"), pageBound));
  }

  private ServerCommandLine server() throws IOException, InterruptedException {
    return release == null
        ? BenchOptions.server()
        : ReleaseBuild.server(BenchOptions.root(), release, options.keptDirectory("release"));
  }

  private int write(String name, String title, RunEnvironment environment, Verdict verdict)
      throws IOException {
    options.write(name, title, environment, verdict.sections());
    return verdict.isMet() ? 0 : 1;
  }
}
