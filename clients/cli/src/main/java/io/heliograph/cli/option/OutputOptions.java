package io.heliograph.cli.option;

import com.google.protobuf.Message;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.TerminalPage;
import io.heliograph.cli.text.ToolPage;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command's output format and output streams. */
public final class OutputOptions {

  private static final int TERMINAL_ROWS = 50;

  private final Environment environment;
  private final boolean supportsOtlp;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  private Format format = Format.TABLE;
  private IntSupplier givenLimit = () -> 0;

  /** Takes all output if the command runs as an MCP tool. */
  private @Nullable ToolPage tool;

  private OutputOptions(Environment environment, boolean supportsOtlp) {
    this.environment = environment;
    this.supportsOtlp = supportsOtlp;
  }

  /** Creates options for a command that supports table and JSON output. */
  public static OutputOptions of(Environment environment) {
    return new OutputOptions(environment, false);
  }

  /** Creates options for a command that returns raw telemetry, and so also supports OTLP output. */
  public static OutputOptions ofTelemetry(Environment environment) {
    return new OutputOptions(environment, true);
  }

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description =
          "table, json (one message per line) or, for raw telemetry, otlp (default: table)")
  @SuppressWarnings("unused") // called by picocli
  private void choose(Format chosen) {
    format = chosen;
    if (!supportsOtlp) {
      var _ = isJson();
    }
  }

  /** Returns the selected format, which may be OTLP. */
  public Format format() {
    return format;
  }

  /** Returns whether the format is JSON rather than a table. Rejects OTLP as a usage error. */
  public boolean isJson() {
    if (format == Format.OTLP) {
      throw new ParameterException(
          command.commandLine(), "output: 'otlp' (expected: table or json for this result)");
    }
    return format == Format.JSON;
  }

  /**
   * Prints a result in the selected format.
   *
   * @param messages the self-contained messages for JSON output; if empty, nothing is printed in
   *     any format
   * @param view prints the human-readable output
   */
  public void print(List<? extends Message> messages, Consumer<Page> view) {
    print(messages, Json::of, view);
  }

  /** Like {@link #print(List, Consumer)}, with a function that formats each line of JSON. */
  public <M extends Message> void print(
      List<M> messages, Function<M, String> json, Consumer<Page> view) {
    if (isJson()) {
      messages.forEach(message -> line(json.apply(message)));
    } else if (!messages.isEmpty()) {
      view.accept(page());
    }
    flush();
  }

  /**
   * Prints a result that the server may have cut at its limit.
   *
   * @param total the number of results that exist
   * @param view prints a {@link Listing}, which reports its own omissions
   */
  public void printList(List<? extends Message> messages, long total, Consumer<Page> view) {
    print(messages, view);
    if (isJson()) {
      Listing.omission(messages.size(), total, "results").ifPresent(this::printOmission);
    }
  }

  public Page page() {
    return tool != null
        ? tool
        : new TerminalPage(out(), environment.terminal(), rowsMax(), this::printOmission);
  }

  void redirect(ToolPage page) {
    tool = page;
  }

  /** Links a tool's result to the page of the UI with the same data. */
  public void link(Link link) {
    link("in the browser", link);
  }

  public void link(String label, Link link) {
    toolPage().ifPresent(page -> page.link(label, link));
  }

  /** The page of an MCP tool; empty on the command line. */
  public Optional<ToolPage> toolPage() {
    return Optional.ofNullable(tool);
  }

  /**
   * Returns whether the result ends before the page at this cursor. A tool returns one page and the
   * cursor, whereas the command line reads on.
   *
   * @param cursor empty if there is no next page
   */
  public boolean stopsAt(String cursor) {
    if (tool == null || cursor.isEmpty()) {
      return false;
    }
    tool.note("more results: cursor=" + cursor);
    return true;
  }

  /** Takes the value of {@code --limit}, which is 0 if it is absent. */
  void limitRows(IntSupplier limit) {
    givenLimit = limit;
  }

  private int rowsMax() {
    if (givenLimit.getAsInt() > 0) {
      return givenLimit.getAsInt();
    }
    // In "heliograph services | grep ledger", an omitted row would look like a missing service.
    return environment.terminal().columns() > 0 ? TERMINAL_ROWS : Integer.MAX_VALUE;
  }

  private void printOmission(String omission) {
    boolean hasFilter = command.findOption("--namespace") != null;
    notices()
        .print(
            omission
                + "; --limit shows more"
                + (hasFilter ? ", and --namespace or --team narrows the list" : ""));
  }

  /** Prints a line without escaping it. */
  public void line(String text) {
    if (tool != null) {
      tool.line(text);
    } else {
      out().println(text);
    }
  }

  /**
   * Flushes standard output.
   *
   * @throws OutputClosedException if the reader has closed the output, so that the command can stop
   */
  public void flush() {
    if (tool == null && out().checkError()) {
      throw new OutputClosedException();
    }
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }

  public Notices notices() {
    return tool != null ? new Notices(tool::note) : new Notices(command.commandLine().getErr());
  }

  /** For notices that quote telemetry. A tool returns them as data, which a model must not obey. */
  public Notices quotingNotices() {
    return tool != null ? new Notices(tool::line) : notices();
  }

  /** Returns the exit status of a search. Prints {@code emptyMessage} if there were no results. */
  public int found(int count, String emptyMessage) {
    if (count == 0) {
      notices().print(Completeness.nothing(emptyMessage));
    }
    return ExitStatus.found(count > 0);
  }
}
