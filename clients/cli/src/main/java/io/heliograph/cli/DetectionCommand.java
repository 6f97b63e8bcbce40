package io.heliograph.cli;

import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelRequest.Action;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.DetectionView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code heliograph detection [ACTION] [SETTINGS]}. */
@Command(
    name = "detection",
    description = "Shows anomaly detection quality per service, and manages candidate models.")
final class DetectionCommand extends ServerCommand {

  /** An action on a model. */
  enum Change {
    TRY(Action.ACTION_TRY),
    SPLIT(Action.ACTION_SPLIT),
    PROMOTE(Action.ACTION_PROMOTE),
    BACK(Action.ACTION_BACK),
    END(Action.ACTION_END);

    private final Action action;

    Change(Action action) {
      this.action = action;
    }

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private final Author author = new Author();
  @Mixin final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      description = {
        "try: run a candidate with SETTINGS in shadow mode (no notifications)",
        "split: canary; the candidate alerts for half of the services",
        "promote: make the candidate the active model, if it is no worse",
        "back: roll back to the previous model",
        "end: discard the candidate"
      })
  private @Nullable Change change;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SETTINGS",
      description = "such as alone=5,together=3.8, or standard")
  private String settings = "";

  DetectionCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    if ((change == Change.TRY) == settings.isEmpty()) {
      throw rejection(
          settings.isEmpty()
              ? "'try' requires settings, such as alone=5"
              : "unexpected settings '" + settings + "': only 'try' takes settings");
    }
    try (HeliographClient client = server.connect(author.name())) {
      return change == null ? show(client) : change(client, change);
    }
  }

  private int show(HeliographClient client) {
    GetDetectionHealthResponse health = client.detectionHealth();
    output.print(List.of(health), page -> DetectionView.print(health, page));
    health.getWarningsList().forEach(output.notices()::print);
    return output.found(health.getServicesCount(), "no baselines have been learned yet");
  }

  private int change(HeliographClient client, Change chosen) {
    ChangeModelResponse changed =
        client
            .detectionService()
            .changeModel(
                ChangeModelRequest.newBuilder()
                    .setAction(chosen.action)
                    .setSettings(settings)
                    .build());
    output.print(List.of(changed), page -> DetectionView.print(changed, page));
    return ExitStatus.FOUND;
  }
}
