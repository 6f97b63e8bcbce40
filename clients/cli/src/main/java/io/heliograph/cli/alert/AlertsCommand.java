package io.heliograph.cli.alert;

import io.heliograph.api.v1.ListAlertsRequest;
import io.heliograph.api.v1.ListAlertsResponse;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.IncidentView;
import io.heliograph.client.HeliographClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code heliograph alerts}. */
@Command(
    name = "alerts",
    abbreviateSynopsis = true,
    description =
        "Lists the alerts that fire, newest first. An alert's ID also names its incident.")
public final class AlertsCommand extends ServerCommand {
  @Mixin private final LimitOption limit = new LimitOption(output);

  public AlertsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      ListAlertsResponse found =
          client
              .incidentService()
              .listAlerts(ListAlertsRequest.newBuilder().setLimit(limit.given()).build());
      output.printList(
          found.getAlertsList(), found.getTotal(), page -> page.list(IncidentView.firing(found)));
      found.getWarningsList().forEach(warning -> output.notices().print("incomplete: " + warning));
      return output.found(found.getAlertsCount(), "no alerts fire");
    }
  }
}
