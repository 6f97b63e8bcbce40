package io.heliograph.cli.token;

import io.heliograph.api.v1.ListTokensResponse;
import io.heliograph.api.v1.Token;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.text.TimeParser;
import io.heliograph.client.HeliographClient;
import java.time.InstantSource;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code heliograph tokens}. */
@Command(name = "tokens", description = "Lists, creates and revokes API tokens.")
public final class TokensCommand extends ServerCommand {

  private final InstantSource clock;

  private TokensCommand(Environment environment) {
    super(environment);
    this.clock = environment.clock();
  }

  /** Creates the command with its subcommands. */
  public static CommandLine of(Environment environment) {
    return new CommandLine(new TokensCommand(environment))
        .addSubcommand(new CreateCommand(environment))
        .addSubcommand(new RevokeCommand(environment));
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      ListTokensResponse response = client.tokens();
      response.getWarningsList().forEach(output.notices()::print);
      List<Token> tokens = response.getTokensList();
      output.print(tokens, page -> page.table(table(tokens)));
      return output.found(tokens.size(), "no tokens (create one with heliograph tokens create)");
    }
  }

  private Table table(List<Token> tokens) {
    long now = TimeParser.unixNanos(clock.instant());
    Table table =
        new Table("ID", "NAME", "PERMISSIONS", "TENANTS", "EXPIRES, UTC", "CREATED, UTC", "~BY");
    for (Token token : tokens) {
      long end = token.getEndUnixNano();
      table.row(
          Formats.printable(token.getId()),
          Formats.printable(token.getName()),
          Grants.rights(token.getGrant()),
          Grants.tenants(token.getGrant()),
          end != 0 && Long.compareUnsigned(end, now) <= 0 ? "expired" : Grants.end(end),
          Formats.timeSeconds(token.getCreatedUnixNano()),
          Formats.printable(token.getCreator()));
    }
    return table;
  }
}
