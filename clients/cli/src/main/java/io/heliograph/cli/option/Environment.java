package io.heliograph.cli.option;

import io.heliograph.cli.text.Terminal;
import io.heliograph.client.Credentials;
import io.heliograph.client.HeliographClient;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A command's environment.
 *
 * @param terminal that standard output is
 * @param clock for times given as durations before now
 * @param variables of the process
 * @param connector reaches a server
 */
public record Environment(
    Terminal terminal, InstantSource clock, Variables variables, Connector connector) {

  /** Environment variables. */
  @FunctionalInterface
  public interface Variables {

    /** Empty if it is not set, or set to nothing. */
    Optional<String> find(String name);
  }

  /** Makes a client of a server. */
  @FunctionalInterface
  public interface Connector {

    /**
     * @param address a URL with host and port
     */
    HeliographClient connect(
        String address, HeliographClient.Options options, Credentials credentials);
  }

  /** The process's own. */
  public static Environment ofProcess() {
    return new Environment(
        Terminal.ofProcess(),
        InstantSource.system(),
        name -> Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank()),
        HeliographClient::connect);
  }
}
