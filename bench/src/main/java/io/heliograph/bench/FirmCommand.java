package io.heliograph.bench;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.bench.firm.Firm;
import io.heliograph.bench.firm.Outage;
import io.heliograph.bench.pages.Chromium;
import io.heliograph.bench.result.RunEnvironment;
import io.heliograph.bench.result.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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
  private static final double QUICK_SCALE = 0.02;

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--scale",
      paramLabel = "SHARE",
      description = "the share of the full size (1; 0.02 with --quick)")
  private @Nullable Double scale;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      description = "the duration of the outage (300; 120 with --quick)")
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

  @Override
  public Integer call() throws Exception {
    double share = Objects.requireNonNullElse(scale, options.isQuick() ? QUICK_SCALE : 1);
    int outageSeconds = Objects.requireNonNullElse(seconds, options.isQuick() ? 120 : 300);
    checkArgument(share > 0 && share <= 1, "--scale: %s (expected: above 0, and at most 1)", share);
    checkArgument(outageSeconds > 0 && viewers > 0, "--seconds and --viewers must be at least 1");
    if (scale != null || seconds != null || viewers < 30) {
      options.markPartial();
    }
    Path directory = options.workDirectory("firm").resolve("firm");
    RunEnvironment environment =
        options.runEnvironment(
            "a simulated firm at scale %s, seed %d".formatted(share, options.seed()));
    Chromium chromium = options.chromium("firm");
    Verdict verdict = new Verdict();
    try (Firm firm = new Firm(BenchOptions.server(), directory, share, options.seed())) {
      firm.fill();
      new Outage(firm, chromium, verdict)
          .run(viewers, Duration.ofSeconds(outageSeconds), Duration.ofSeconds(pageSeconds));
    }
    options.write("firm", "The firm's outage", environment, verdict.sections());
    return verdict.isMet() ? 0 : 1;
  }
}
