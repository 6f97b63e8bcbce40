package io.heliograph.cli.completion;

import static java.util.Objects.requireNonNull;

import io.heliograph.cli.option.ExitStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code heliograph completion SHELL}. */
@Command(
    name = "completion",
    description = {
      "Prints a script that completes commands, options, services and attributes.",
      "bash: source <(heliograph completion bash)",
      "zsh:  source <(heliograph completion zsh)",
      "fish: heliograph completion fish | source"
    })
public final class CompletionCommand implements Callable<Integer> {

  /** A supported shell. Its completion script is a resource named after it. */
  enum Shell {
    BASH,
    ZSH,
    FISH
  }

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish")
  private Shell shell = Shell.BASH;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help")
  @SuppressWarnings("unused") // read by picocli
  private boolean isHelpWanted;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    List<CommandSpec> commands =
        spec.root().subcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(command -> !command.usageMessage().hidden())
            .toList();
    out.print(
        script()
            .replace("@COMMANDS@", lines(commands, CompletionCommand::command))
            .replace("@OPTIONS@", lines(commands, CompletionCommand::options)));
    out.flush();
    return ExitStatus.FOUND;
  }

  private String script() throws IOException {
    String name = shell.name().toLowerCase(Locale.ROOT);
    try (InputStream script = getClass().getResourceAsStream("completion." + name)) {
      return new String(requireNonNull(script, name).readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static String lines(List<CommandSpec> commands, Function<CommandSpec, String> line) {
    return commands.stream().map(line).collect(Collectors.joining("\n"));
  }

  /** {@code NAME:DESCRIPTION}. */
  private static String command(CommandSpec command) {
    return command.name() + ":" + plain(command.usageMessage().description());
  }

  /** Returns one {@code COMMAND:OPTION:DESCRIPTION} line per option. */
  private static String options(CommandSpec command) {
    return command.options().stream()
        .map(CompletionCommand::option)
        .map(option -> command.name() + ":" + option)
        .collect(Collectors.joining("\n"));
  }

  private static String option(OptionSpec option) {
    return option.longestName() + ":" + plain(option.description());
  }

  /** Returns the first line, without characters that are special in the scripts' quoted strings. */
  private static String plain(String[] description) {
    return description.length == 0 ? "" : description[0].replaceAll("[':\\\\]", "");
  }
}
