package io.heliograph.cli.option;

import com.google.protobuf.Message;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.TerminalPage;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** In which form a command answers, and where to. */
public final class OutputOptions {

  private final Environment environment;
  private final boolean isOfTelemetry;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private Format format = Format.TABLE;

  private OutputOptions(Environment environment, boolean isOfTelemetry) {
    this.environment = environment;
    this.isOfTelemetry = isOfTelemetry;
  }

  /** Of a command that answers with what the API tells of telemetry. */
  public static OutputOptions of(Environment environment) {
    return new OutputOptions(environment, false);
  }

  /** Of a command that can answer with telemetry itself, and so in OTLP too. */
  public static OutputOptions ofTelemetry(Environment environment) {
    return new OutputOptions(environment, true);
  }

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "table, json (a line a message) or, of telemetry itself, otlp (default: table)")
  @SuppressWarnings("unused") // called by picocli
  private void choose(Format chosen) {
    format = chosen;
    if (!isOfTelemetry) {
      var _ = isJson();
    }
  }

  /** Any of the three. */
  public Format format() {
    return format;
  }

  /** Whether JSON is wanted and not a table; an answer that is no telemetry has no OTLP. */
  public boolean isJson() {
    if (format == Format.OTLP) {
      throw new ParameterException(
          command.commandLine(), "output: 'otlp' (expected: table or json, for this answer)");
    }
    return format == Format.JSON;
  }

  /**
   * Prints an answer.
   *
   * @param messages for machines, each with all that is needed to understand it; if there is none,
   *     nothing is printed
   * @param view for people
   */
  public void print(List<? extends Message> messages, Consumer<Page> view) {
    if (isJson()) {
      messages.forEach(message -> line(Json.of(message)));
    } else if (!messages.isEmpty()) {
      view.accept(page());
    }
    flush();
  }

  public Page page() {
    return new TerminalPage(out(), environment.terminal());
  }

  /** Prints a line as it is. */
  public void line(String text) {
    out().println(text);
  }

  /**
   * Makes visible what was printed.
   *
   * @throws OutputClosedException if nobody reads it any more, so that a command can end
   */
  public void flush() {
    if (out().checkError()) {
      throw new OutputClosedException();
    }
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }

  public Notices notices() {
    return new Notices(command.commandLine().getErr());
  }

  /** The exit status of a search, after saying {@code nothing} if it found nothing. */
  public int found(int count, String nothing) {
    if (count == 0) {
      notices().say(nothing);
    }
    return ExitStatus.found(count > 0);
  }
}
