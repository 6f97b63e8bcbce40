package io.heliograph.cli;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.AcknowledgeIncidentRequest;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.LabelIncidentRequest;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.api.v1.LabelRootCauseRequest;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListIncidentsResponse;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.view.DetectionView;
import io.heliograph.cli.view.IncidentView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph incidents [ID]}. */
@Command(
    name = "incidents",
    abbreviateSynopsis = true,
    description =
        "Lists incidents, the open ones first by impact, or shows, acknowledges or labels one.")
final class IncidentsCommand extends ServerCommand {

  /** A user's verdict on an incident. */
  enum Label {
    PROBLEM(Verdict.VERDICT_PROBLEM),
    EXPECTED(Verdict.VERDICT_EXPECTED),
    NOISE(Verdict.VERDICT_NOISE),
    NONE(Verdict.VERDICT_UNSPECIFIED);

    private final Verdict verdict;

    Label(Verdict verdict) {
      this.verdict = verdict;
    }

    /** Returns the name used on the command line. */
    @Override
    public String toString() {
      return name().toLowerCase(java.util.Locale.ROOT);
    }
  }

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin private final Author author = new Author();
  @Mixin private final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ID",
      description = "show this incident in detail")
  private String id = "";

  @Option(
      names = "--label",
      paramLabel = "LABEL",
      description =
          "feedback for anomaly detection: problem, expected or noise; none removes the" + " label")
  private @Nullable Label label;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "reason for the label, such as deploy, load test or holiday")
  private String reason = "";

  @Option(
      names = "--cause",
      paramLabel = "NAME",
      description = "confirms or corrects the root cause; an empty name removes this label")
  private @Nullable String cause;

  @Option(
      names = "--acknowledge",
      negatable = true,
      description = "record that you are working on the incident")
  private @Nullable Boolean acknowledge;

  @Option(names = "--service", paramLabel = "NAME", description = "only incidents of this service")
  private String service = "";

  @Option(names = "--open", description = "only open incidents")
  private boolean isOpen;

  IncidentsCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    if (id.isEmpty() && (label != null || !reason.isEmpty())) {
      throw rejection("--label requires an incident ID");
    }
    if (cause != null && (id.isEmpty() || label != null)) {
      throw rejection("--cause requires an incident ID, and no --label");
    }
    if (acknowledge != null && id.isEmpty()) {
      throw rejection("--acknowledge requires an incident ID");
    }
    if (label == null && !reason.isEmpty()) {
      throw rejection("--reason requires --label");
    }
    try (HeliographClient client = server.connect(author.name())) {
      if (id.isEmpty()) {
        return list(client);
      }
      if (acknowledge != null) {
        var _ =
            client
                .detectionService()
                .acknowledgeIncident(
                    AcknowledgeIncidentRequest.newBuilder()
                        .setId(id)
                        .setWithdraw(!acknowledge)
                        .build());
      }
      if (cause != null) {
        var _ =
            client
                .detectionService()
                .labelRootCause(
                    LabelRootCauseRequest.newBuilder().setId(id).setService(cause).build());
      }
      return label == null ? show(client) : label(client, label);
    }
  }

  private int list(HeliographClient client) {
    ListIncidentsResponse found =
        client
            .detectionService()
            .listIncidents(
                ListIncidentsRequest.newBuilder()
                    .setRange(range.range())
                    .setService(service)
                    .setOpen(isOpen)
                    .setByImpact(!output.isJson())
                    .setLimit(limit.given())
                    .build());
    List<Incident> incidents = found.getIncidentsList();
    output.printList(
        incidents,
        found.getTotal(),
        page -> page.list(IncidentView.list(incidents).withTotal(found.getTotal())));
    found.getWarningsList().forEach(warning -> output.notices().print("incomplete: " + warning));
    if (incidents.isEmpty()) {
      output
          .notices()
          .print(
              Completeness.nothing(
                  "no incidents", found.getWarningsList(), found.getWarningKindsMap()));
    }
    training(client).forEach(output.notices()::print);
    return ExitStatus.found(!incidents.isEmpty());
  }

  /** The list is complete without the training status, so a failure to get it is only a notice. */
  private static List<String> training(HeliographClient client) {
    try {
      return DetectionView.training(client.detectionHealth());
    } catch (StatusRuntimeException e) {
      return List.of("cannot get the training status: " + e.getStatus().getCode());
    }
  }

  private int show(HeliographClient client) {
    GetIncidentResponse found = client.incident(id);
    output.print(List.of(found), page -> IncidentView.print(found, client, page));
    return ExitStatus.FOUND;
  }

  private int label(HeliographClient client, Label chosen) {
    LabelIncidentResponse labelled =
        client
            .detectionService()
            .labelIncident(
                LabelIncidentRequest.newBuilder()
                    .setId(id)
                    .setVerdict(chosen.verdict)
                    .setReason(reason)
                    .build());
    output.print(
        List.of(labelled), page -> page.list(IncidentView.list(List.of(labelled.getIncident()))));
    if (!labelled.getEffect().isEmpty()) {
      output.notices().print(labelled.getEffect());
    }
    return ExitStatus.FOUND;
  }
}
