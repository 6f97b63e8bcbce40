package io.heliograph.cli.option;

import io.heliograph.cli.text.Terminal;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import java.io.Console;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A command's environment.
 *
 * @param terminal the properties of standard output
 * @param clock the clock for resolving relative times
 * @param variables the environment variables
 * @param connector creates clients
 * @param prompt empty if no user is at a terminal
 */
public record Environment(
    Terminal terminal,
    InstantSource clock,
    Variables variables,
    Connector connector,
    Optional<Prompt> prompt) {

  /** An environment without a user to ask. */
  public Environment(
      Terminal terminal, InstantSource clock, Variables variables, Connector connector) {
    this(terminal, clock, variables, connector, Optional.empty());
  }

  /** Asks the user at a terminal. */
  @FunctionalInterface
  public interface Prompt {

    /** Returns the line that the user types; empty at the end of the input. */
    Optional<String> ask(String question);
  }

  /** Environment variables. */
  @FunctionalInterface
  public interface Variables {

    /** Returns a variable's value, or empty if it is unset or blank. */
    Optional<String> find(String name);
  }

  /** Creates a client for a server. */
  @FunctionalInterface
  public interface Connector {

    /**
     * @param address a URL with host and port
     */
    HeliographClient connect(
        String address, HeliographClient.Options options, Credentials credentials);
  }

  /** Returns the environment of the current process. */
  public static Environment ofProcess() {
    return new Environment(
        Terminal.ofProcess(),
        InstantSource.system(),
        name -> Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank()),
        HeliographClient::connect,
        Optional.ofNullable(System.console()).filter(Console::isTerminal).map(Environment::prompt));
  }

  private static Prompt prompt(Console console) {
    return question -> Optional.ofNullable(console.readLine("%s", question));
  }
}
