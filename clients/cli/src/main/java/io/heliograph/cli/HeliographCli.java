package io.heliograph.cli;

import com.google.common.collect.ImmutableMap;
import io.grpc.StatusRuntimeException;
import io.heliograph.cli.alert.AlertsCommand;
import io.heliograph.cli.alert.SilenceCommand;
import io.heliograph.cli.apply.ApplyCommand;
import io.heliograph.cli.apply.ExportDocumentsCommand;
import io.heliograph.cli.backtest.BacktestCommand;
import io.heliograph.cli.completion.CompleteCommand;
import io.heliograph.cli.completion.CompletionCommand;
import io.heliograph.cli.deletion.DeleteCommand;
import io.heliograph.cli.document.DocumentsCommand;
import io.heliograph.cli.document.SecretsCommand;
import io.heliograph.cli.document.TeamsCommand;
import io.heliograph.cli.log.LogsCommand;
import io.heliograph.cli.mcp.McpCommand;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.OutputClosedException;
import io.heliograph.cli.option.ReportsOwnGaps;
import io.heliograph.cli.prometheus.PrometheusOptions;
import io.heliograph.cli.retention.RetentionCommand;
import io.heliograph.cli.rule.RulesCommand;
import io.heliograph.cli.shard.ShardsCommand;
import io.heliograph.cli.slo.SlosCommand;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.token.TokensCommand;
import io.heliograph.cli.token.WhoamiCommand;
import io.heliograph.cli.transfer.ExportCommand;
import io.heliograph.cli.transfer.ImportCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/** The entry point of the command-line client. */
@Command(name = "heliograph", description = "Queries a Heliograph server.")
public final class HeliographCli {

  /**
   * A strong reference, so that garbage collection does not reset the log level. gRPC logging is
   * off because its errors are also reported as statuses.
   */
  private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

  private static final ImmutableMap<String, Function<Environment, Object>> SUBCOMMANDS =
      ImmutableMap.<String, Function<Environment, Object>>builder()
          .put("trace", TraceCommand::new)
          .put("traces", TracesCommand::new)
          .put("logs", LogsCommand::new)
          .put("metrics", MetricsCommand::new)
          .put("analyze", AnalyzeCommand::new)
          .put("profile", ProfileCommand::new)
          .put("hosts", HostsCommand::new)
          .put("pods", PodsCommand::new)
          .put("clocks", ClocksCommand::new)
          .put("latency", LatencyCommand::new)
          .put("services", ServicesCommand::new)
          .put("dependencies", DependenciesCommand::new)
          .put("changes", ChangesCommand::new)
          .put("errors", ErrorsCommand::new)
          .put("incidents", IncidentsCommand::new)
          .put("incident", IncidentCommand::new)
          .put("alerts", AlertsCommand::new)
          .put("silence", SilenceCommand::new)
          .put("detection", DetectionCommand::new)
          .put("calendar", CalendarCommand::new)
          .put("slos", SlosCommand::of)
          .put("explain", ExplainCommand::new)
          .put("compare", CompareCommand::new)
          .put("correlate", CorrelateCommand::new)
          .put("patterns", PatternsCommand::new)
          .put("attributes", AttributesCommand::new)
          .put("plan", PlanCommand::new)
          .put("slow-queries", SlowQueriesCommand::new)
          .put("usage", UsageCommand::new)
          .put("limits", LimitsCommand::new)
          .put("servers", ServersCommand::new)
          .put("shards", ShardsCommand::of)
          .put("export", ExportCommand::new)
          .put(
              "import",
              environment -> new ImportCommand(environment, new PrometheusOptions(environment)))
          .put("mcp", environment -> new McpCommand(environment, McpTools::all))
          .put(
              "documents",
              environment ->
                  DocumentsCommand.of(environment)
                      .addSubcommand(new ExportDocumentsCommand(environment)))
          .put("apply", ApplyCommand::new)
          .put("retention", RetentionCommand::of)
          .put("delete", DeleteCommand::of)
          .put("secrets", SecretsCommand::new)
          .put("teams", TeamsCommand::of)
          .put("tokens", TokensCommand::of)
          .put("whoami", WhoamiCommand::new)
          .put("rules", _ -> new RulesCommand())
          .put("backtest", BacktestCommand::new)
          .put("completion", _ -> new CompletionCommand())
          .put("complete", CompleteCommand::new)
          .buildOrThrow();

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help")
  @SuppressWarnings("unused") // read by picocli
  private boolean isHelpWanted;

  private HeliographCli() {}

  /** Runs a command and exits with its status. */
  public static void main(String[] arguments) {
    GRPC_LOGGER.setLevel(Level.OFF);
    // Hide SLF4J's own warnings. Rule results already include the messages that rules log.
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    CommandLine commandLine = commandLine(Environment.ofProcess(), arguments);
    commandLine.setOut(standardOutput());
    System.exit(commandLine.execute(arguments));
  }

  /** Bypasses System.out, which would swallow the error from a closed pipe. */
  private static PrintWriter standardOutput() {
    return new PrintWriter(
        new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), StandardCharsets.UTF_8));
  }

  /**
   * Returns the parser for these arguments. It has only the subcommand that they name, because
   * inspecting the others would only delay the start.
   */
  static CommandLine commandLine(Environment environment, String... arguments) {
    CommandLine commandLine = new CommandLine(new HeliographCli());
    String name = arguments.length == 0 ? "" : arguments[0];
    boolean needsAll = !SUBCOMMANDS.containsKey(name) || name.equals("completion");
    SUBCOMMANDS.forEach((key, factory) -> {
      if (needsAll || key.equals(name)) {
        commandLine.addSubcommand(key, factory.apply(environment));
      }
    });
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExecutionStrategy(HeliographCli::execute);
    commandLine.setParameterExceptionHandler((error, _) -> usage(error));
    commandLine.setExecutionExceptionHandler((error, command, result) -> {
      if (error instanceof OutputClosedException) {
        return ExitStatus.OUTPUT_CLOSED;
      }
      if (error instanceof StatusRuntimeException failure) {
        command.getOut().flush();
        return new Failure(failure.getStatus(), command).report();
      }
      throw error;
    });
    return commandLine;
  }

  /** Runs the command, and then says which data its responses lacked. */
  private static int execute(ParseResult parsed) {
    CommandLine command = parsed.asCommandLineList().getLast();
    requireDecoded(parsed.originalArgs(), System.getProperty("sun.jnu.encoding", "UTF-8"), command);
    if (command.getCommand() instanceof ReportsOwnGaps) {
      return new RunLast().execute(parsed);
    }
    Completeness completeness = new Completeness();
    try {
      int status = completeness.during(() -> new RunLast().execute(parsed));
      boolean hasResult =
          status == ExitStatus.FOUND
              || status == ExitStatus.NOT_FOUND
              || status == ExitStatus.REGRESSION;
      return hasResult && completeness.isMissingData() ? ExitStatus.PARTIAL : status;
    } finally {
      command.getOut().flush();
      completeness.notices().forEach(new Notices(command.getErr())::print);
    }
  }

  /**
   * Rejects an argument that the JVM could not decode, because a search for it would silently find
   * nothing. The launcher selects a UTF-8 locale, unless the system has none.
   *
   * @param encoding the charset of the locale. In UTF-8, U+FFFD may be what the user searches for
   */
  static void requireDecoded(List<String> arguments, String encoding, CommandLine command) {
    if (!encoding.equals("UTF-8") && arguments.stream().anyMatch(one -> one.contains("\uFFFD"))) {
      throw new ParameterException(
          command,
          "an argument is not in the locale's charset, "
              + encoding
              + "; set LC_ALL to a UTF-8 locale from 'locale -a'");
    }
  }

  private static int usage(ParameterException error) {
    CommandLine command = error.getCommandLine();
    new Notices(command.getErr())
        .print(
            error.getMessage()
                + "; "
                + command.getCommandSpec().qualifiedName()
                + " --help shows the usage");
    return ExitStatus.WRONG_USAGE;
  }
}
