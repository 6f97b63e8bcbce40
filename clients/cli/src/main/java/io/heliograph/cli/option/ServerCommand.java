package io.heliograph.cli.option;

import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** A command that queries a server, prints the result and returns an {@link ExitStatus}. */
public abstract class ServerCommand implements Callable<Integer> {

  @Mixin protected final ServerOptions server;
  @Mixin protected final OutputOptions output;

  protected ServerCommand(Environment environment) {
    this(environment, OutputOptions.of(environment));
  }

  protected ServerCommand(Environment environment, OutputOptions output) {
    this.server = new ServerOptions(environment);
    this.output = output;
  }
}
