package io.heliograph.cli.tool;

import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogFacetsResponse;
import io.heliograph.api.v1.GetOperationMetricsRequest;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.GetServiceGraphResponse;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.query.States;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.view.ServiceTables;
import io.heliograph.client.HeliographClient;
import java.util.List;

/** The tools that list services and attributes. */
record CatalogueTools(HeliographClient client, Links links) {

  List<Tool> all() {
    return List.of(services(), attributes());
  }

  private Tool services() {
    return new Tool(
        "list_services",
        "List services",
        """
        Lists the services that sent spans and the calls between them, with states, rates, errors and \
        durations. Includes databases, queues and external systems. With service: lists its \
        operations, callers and callees.\
        """,
        new Schema()
            .text("service", "Only this service, with its operations.")
            .filter()
            .range("1h")
            .limit(30, 10_000, "Rows per list: the abnormal first, then the busiest."),
        this::services);
  }

  private void services(ToolArguments arguments, BoundedPage page) {
    TimeRange range = arguments.range();
    String service = arguments.text("service");
    States states = States.read(client, "", "", arguments.openRange());
    if (service.isEmpty()) {
      page.title("services");
      page.list(
          ServiceTables.services(
              client.services(
                  ListServicesRequest.newBuilder().setRange(range).setWithMetrics(true).build()),
              states,
              range));
    } else {
      page.title("operations");
      page.list(
          ServiceTables.operations(
              client.operationMetrics(
                  GetOperationMetricsRequest.newBuilder()
                      .setService(service)
                      .setRange(range)
                      .build()),
              States.read(client, service, "", arguments.openRange()),
              range));
    }
    GetServiceGraphResponse graph =
        client.serviceGraph(GetServiceGraphRequest.newBuilder().setRange(range).build());
    page.title("calls between services");
    States callees = states.and(States.ofDependencies(client, "", arguments.openRange()));
    page.list(ServiceTables.calls(of(service, graph), callees::of, range));
    page.note("in the browser: " + links.services(range));
  }

  /** Filters the graph to the calls from and to a service. An empty name keeps all calls. */
  private static List<ServiceCalls> of(String service, GetServiceGraphResponse graph) {
    if (service.isEmpty()) {
      return graph.getCallsList();
    }
    return graph.getCallsList().stream()
        .filter(call ->
            call.getFrom().getName().equals(service) || call.getTo().getName().equals(service))
        .toList();
  }

  private Tool attributes() {
    return new Tool(
        "list_attributes",
        "List attributes",
        """
        Lists the attributes that spans or log records have, with their level (resource, span or \
        record) and types; with key: its most frequent values. Use it before writing TraceQL or \
        a log search.\
        """,
        new Schema(GetLogFacetsRequest.getDescriptor(), ListAttributeValuesRequest.getDescriptor())
            .choice("of", "spans (default) or logs.", "spans", "logs")
            .text(
                "key",
                "An attribute or a field such as service, name or severity, whose values to list.")
            .filter()
            .openRange("all retained data")
            .limit(50, 1_000, "Values."),
        this::attributes);
  }

  private void attributes(ToolArguments arguments, BoundedPage page) {
    boolean isLogs = arguments.text("of").equals("logs");
    String key = arguments.text("key");
    if (key.isEmpty()) {
      page.table(keys(isLogs, arguments.range()));
    } else if (isLogs) {
      logValues(key, arguments, page);
    } else {
      page.table(spanValues(key, arguments));
    }
  }

  private Table keys(boolean isLogs, TimeRange range) {
    List<AttributeKey> keys =
        isLogs
            ? client
                .logFields(ListLogFieldsRequest.newBuilder().setRange(range).build())
                .getFieldsList()
            : client
                .attributeKeys(ListAttributeKeysRequest.newBuilder().setRange(range).build())
                .getKeysList();
    Table table = new Table("KEY", "LEVEL", "TYPES");
    for (AttributeKey key : keys) {
      table.row(
          Formats.printable(key.getKey()),
          switch (key.getLevel()) {
            case ATTRIBUTE_LEVEL_RESOURCE -> "resource";
            case ATTRIBUTE_LEVEL_SCOPE -> "scope";
            case ATTRIBUTE_LEVEL_ITEM -> isLogs ? "record" : "span";
            case ATTRIBUTE_LEVEL_EVENT -> "event";
            case ATTRIBUTE_LEVEL_LINK -> "link";
            case ATTRIBUTE_LEVEL_UNSPECIFIED, UNRECOGNIZED -> "";
          },
          Formats.printable(String.join(" ", key.getTypesList())));
    }
    return table;
  }

  private void logValues(String key, ToolArguments arguments, BoundedPage page) {
    GetLogFacetsResponse response =
        client.logFacets(arguments.fill(GetLogFacetsRequest.newBuilder()).addFields(key).build());
    page.table(
        values(
            response.getFacetsList().stream()
                .flatMap(facet -> facet.getValuesList().stream())
                .toList()));
  }

  private Table spanValues(String key, ToolArguments arguments) {
    ListAttributeValuesRequest.Builder request =
        arguments.fill(ListAttributeValuesRequest.newBuilder());
    boolean isField = List.of("service", "name", "kind", "status").contains(key);
    return values(
        client
            .attributeValues((isField ? request.setIntrinsic(key) : request.setKey(key)).build())
            .getValuesList());
  }

  private static Table values(List<AttributeValue> values) {
    Table table = new Table("ITEMS", "VALUE");
    values.forEach(
        value -> table.row(Long.toString(value.getCount()), Formats.value(value.getValue())));
    return table;
  }
}
