package io.heliograph.cli.retention;

import io.heliograph.api.v1.GetRetentionStatusRequest;
import io.heliograph.api.v1.GetRetentionStatusResponse;
import io.heliograph.api.v1.RetentionServiceGrpc;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.RetentionTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code heliograph retention status}. */
@Command(
    name = "status",
    description = "Shows which data is thinned and which is due. Fails if thinning is blocked.")
public final class StatusCommand extends ServerCommand {

  public StatusCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      GetRetentionStatusResponse status =
          client
              .stub(RetentionServiceGrpc::newBlockingStub)
              .getRetentionStatus(GetRetentionStatusRequest.getDefaultInstance());
      output.print(List.of(status), page -> RetentionTables.status(status, page));
      return status.getBlockersCount() == 0 ? ExitStatus.FOUND : ExitStatus.FAILED;
    }
  }
}
