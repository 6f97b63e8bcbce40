package io.heliograph.cli.completion;

import io.heliograph.api.v1.AttributeKey;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.Metric;
import io.heliograph.api.v1.Service;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ReportsOwnGaps;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code heliograph complete COMMAND WORD}, which the completion scripts call. */
@Command(name = "complete", hidden = true, description = "Prints the completions of a word.")
public final class CompleteCommand extends ServerCommand implements ReportsOwnGaps {

  private static final Set<String> SPAN_FIELDS = Set.of("service", "name", "kind", "status");

  private static final List<String> LOG_FIELDS =
      List.of("service", "severity", "trace", "span", "body", "event_name");

  @Parameters(index = "0", paramLabel = "COMMAND")
  private String command = "";

  @Parameters(index = "1", paramLabel = "WORD", arity = "0..1")
  private String word = "";

  public CompleteCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      candidates(client)
          .map(Formats::printable)
          .filter(candidate -> candidate.startsWith(word))
          .sorted()
          .distinct()
          .forEach(output::line);
    }
    output.flush();
    return ExitStatus.FOUND;
  }

  private Stream<String> candidates(HeliographClient client) {
    return switch (command) {
      case "services", "changes" -> services(client);
      case "metrics" -> metrics(client);
      case "incidents" -> incidents(client);
      case "logs", "patterns" -> ofLogs(client);
      case "traces" -> ofSpans(client);
      case "detection" -> Stream.of("try", "split", "promote", "back", "end");
      case "calendar" -> Stream.of("import", "zone", "add", "remove");
      case "tokens" -> Stream.of("create", "revoke");
      case "plan" -> Stream.of("search", "traceql", "logql", "promql");
      default -> Stream.of();
    };
  }

  private static Stream<String> services(HeliographClient client) {
    return client
        .traceService()
        .listServices(ListServicesRequest.getDefaultInstance())
        .getServicesList()
        .stream()
        .map(Service::getName);
  }

  private static Stream<String> incidents(HeliographClient client) {
    return client
        .detectionService()
        .listIncidents(ListIncidentsRequest.getDefaultInstance())
        .getIncidentsList()
        .stream()
        .map(Incident::getId);
  }

  private Stream<String> metrics(HeliographClient client) {
    return client
        .metricService()
        .listMetrics(ListMetricsRequest.newBuilder().setContains(word).build())
        .getMetricsList()
        .stream()
        .map(Metric::getName);
  }

  /** Completes a field name, or the field's value after a colon. */
  private Stream<String> ofLogs(HeliographClient client) {
    int colon = word.indexOf(':');
    if (colon < 0) {
      Stream<String> keys =
          client
              .logService()
              .listLogFields(ListLogFieldsRequest.getDefaultInstance())
              .getFieldsList()
              .stream()
              .map(AttributeKey::getKey);
      return Stream.concat(LOG_FIELDS.stream(), keys).map(key -> key + ":");
    }
    String field = word.substring(0, colon);
    return client
        .logService()
        .getLogFacets(GetLogFacetsRequest.newBuilder().addFields(field).setLimit(100).build())
        .getFacetsList()
        .stream()
        .flatMap(facet -> values(field + ":", facet.getValuesList()));
  }

  /** Completes an attribute key, or the attribute's value after an equals sign. */
  private Stream<String> ofSpans(HeliographClient client) {
    int equals = word.indexOf('=');
    if (equals < 0) {
      Stream<String> keys =
          client
              .traceService()
              .listAttributeKeys(ListAttributeKeysRequest.getDefaultInstance())
              .getKeysList()
              .stream()
              .map(AttributeKey::getKey);
      return Stream.concat(SPAN_FIELDS.stream(), keys).map(key -> key + "=");
    }
    String key = word.substring(0, equals);
    ListAttributeValuesRequest.Builder request = ListAttributeValuesRequest.newBuilder();
    if (SPAN_FIELDS.contains(key)) {
      request.setIntrinsic(key);
    } else {
      request.setKey(key).setLevel(AttributeLevel.ATTRIBUTE_LEVEL_UNSPECIFIED);
    }
    return values(
        key + "=", client.traceService().listAttributeValues(request.build()).getValuesList());
  }

  /** Omits values with spaces, which the shell would split into several words. */
  private static Stream<String> values(String prefix, List<AttributeValue> values) {
    return values.stream()
        .map(value -> Formats.value(value.getValue()))
        .filter(value -> !value.contains(" "))
        .map(value -> prefix + value);
  }
}
