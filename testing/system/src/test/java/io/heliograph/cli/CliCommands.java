package io.heliograph.cli;

import io.heliograph.cli.option.Environment;
import picocli.CommandLine;

/** Gives tests in other packages the CLI's tree of commands. Stateless. */
public final class CliCommands {

  private CliCommands() {}

  public static CommandLine all() {
    return HeliographCli.commandLine(Environment.ofProcess());
  }
}
