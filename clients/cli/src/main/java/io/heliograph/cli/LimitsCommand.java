package io.heliograph.cli;

import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.ListLimitsRequest;
import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.LimitTable;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code heliograph limits}. */
@Command(
    name = "limits",
    description = "Shows how much of each limit is in use, the fullest first.")
final class LimitsCommand extends ServerCommand {

  LimitsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      ListLimitsResponse limits =
          client
              .stub(AdminServiceGrpc::newBlockingStub)
              .listLimits(ListLimitsRequest.getDefaultInstance());
      output.print(List.of(limits), page -> LimitTable.print(limits, page));
      limits.getWarningsList().forEach(output.notices()::print);
      return output.found(limits.getLimitsCount(), "no limit is in use");
    }
  }
}
