package io.heliograph.cli.option;

import com.google.common.base.Throwables;
import io.heliograph.cli.text.ToolPage;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** A command that queries a server, prints the result and returns an {@link ExitStatus}. */
public abstract class ServerCommand implements Callable<Integer> {

  protected final Environment environment;

  @Mixin protected final ServerOptions server;
  @Mixin protected final OutputOptions output;

  protected ServerCommand(Environment environment) {
    this(environment, OutputOptions.of(environment));
  }

  protected ServerCommand(Environment environment, OutputOptions output) {
    this.environment = environment;
    this.server = new ServerOptions(environment);
    this.output = output;
  }

  /** Runs the command with the options that are set, and has it print only to this page. */
  public void runAsTool(ToolPage page) {
    output.redirect(page);
    try {
      var _ = call();
    } catch (Exception e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(e);
    }
  }

  /** Returns the error for options that are invalid, or that conflict. */
  protected ParameterException rejection(String message) {
    return server.rejection(message);
  }
}
