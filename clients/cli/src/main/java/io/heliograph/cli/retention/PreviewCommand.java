package io.heliograph.cli.retention;

import io.heliograph.api.v1.PreviewRetentionRequest;
import io.heliograph.api.v1.PreviewRetentionResponse;
import io.heliograph.api.v1.RetentionChange;
import io.heliograph.api.v1.RetentionRule;
import io.heliograph.api.v1.RetentionServiceGrpc;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.view.RetentionTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code heliograph retention preview [NAME]}. */
@Command(
    name = "preview",
    description =
        "Shows what a new, changed or deleted rule would remove and save, without saving it."
            + " Without a rule, shows the projected sizes.")
final class PreviewCommand extends ServerCommand {

  @Spec private CommandSpec command = CommandSpec.create();

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "the saved rule to replace or delete")
  private String name = "";

  @Option(names = "--signal", paramLabel = "SIGNAL", description = "traces, logs or metrics")
  private String signal = "";

  @Option(
      names = "--filter",
      paramLabel = "QUERY",
      description = "TraceQL, LogQL or a PromQL selector (default: everything)")
  private String filter = "";

  @Option(names = "--sample-rate", paramLabel = "RATE", description = "such as 0.01 (default: 1)")
  private double sampleRate;

  @Option(names = "--period", paramLabel = "PERIOD", description = "such as 12h, 90d or 1y")
  private String period = "";

  @Option(names = "--delete", description = "preview the deletion of NAME")
  private boolean isDeletion;

  PreviewCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    PreviewRetentionRequest request = request();
    try (HeliographClient client = server.connect()) {
      PreviewRetentionResponse preview =
          client.stub(RetentionServiceGrpc::newBlockingStub).previewRetention(request);
      output.print(List.of(preview), page -> RetentionTables.preview(preview, page));
      return ExitStatus.FOUND;
    }
  }

  private PreviewRetentionRequest request() {
    if (sampleRate == 0
        && command.commandLine().getParseResult().hasMatchedOption("--sample-rate")) {
      throw rejection("--sample-rate: 0 (expected: above 0 and at most 1)");
    }
    RetentionRule rule =
        RetentionRule.newBuilder()
            .setSignal(signal)
            .setFilter(filter)
            .setSampleRate(sampleRate)
            .setPeriod(period)
            .build();
    boolean hasRule = !rule.equals(RetentionRule.getDefaultInstance());
    if (isDeletion && (hasRule || name.isEmpty())) {
      throw rejection("--delete takes only a rule's name");
    }
    if (!hasRule && !isDeletion && name.isEmpty()) {
      return PreviewRetentionRequest.getDefaultInstance();
    }
    RetentionChange.Builder change = RetentionChange.newBuilder().setName(name);
    return PreviewRetentionRequest.newBuilder()
        .addChanges(isDeletion ? change : change.setRule(rule))
        .build();
  }
}
