package io.heliograph.cli.option;

import io.heliograph.cli.query.ServiceFilter;
import picocli.CommandLine.Option;

/** The options that narrow a command to the services of one namespace or team. */
public final class FilterOptions {
  private final ServerOptions server;

  public FilterOptions(ServerOptions server) {
    this.server = server;
  }

  @Option(
      names = "--namespace",
      paramLabel = "NAME",
      description = "only services with this service.namespace")
  @SuppressWarnings("unused") // called by picocli
  private void chooseNamespace(String name) {
    server.filterBy(ServiceFilter.namespace(name));
  }

  @Option(names = "--team", paramLabel = "NAME", description = "only services of this team")
  @SuppressWarnings("unused") // called by picocli
  private void chooseTeam(String name) {
    server.filterBy(ServiceFilter.team(name));
  }
}
