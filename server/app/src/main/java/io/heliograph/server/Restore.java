package io.heliograph.server;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.archive.Restoration;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The program that fills an empty data directory from the object store. */
@Command(
    name = "heliograph restore",
    description = {
      "Restores an empty data directory from object-store.url. Takes the settings of heliograph run.",
      "Does not modify the object store. Exit code: 0 restored, 1 failed, 2 usage error."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class Restore implements Callable<Integer> {

  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      description =
          "point in time to restore to, such as 2026-12-24T09:30:00Z (default: the latest)")
  private @Nullable String until;

  @Option(names = "--data-dir", paramLabel = "DIR", description = "directory for all stored data")
  private @Nullable String dataDirectory;

  @Mixin private final SettingOptions options = new SettingOptions();

  private Restore() {}

  /** Restores and exits. */
  public static void main(String[] arguments) {
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    CommandLine command = new CommandLine(new Restore());
    command.setParameterExceptionHandler((error, args) -> fail(error.getMessage(), EXIT_USAGE));
    command.setExecutionExceptionHandler(
        (error, line, result) -> fail(ConfigException.describe(error), EXIT_FAILED));
    System.exit(command.execute(arguments));
  }

  private static int fail(@Nullable Object error, int status) {
    System.err.println("heliograph: " + error);
    return status;
  }

  @Override
  public Integer call() throws InterruptedException {
    Optional<Instant> time;
    try {
      time = Optional.ofNullable(until).map(Restore::parse);
    } catch (DateTimeException | ArithmeticException e) {
      return fail(
          "--to: '" + until + "' (expected: a time with its zone, such as 2026-12-24T09:30:00Z)",
          EXIT_USAGE);
    }
    Settings settings =
        options.resolve(
            dataDirectory == null ? Map.of() : Map.of(ConfigKey.DATA_DIR, dataDirectory));
    Restoration.Outcome outcome = Restoration.run(settings, time);
    outcome.lines().forEach(System.out::println);
    System.out.println(
        "next: to replace the original, start once with --set object-store.take-over=true; to run"
            + " beside it, with --set object-store.read-only=true");
    if (outcome.isOfCluster()) {
      System.out.println(
          "next: with shards, restore one server of every other shard with the same --to. Start the"
              + " restored servers on new topics, then all others with empty data directories");
    }
    return 0;
  }

  private static Instant parse(String text) {
    Instant time = OffsetDateTime.parse(text.strip().replace(' ', 'T')).toInstant();
    var _ = UnixNanos.of(time);
    return time;
  }
}
