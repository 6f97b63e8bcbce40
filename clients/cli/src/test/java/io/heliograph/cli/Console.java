package io.heliograph.cli;

import io.heliograph.cli.option.Environment;
import io.heliograph.cli.text.Terminal;
import io.heliograph.client.FakeApi;
import io.heliograph.client.HeliographClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

/** Runs commands as a user would, against a server in this process. */
public final class Console implements AutoCloseable {

  /** Half a second after the sample telemetry began. */
  public static final Instant NOW = Instant.parse("2023-11-14T22:13:20.500Z");

  public final FakeApi api = new FakeApi();

  /** The environment of the commands. */
  public final Map<String, String> variables = new HashMap<>();

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  /** Runs a command with piped output, and returns its exit status. */
  public int run(String... arguments) {
    return run(Terminal.NONE, arguments);
  }

  public int run(Terminal terminal, String... arguments) {
    return run(
        new Environment(
            terminal,
            () -> NOW,
            this::variable,
            (address, options, credentials) -> api.client(options)),
        arguments);
  }

  /** Runs a command whose user answers its questions. */
  public int runAnswering(Environment.Prompt user, String... arguments) {
    return run(
        new Environment(
            Terminal.NONE,
            () -> NOW,
            this::variable,
            (_, options, _) -> api.client(options),
            Optional.of(user)),
        arguments);
  }

  /** Runs a command with a real network connection. */
  public int runAlone(String... arguments) {
    return run(
        new Environment(Terminal.NONE, () -> NOW, this::variable, HeliographClient::connect),
        arguments);
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(variables.get(name));
  }

  private int run(Environment environment, String... arguments) {
    out.getBuffer().setLength(0);
    err.getBuffer().setLength(0);
    CommandLine commandLine = HeliographCli.commandLine(environment, arguments);
    commandLine.setOut(new PrintWriter(out));
    commandLine.setErr(new PrintWriter(err));
    return commandLine.execute(arguments);
  }

  public String out() {
    return out.toString();
  }

  public List<String> outLines() {
    return out().lines().toList();
  }

  public String err() {
    return err.toString();
  }

  @Override
  public void close() {
    api.close();
  }
}
