package io.heliograph.cli.option;

import io.heliograph.cli.text.Terminal;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A command's environment.
 *
 * @param terminal the properties of standard output
 * @param clock the clock for resolving relative times
 * @param variables the environment variables
 * @param connector creates clients
 */
public record Environment(
    Terminal terminal, InstantSource clock, Variables variables, Connector connector) {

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
        HeliographClient::connect);
  }
}
