package io.heliograph.cli.slo;

import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.GetSloRequest;
import io.heliograph.api.v1.GetSloResponse;
import io.heliograph.api.v1.ListSlosRequest;
import io.heliograph.api.v1.ListSlosResponse;
import io.heliograph.api.v1.SloReport;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.Selections;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.ExplanationView;
import io.heliograph.cli.view.SloView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph slos [NAME]}. */
@Command(
    name = "slos",
    description = "Lists service level objectives (SLOs), or shows the error budget of one.")
public final class SlosCommand extends ServerCommand {

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "show this SLO with its history")
  private String name = "";

  @Option(
      names = "--explain",
      description = "show the attributes that distinguish its bad requests")
  private boolean isExplained;

  @Option(names = "--service", paramLabel = "NAME", description = "only SLOs of this service")
  private String service = "";

  @Option(
      names = "--environment",
      paramLabel = "NAME",
      description = "only SLOs of this environment, and those without one")
  private String deployment = "";

  public SlosCommand(Environment environment) {
    super(environment);
  }

  /** Creates the command with its subcommands. */
  public static CommandLine of(Environment environment) {
    return new CommandLine(new SlosCommand(environment))
        .addSubcommand(new CreateSloCommand(environment))
        .addSubcommand(new ImportSlosCommand(environment));
  }

  @Override
  public Integer call() {
    if (isExplained && name.isEmpty()) {
      throw rejection("--explain requires the name of an SLO");
    }
    try (HeliographClient client = server.connect()) {
      return name.isEmpty() ? list(client) : show(client);
    }
  }

  private int list(HeliographClient client) {
    ListSlosResponse found =
        client
            .sloService()
            .listSlos(
                ListSlosRequest.newBuilder()
                    .setEndUnixNano(range.range().getEndUnixNano())
                    .setService(service)
                    .setEnvironment(deployment)
                    .build());
    output.print(found.getSlosList(), page -> SloView.list(found.getSlosList(), page));
    output.link(Link.to("slos"));
    return output.found(found.getSlosCount(), "no SLOs");
  }

  private int show(HeliographClient client) {
    GetSloResponse found =
        client
            .sloService()
            .getSlo(GetSloRequest.newBuilder().setName(name).setRange(range.range()).build());
    output.link(Link.to("slos", name));
    if (isExplained) {
      return explain(client, found.getReport());
    }
    output.print(List.of(found), page -> SloView.print(found.getReport(), page));
    return ExitStatus.FOUND;
  }

  private int explain(HeliographClient client, SloReport report) {
    Optional<ExplainRequest> request = Selections.badRequests(report);
    if (request.isEmpty()) {
      output
          .notices()
          .print("nothing to explain: the SLO has no service, or no retained bad requests");
      return ExitStatus.NOT_FOUND;
    }
    ExplainResponse response = client.correlationService().explain(request.get());
    output.print(
        List.of(response), page -> ExplanationView.print(response, /* isOfSpans= */ true, page));
    output.quotingNotices().print(SloView.explained(report, request.get()));
    return ExitStatus.found(response.getAttributesCount() > 0);
  }
}
