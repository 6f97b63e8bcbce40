package io.heliograph.cli.tool;

import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListIncidentsResponse;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.view.IncidentView;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The tools that list and read incidents. */
record IncidentTools(HeliographClient client, Links links) {

  List<Tool> all() {
    return List.of(list(), read());
  }

  private Tool list() {
    return new Tool(
        "list_incidents",
        "List incidents",
        """
        Lists incidents: faults that anomaly detection found, each with its cause and impact, and \
        alerting rules that fired. Open ones come first, ranked by impact, then resolved ones, \
        newest first. Each has an id for read_incident.\
        """,
        new Schema(ListIncidentsRequest.getDescriptor())
            .field("service")
            .choice("state", "open, or all (default).", "open", "all")
            .filter()
            .range("1d")
            .limit(20, 1_000, "Incidents."),
        this::list);
  }

  private void list(ToolArguments arguments, BoundedPage page) {
    ListIncidentsResponse found =
        client.incidents(
            arguments
                .fill(ListIncidentsRequest.newBuilder())
                .setOpen(arguments.text("state").equals("open"))
                .setByImpact(true)
                .build());
    if (found.getIncidentsCount() == 0) {
      page.note(
          Completeness.nothing(
              "no incidents in the time range",
              found.getWarningsList(),
              found.getWarningKindsMap()));
    } else {
      page.list(IncidentView.list(found.getIncidentsList()).withTotal(found.getTotal()));
    }
    found.getWarningsList().forEach(warning -> page.note("incomplete: " + warning));
  }

  private Tool read() {
    return new Tool(
        "read_incident",
        "Read an incident",
        """
        Shows one incident: its title; its cause in one sentence, with the evidence; the affected \
        operations, starting with the one where it began, with observed and baseline values; its \
        history; and its feedback label.\
        """,
        new Schema()
            .requiredText("id", "Incident id from list_incidents.")
            .limit(50, 1_000, "Anomalies."),
        this::read);
  }

  private void read(ToolArguments arguments, BoundedPage page) {
    GetIncidentResponse found = client.incident(arguments.requiredText("id"));
    IncidentView.print(found, page);
    page.note("in the browser: " + links.incident(found.getIncident().getId()));
  }
}
