package io.heliograph.cli;

import io.grpc.StatusRuntimeException;
import io.heliograph.cli.backtest.BacktestCommand;
import io.heliograph.cli.completion.CompleteCommand;
import io.heliograph.cli.completion.CompletionCommand;
import io.heliograph.cli.document.DocumentsCommand;
import io.heliograph.cli.document.SecretsCommand;
import io.heliograph.cli.log.LogsCommand;
import io.heliograph.cli.mcp.McpCommand;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.OutputClosedException;
import io.heliograph.cli.rule.RulesCommand;
import io.heliograph.cli.shard.ShardsCommand;
import io.heliograph.cli.slo.SlosCommand;
import io.heliograph.cli.token.TokensCommand;
import io.heliograph.cli.token.WhoamiCommand;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The entry point of the command-line client. */
@Command(name = "heliograph", description = "Queries a Heliograph server.")
public final class HeliographCli {

  /**
   * A strong reference, so that garbage collection does not reset the log level. gRPC logging is
   * off because its errors are also reported as statuses.
   */
  private static final Logger GRPC_LOGGER = Logger.getLogger("io.grpc");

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
    CommandLine commandLine = commandLine(Environment.ofProcess());
    commandLine.setOut(standardOutput());
    System.exit(commandLine.execute(arguments));
  }

  /** Bypasses System.out, which would swallow the error from a closed pipe. */
  private static PrintWriter standardOutput() {
    return new PrintWriter(
        new OutputStreamWriter(new FileOutputStream(FileDescriptor.out), StandardCharsets.UTF_8));
  }

  static CommandLine commandLine(Environment environment) {
    CommandLine commandLine =
        new CommandLine(new HeliographCli())
            .addSubcommand(new TraceCommand(environment))
            .addSubcommand(new TracesCommand(environment))
            .addSubcommand(new LogsCommand(environment))
            .addSubcommand(new MetricsCommand(environment))
            .addSubcommand(new AnalyzeCommand(environment))
            .addSubcommand(new HostsCommand(environment))
            .addSubcommand(new ServicesCommand(environment))
            .addSubcommand(new DependenciesCommand(environment))
            .addSubcommand(new ChangesCommand(environment))
            .addSubcommand(new ErrorsCommand(environment))
            .addSubcommand(new IncidentsCommand(environment))
            .addSubcommand(new DetectionCommand(environment))
            .addSubcommand(new CalendarCommand(environment))
            .addSubcommand(SlosCommand.of(environment))
            .addSubcommand(new ExplainCommand(environment))
            .addSubcommand(new CompareCommand(environment))
            .addSubcommand(new CorrelateCommand(environment))
            .addSubcommand(new PatternsCommand(environment))
            .addSubcommand(new PlanCommand(environment))
            .addSubcommand(new SlowQueriesCommand(environment))
            .addSubcommand(new ServersCommand(environment))
            .addSubcommand(ShardsCommand.of(environment))
            .addSubcommand(new McpCommand(environment))
            .addSubcommand(DocumentsCommand.of(environment))
            .addSubcommand(new SecretsCommand(environment))
            .addSubcommand(TokensCommand.of(environment))
            .addSubcommand(new WhoamiCommand(environment))
            .addSubcommand(new RulesCommand())
            .addSubcommand(new BacktestCommand(environment))
            .addSubcommand(new CompletionCommand())
            .addSubcommand(new CompleteCommand(environment));
    commandLine.setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setParameterExceptionHandler((error, arguments) -> usage(error));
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
