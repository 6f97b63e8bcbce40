package io.heliograph.cli;

import com.google.common.primitives.Booleans;
import io.heliograph.api.v1.AcknowledgeIncidentRequest;
import io.heliograph.api.v1.AssignIncidentRequest;
import io.heliograph.api.v1.ChangeIncidentResponse;
import io.heliograph.api.v1.CommentOnIncidentRequest;
import io.heliograph.api.v1.DetachSymptomRequest;
import io.heliograph.api.v1.ExportIncidentRequest;
import io.heliograph.api.v1.ExportIncidentResponse;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetIncidentTimelineRequest;
import io.heliograph.api.v1.GetIncidentTimelineResponse;
import io.heliograph.api.v1.IncidentPin;
import io.heliograph.api.v1.MergeIncidentsRequest;
import io.heliograph.api.v1.PinToIncidentRequest;
import io.heliograph.api.v1.ReopenIncidentRequest;
import io.heliograph.api.v1.ResolveIncidentRequest;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.IncidentView;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph incident ID}. */
@Command(
    name = "incident",
    abbreviateSynopsis = true,
    description = "Shows an incident with its timeline, after any changes, or exports it.")
final class IncidentCommand extends ServerCommand {
  @Mixin private final Author author = new Author();

  @Parameters(paramLabel = "ID", description = "the incident, or one of its alerts")
  private String id = "";

  @Option(
      names = "--acknowledge",
      negatable = true,
      description = "record that you are working on it")
  private @Nullable Boolean acknowledge;

  @Option(names = "--assign", paramLabel = "NAME", description = "set the assignee; '' removes it")
  private @Nullable String assignee;

  @Option(names = "--comment", paramLabel = "TEXT", description = "add a comment to the timeline")
  private @Nullable String comment;

  @Option(names = "--pin", paramLabel = "TRACE", description = "pin a trace, which keeps it")
  private @Nullable String trace;

  @Option(names = "--all-teams", description = "show the comment or pin to all affected teams")
  private boolean isForAllTeams;

  @Option(names = "--resolve", description = "resolve it; it reopens if the fault continues")
  private boolean resolves;

  @Option(names = "--reopen", description = "reopen a resolved incident")
  private boolean reopens;

  @Option(names = "--merge-into", paramLabel = "ID", description = "merge it into another")
  private @Nullable String survivor;

  @Option(
      names = "--detach",
      paramLabel = "SERVICE",
      description = "move a service's symptoms to an incident of their own")
  private @Nullable String service;

  @Option(names = "--operation", paramLabel = "NAME", description = "detach only this operation")
  private String operation = "";

  @Option(names = "--detach-alert", paramLabel = "ID", description = "detach an alert")
  private @Nullable String alert;

  @Option(names = "--export", description = "print the draft of a post-mortem as Markdown")
  private boolean exports;

  @Option(names = "--timeline", description = "show only the timeline")
  private boolean showsTimeline;

  @Option(names = "--quiet", hidden = true, description = "do not show the incident")
  private boolean isQuiet;

  IncidentCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    if (service == null && !operation.isEmpty()) {
      throw rejection("--operation requires --detach");
    }
    if (Booleans.countTrue(resolves, reopens, survivor != null, service != null, alert != null)
        > 1) {
      throw rejection(
          "give only one of --resolve, --reopen, --merge-into, --detach and --detach-alert");
    }
    try (HeliographClient client = server.connect(author.name())) {
      record(client);
      decide(client).ifPresent(this::report);
      if (isQuiet) {
        output.notices().print("done");
        return ExitStatus.FOUND;
      }
      return exports ? export(client) : showsTimeline ? timeline(client) : show(client);
    }
  }

  private void record(HeliographClient client) {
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
    if (comment != null) {
      var _ =
          client
              .incidentService()
              .commentOnIncident(
                  CommentOnIncidentRequest.newBuilder()
                      .setId(id)
                      .setText(comment)
                      .setAllTeams(isForAllTeams)
                      .build());
    }
    if (trace != null) {
      var _ =
          client
              .incidentService()
              .pinToIncident(
                  PinToIncidentRequest.newBuilder()
                      .setId(id)
                      .setPin(IncidentPin.newBuilder().setTraceId(trace))
                      .setAllTeams(isForAllTeams)
                      .build());
    }
    if (assignee != null) {
      var _ =
          client
              .incidentService()
              .assignIncident(
                  AssignIncidentRequest.newBuilder().setId(id).setAssignee(assignee).build());
    }
  }

  private void report(ChangeIncidentResponse response) {
    if (response.getPending()) {
      output.notices().print("the change is stored, and takes effect when the leader applies it");
    } else if (response.getEntryId().isEmpty()) {
      output.notices().print("the incident was already in that state");
    }
    if (!response.getDetachedId().isEmpty()) {
      output.notices().print("the symptom is now incident " + response.getDetachedId());
    }
  }

  private Optional<ChangeIncidentResponse> decide(HeliographClient client) {
    if (resolves) {
      return Optional.of(
          client
              .incidentService()
              .resolveIncident(ResolveIncidentRequest.newBuilder().setId(id).build()));
    }
    if (reopens) {
      return Optional.of(
          client
              .incidentService()
              .reopenIncident(ReopenIncidentRequest.newBuilder().setId(id).build()));
    }
    if (survivor != null) {
      return Optional.of(
          client
              .incidentService()
              .mergeIncidents(
                  MergeIncidentsRequest.newBuilder().setId(id).setIntoId(survivor).build()));
    }
    return service == null && alert == null
        ? Optional.empty()
        : Optional.of(
            client
                .incidentService()
                .detachSymptom(
                    DetachSymptomRequest.newBuilder()
                        .setId(id)
                        .setService(Objects.toString(service, ""))
                        .setOperation(operation)
                        .setAlertId(Objects.toString(alert, ""))
                        .build()));
  }

  private int show(HeliographClient client) {
    GetIncidentResponse found = client.incident(id);
    output.print(List.of(found), page -> IncidentView.print(found, client, page));
    output.link(Link.to("incidents", found.getIncident().getId()));
    return ExitStatus.FOUND;
  }

  private int timeline(HeliographClient client) {
    GetIncidentTimelineResponse timeline =
        client
            .incidentService()
            .getIncidentTimeline(GetIncidentTimelineRequest.newBuilder().setId(id).build());
    output.print(List.of(timeline), page -> IncidentView.print(timeline, page));
    return ExitStatus.FOUND;
  }

  private int export(HeliographClient client) {
    ExportIncidentResponse draft =
        client
            .incidentService()
            .exportIncident(ExportIncidentRequest.newBuilder().setId(id).build());
    output.print(
        List.of(draft),
        _ -> draft.getMarkdown().lines().map(Formats::printable).forEach(output::line));
    return ExitStatus.FOUND;
  }
}
