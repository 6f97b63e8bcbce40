package io.heliograph.cli.retention;

import io.heliograph.api.v1.ListRetentionRulesRequest;
import io.heliograph.api.v1.ListRetentionRulesResponse;
import io.heliograph.api.v1.RetentionServiceGrpc;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.RetentionTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code heliograph retention [list]}. */
@Command(name = "retention", description = "Lists the retention rules and the resulting periods.")
public final class RetentionCommand extends ServerCommand {

  public RetentionCommand(Environment environment) {
    super(environment);
  }

  /** Creates the command with its subcommands. */
  public static CommandLine of(Environment environment) {
    return new CommandLine(new RetentionCommand(environment))
        .addSubcommand("list", new RetentionCommand(environment))
        .addSubcommand(new PreviewCommand(environment))
        .addSubcommand(new StatusCommand(environment))
        .addSubcommand(new KeepCommand(environment))
        .addSubcommand(new ReleaseCommand(environment));
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      ListRetentionRulesResponse rules =
          client
              .stub(RetentionServiceGrpc::newBlockingStub)
              .listRetentionRules(ListRetentionRulesRequest.getDefaultInstance());
      output.print(List.of(rules), page -> RetentionTables.rules(rules, page));
      rules.getWarningsList().forEach(output.notices()::print);
      return output.found(rules.getRulesCount(), "no retention rules");
    }
  }
}
