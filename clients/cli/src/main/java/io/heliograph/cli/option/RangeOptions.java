package io.heliograph.cli.option;

import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.text.TimeParser;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options for a command's time range. */
public final class RangeOptions {

  private final Environment environment;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "start of the time range: 15m, 2h (before now), or a time in UTC such as 2026-10-02T09:30")
  private @Nullable String since;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description = "end of the time range, as --since (default: now)")
  private @Nullable String until;

  public RangeOptions(Environment environment) {
    this.environment = environment;
  }

  public boolean isGiven() {
    return since != null || until != null;
  }

  /** The given range; without {@code --since}, all retained data. */
  public TimeRange range() {
    Instant now = environment.clock().instant();
    return TimeRanges.of(
        since == null ? 0 : time("since", since, now),
        until == null ? 0 : time("until", until, now));
  }

  /**
   * Returns a range with both bounds set. Without {@code --since}, its length is {@code
   * defaultLength}.
   */
  public TimeRange boundedRange(Duration defaultLength) {
    Instant now = environment.clock().instant();
    long end = until == null ? TimeParser.unixNanos(now) : time("until", until, now);
    long start =
        since == null ? Math.max(1, end - defaultLength.toNanos()) : time("since", since, now);
    if (start >= end) {
      throw rejection("since: '" + since + "' (expected: before the end of the range)");
    }
    return TimeRanges.of(start, end);
  }

  private long time(String name, String text, Instant now) {
    try {
      return TimeParser.time(text, now);
    } catch (IllegalArgumentException e) {
      throw rejection(name + ": " + e.getMessage());
    }
  }

  private ParameterException rejection(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
