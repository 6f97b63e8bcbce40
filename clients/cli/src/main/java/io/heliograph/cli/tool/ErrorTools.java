package io.heliograph.cli.tool;

import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.view.ErrorGroupView;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The tools that list and read error groups. */
record ErrorTools(HeliographClient client, Links links) {

  List<Tool> all() {
    return List.of(list(), read());
  }

  private Tool list() {
    return new Tool(
        "list_errors",
        "List error groups",
        """
        Lists the exceptions of spans and log records, grouped by root cause and application \
        frames: new, regressed and rising groups first, then the most frequent. \
        Set since_deploy to find the exceptions that a deploy \
        introduced. Each group has an id for read_error.\
        """,
        new Schema(ListErrorGroupsRequest.getDescriptor())
            .field("service", "Only exceptions of this service.")
            .field("environment", "Only this deployment environment.")
            .field("text")
            .text(
                "since_deploy", "latest, or a service version: only groups new since that deploy.")
            .field("status")
            .openRange("1d")
            .filter()
            .limit(20, 1_000, "Groups."),
        this::list);
  }

  private void list(ToolArguments arguments, BoundedPage page) {
    String deploy = arguments.text("since_deploy");
    ListErrorGroupsRequest.Builder request =
        arguments
            .fill(ListErrorGroupsRequest.newBuilder())
            .setLimit(ErrorGroupView.LIMIT_MAX)
            .setChangesFirst(true)
            .setSinceDeploy(!deploy.isEmpty())
            .setVersion(deploy.equals("latest") ? "" : deploy)
            .setSteps(ErrorGroupView.TREND_STEPS);
    ListErrorGroupsResponse found = client.errorGroups(request.build());
    if (found.getGroupsCount() == 0) {
      page.note(Completeness.nothing(ErrorGroupView.nothing(found, request.getSinceDeploy())));
    } else {
      ErrorGroupView.list(found, page);
    }
  }

  private Tool read() {
    return new Tool(
        "read_error",
        "Read an error group",
        """
        Shows one error group: its count and first and last occurrence by service version, a stack \
        trace with the root cause first, and example trace IDs for read_trace.\
        """,
        new Schema(GetErrorGroupRequest.getDescriptor())
            .requiredField("id", "Group id from list_errors.")
            .field("environment", "Only this deployment environment.")
            .openRange("1d")
            .limit(20, 100, "Versions and members."),
        this::read);
  }

  private void read(ToolArguments arguments, BoundedPage page) {
    GetErrorGroupResponse found =
        client.errorGroup(
            arguments
                .fill(GetErrorGroupRequest.newBuilder())
                .setSteps(ErrorGroupView.TREND_STEPS)
                .build());
    ErrorGroupView.print(found, page);
    page.note("in the browser: " + links.errorGroup(found.getGroup().getId(), found.getRange()));
  }
}
