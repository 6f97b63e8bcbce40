package io.heliograph.server;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.warmup.WarmUp;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The main program: reads the configuration and runs the server until it is stopped. */
@Command(
    name = "heliograph run",
    description = "Receives OTLP and serves queries until stopped.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class Heliograph implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(Heliograph.class);

  private static final int EXIT_OK = 0;
  private static final int EXIT_FAILED = 1;
  private static final int EXIT_USAGE = 2;

  @Option(names = "--data-dir", paramLabel = "DIR", description = "directory for all stored data")
  private @Nullable String dataDirectory;

  @Option(names = "--otlp-grpc-address", paramLabel = "HOST:PORT")
  private @Nullable String otlpGrpcAddress;

  @Option(names = "--otlp-http-address", paramLabel = "HOST:PORT")
  private @Nullable String otlpHttpAddress;

  @Option(names = "--query-address", paramLabel = "HOST:PORT")
  private @Nullable String queryAddress;

  @Mixin private final SettingOptions options = new SettingOptions();

  /** Listens from the start. A signal during startup causes a reload once the server is ready. */
  private final Hangups hangups = Hangups.listen();

  private Heliograph() {}

  /** Runs the server; returns only through {@link System#exit} or a signal. */
  public static void main(String[] arguments) {
    // The JDK reads this property when it creates the first virtual thread.
    System.getProperties()
        .putIfAbsent(
            "jdk.virtualThreadScheduler.parallelism",
            Integer.toString(ProcessBudget.OF_THIS_PROCESS.carrierThreads()));
    // gRPC and Lucene use JDK logging; route it through SLF4J for uniform format and filtering.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
    CommandLine command = new CommandLine(new Heliograph());
    command.setParameterExceptionHandler((error, args) -> {
      System.err.println("heliograph: " + error.getMessage());
      return EXIT_USAGE;
    });
    command.setExecutionExceptionHandler((error, line, result) -> {
      if (error instanceof ConfigException) {
        System.err.println("heliograph: " + error.getMessage());
      } else {
        log.error("the server failed", error);
      }
      return EXIT_FAILED;
    });
    int status = command.execute(arguments);
    if (status != EXIT_OK || command.isUsageHelpRequested() || command.isVersionHelpRequested()) {
      System.exit(status);
    }
  }

  @Override
  public void run() {
    Settings settings = options.resolve(commandLineKeys());
    PauseLog.start();
    HeliographServer server = HeliographServer.start(settings);
    // A clean stop would write checkpoints over the files of the other process.
    var _ = server.lockLost().thenRun(() -> Runtime.getRuntime().halt(EXIT_FAILED));
    HeapGrowth.limit(server.columnCache()::sizeBytes);
    WarmUp warmUp = server.newWarmUp(settings);
    Runtime.getRuntime()
        .addShutdownHook(
            Thread.ofPlatform()
                .name("stop")
                .unstarted(() -> {
                  warmUp.close();
                  int status = stop(server);
                  // The JVM would report the signal that ended it; a clean stop is a success.
                  Runtime.getRuntime().halt(status);
                }));
    warmUp.start(IdleMemory.start(server.columnCache()::sizeBytes)::release);
    try {
      while (true) {
        hangups.await();
        server.reload(() -> options.resolve(commandLineKeys()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static int stop(HeliographServer server) {
    try {
      server.close();
      return EXIT_OK;
    } catch (RuntimeException e) {
      log.error("the server did not stop cleanly", e);
      return EXIT_FAILED;
    }
  }

  private Map<ConfigKey, String> commandLineKeys() {
    Map<ConfigKey, String> keys = new LinkedHashMap<>();
    put(keys, ConfigKey.DATA_DIR, dataDirectory);
    put(keys, ConfigKey.OTLP_GRPC_ADDRESS, otlpGrpcAddress);
    put(keys, ConfigKey.OTLP_HTTP_ADDRESS, otlpHttpAddress);
    put(keys, ConfigKey.QUERY_ADDRESS, queryAddress);
    return keys;
  }

  private static void put(Map<ConfigKey, String> keys, ConfigKey key, @Nullable String value) {
    if (value != null) {
      keys.put(key, value);
    }
  }
}
