package io.heliograph.cli.tool;

import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListDependenciesRequest;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.DependencyReport;
import io.heliograph.cli.query.DependencyType;
import io.heliograph.cli.query.States;
import io.heliograph.cli.view.DependencyViews;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The tool for databases, queues and external hosts. */
record DependencyTools(HeliographClient client, Links links) {

  List<Tool> all() {
    return List.of(
        new Tool(
            "get_dependencies",
            "Get dependencies",
            """
            Lists databases, queues and external hosts: the abnormal first, then by total time. \
            With name: its callers, its costliest statements (SQL, Redis, MongoDB, HTTP), N+1 \
            patterns and, for a queue, the time from send to processing.\
            """,
            new Schema(
                    RankStatementsRequest.getDescriptor(), ListDependenciesRequest.getDescriptor())
                .field("name", "One dependency from the list.")
                .choice("type", "Only if several have that name.", "database", "queue", "external")
                .field("environment", "Only this deployment environment.")
                .filter()
                .range("1h")
                .limit(15, 1_000, "Dependencies, or callers and statements."),
            this::dependencies));
  }

  private void dependencies(ToolArguments arguments, BoundedPage page) {
    if (arguments.text("name").isEmpty()) {
      list(arguments, page);
      return;
    }
    RankStatementsRequest request =
        arguments
            .fill(RankStatementsRequest.newBuilder())
            .setType(type(arguments.text("type")))
            .build();
    TimeRange range = request.getRange();
    DependencyReport report = DependencyReport.fetch(client, request);
    DependencyViews.print(report, range, page);
    GraphNode node = report.metrics().getDependency().getNode();
    String path = DependencyType.of(node.getType()).map(type -> "/" + type).orElse("");
    page.note(
        "in the browser: "
            + links.dependencies(path, request.getName(), request.getEnvironment(), range));
  }

  private void list(ToolArguments arguments, BoundedPage page) {
    ListDependenciesRequest request =
        arguments
            .fill(ListDependenciesRequest.newBuilder())
            .setLimit(DependencyViews.LIMIT_MAX)
            .build();
    TimeRange range = request.getRange();
    ListDependenciesResponse response = client.dependencies(request);
    page.title("dependencies");
    DependencyViews.list(
        response,
        States.ofDependencies(client, request.getEnvironment(), arguments.openRange()),
        range,
        page);
    page.note("in the browser: " + links.dependencies("", "", request.getEnvironment(), range));
  }

  private static GraphNode.Type type(String name) {
    return name.isEmpty()
        ? GraphNode.Type.TYPE_UNSPECIFIED
        : DependencyType.named(name)
            .orElseThrow(() ->
                new BadArgumentException(
                    "type", "'" + name + "' (expected: database, queue or external)"))
            .node();
  }
}
