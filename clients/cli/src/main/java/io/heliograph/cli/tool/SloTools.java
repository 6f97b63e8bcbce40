package io.heliograph.cli.tool;

import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.GetSloRequest;
import io.heliograph.api.v1.GetSloResponse;
import io.heliograph.api.v1.ListSlosRequest;
import io.heliograph.api.v1.ListSlosResponse;
import io.heliograph.cli.query.Selections;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.view.ExplanationView;
import io.heliograph.cli.view.SloView;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The tools that list and read service level objectives. */
record SloTools(HeliographClient client, Links links) {

  private static final int ATTRIBUTES = 5;

  List<Tool> all() {
    return List.of(list(), read());
  }

  private Tool list() {
    return new Tool(
        "list_slos",
        "List SLOs",
        """
        Lists service level objectives (SLOs): whether each is met in its window, its remaining \
        error budget, and its burn rate in the last hour. At a burn rate of 1, the budget lasts \
        exactly one window. Each has a name for read_slo.\
        """,
        new Schema(ListSlosRequest.getDescriptor())
            .field("service")
            .field("environment")
            .filter()
            .limit(50, 1_000, "SLOs, the abnormal first."),
        this::list);
  }

  private void list(ToolArguments arguments, BoundedPage page) {
    ListSlosResponse found = client.slos(arguments.fill(ListSlosRequest.newBuilder()).build());
    if (found.getSlosCount() == 0) {
      page.note(Completeness.nothing("no SLOs are defined"));
    } else {
      SloView.list(found.getSlosList(), page);
    }
    page.note("in the browser: " + links.slos());
  }

  private Tool read() {
    return new Tool(
        "read_slo",
        "Read an SLO",
        """
        Shows one SLO: its error budget over time, its burn rates, the periods that burned the \
        most budget, and the attributes that distinguish the bad requests from the good ones.\
        """,
        new Schema(GetSloRequest.getDescriptor())
            .requiredField("name", "SLO name from list_slos.")
            .openRange("the start of the SLO's window"),
        this::read);
  }

  private void read(ToolArguments arguments, BoundedPage page) {
    GetSloRequest get = arguments.fill(GetSloRequest.newBuilder()).build();
    GetSloResponse found = client.slo(get);
    SloView.print(found.getReport(), page);
    Selections.badRequests(found.getReport())
        .ifPresent(request -> {
          ExplainResponse explanation =
              client.explain(request.toBuilder().setLimit(ATTRIBUTES).build());
          page.title(SloView.explained(found.getReport(), request));
          ExplanationView.print(explanation, /* isOfSpans= */ true, page);
        });
    page.note("in the browser: " + links.slo(get.getName()));
  }
}
