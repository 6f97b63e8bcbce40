package io.heliograph.cli;

import com.google.protobuf.Message;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.DroppedSpanServiceGrpc;
import io.heliograph.api.v1.GetOperationMetricsRequest;
import io.heliograph.api.v1.GetOperationMetricsResponse;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.GetServiceGraphResponse;
import io.heliograph.api.v1.ListDroppedSpansRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.ServiceCalls;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.api.v1.StateCorrection;
import io.heliograph.api.v1.StateCorrection.Treatment;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitOption;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.States;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.ServiceTables;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph services [NAME]}. */
@Command(
    name = "services",
    description = "Lists services, the operations of one service, or the calls between services.")
final class ServicesCommand extends ServerCommand {

  private static final Duration DEFAULT_RANGE = Duration.ofHours(1);
  private static final Map<String, Treatment> TREATMENTS =
      Map.of(
          "work",
          Treatment.TREATMENT_WORK,
          "ignored",
          Treatment.TREATMENT_IGNORED,
          "auto",
          Treatment.TREATMENT_UNSPECIFIED);

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final LimitOption limit = new LimitOption(output);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "list this service's operations (default range: the last hour)")
  private @Nullable String service;

  @Option(
      names = "--calls",
      description = "list the calls between services, or of NAME (default range: the last hour)")
  private boolean listsCalls;

  @Option(
      names = "--environment",
      paramLabel = "NAME",
      description = "count only the spans of this deployment environment")
  private String deployment = "";

  @Option(names = "--accept", description = "accept the current state of NAME as its baseline")
  private boolean accepts;

  @Option(
      names = "--treat",
      paramLabel = "OPERATION=HOW",
      description = "correct how an operation counts in the state of NAME: work, ignored or auto")
  private @Nullable String treated;

  ServicesCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      if (accepts || treated != null) {
        return correct(client);
      }
      if (listsCalls) {
        return calls(client, range.boundedRange(DEFAULT_RANGE));
      }
      return service == null
          ? services(client)
          : operations(client, service, range.boundedRange(DEFAULT_RANGE));
    }
  }

  private int correct(HeliographClient client) {
    if (service == null || (accepts && treated != null)) {
      throw rejection("give a service, and either --accept or --treat");
    }
    StateCorrection.Builder correction =
        StateCorrection.newBuilder().setService(service).setEnvironment(deployment);
    if (treated != null) {
      int equals = treated.lastIndexOf('=');
      Treatment treatment = TREATMENTS.get(treated.substring(equals + 1));
      if (equals <= 0 || treatment == null) {
        throw rejection("--treat: expected OPERATION=work, OPERATION=ignored or OPERATION=auto");
      }
      correction.setOperation(treated.substring(0, equals)).setTreatment(treatment);
    }
    var _ =
        client
            .stub(StateServiceGrpc::newBlockingStub)
            .correctState(CorrectStateRequest.newBuilder().setCorrection(correction).build());
    return services(client);
  }

  /** Without {@code --since}, lists all stored services, with the requests of the last hour. */
  private int services(HeliographClient client) {
    TimeRange given = range.range();
    TimeRange bounded = range.boundedRange(DEFAULT_RANGE);
    boolean listsAll = given.getStartUnixNano() == 0;
    ListServicesResponse listed = list(client, listsAll ? given : bounded);
    States states = states(client, "");
    output.print(
        listed.getServicesList(),
        one -> json(one, states.of(one)),
        page -> {
          if (listed.getServicesCount() > 0) {
            printRange(bounded, listsAll ? "; stored spans since the start of retention" : "");
          }
          page.list(
              ServiceTables.services(
                  listsAll ? withRequestsOf(client, bounded, listed) : listed, states, bounded));
        });
    printDropped(client, "", bounded);
    return output.found(listed.getServicesCount(), "no spans received");
  }

  private static String json(Message subject, Optional<SubjectState> state) {
    return state.map(one -> Json.with(subject, "state", one)).orElseGet(() -> Json.of(subject));
  }

  private States states(HeliographClient client, String name) {
    return States.read(client, name, deployment, range.range());
  }

  private ListServicesResponse list(HeliographClient client, TimeRange times) {
    return client
        .traceService()
        .listServices(
            ListServicesRequest.newBuilder()
                .setRange(times)
                .setEnvironment(deployment)
                .setWithMetrics(true)
                .build());
  }

  private ListServicesResponse withRequestsOf(
      HeliographClient client, TimeRange bounded, ListServicesResponse listed) {
    ListServicesResponse recent = list(client, bounded);
    Map<String, SpanMetrics> requests = new HashMap<>();
    recent.getServicesList().forEach(one -> requests.put(one.getName(), one.getRequests()));
    ListServicesResponse.Builder joined = listed.toBuilder();
    for (Service.Builder one : joined.getServicesBuilderList()) {
      one.setRequests(requests.getOrDefault(one.getName(), SpanMetrics.getDefaultInstance()));
    }
    return joined.build();
  }

  /** Names the services whose figures lack the spans that their SDKs have lost. */
  private void printDropped(HeliographClient client, String name, TimeRange bounded) {
    ListDroppedSpansRequest request =
        ListDroppedSpansRequest.newBuilder()
            .setRange(bounded)
            .setService(name)
            .setEnvironment(deployment)
            .build();
    client
        .stub(DroppedSpanServiceGrpc::newBlockingStub)
        .listDroppedSpans(request)
        .getServicesList()
        .stream()
        .map(one -> one.getSummary() + " Its figures lack them. " + one.getAdvice())
        .forEach(output.quotingNotices()::print);
  }

  /** Prints to standard error, so that standard output is only the table. */
  private void printRange(TimeRange bounded, String suffix) {
    output
        .notices()
        .print(
            "requests from %s to %s UTC%s"
                .formatted(
                    Formats.timeSeconds(bounded.getStartUnixNano()),
                    Formats.timeSeconds(bounded.getEndUnixNano()),
                    suffix));
  }

  private int operations(HeliographClient client, String name, TimeRange bounded) {
    GetOperationMetricsResponse response =
        client
            .traceService()
            .getOperationMetrics(
                GetOperationMetricsRequest.newBuilder()
                    .setService(name)
                    .setRange(bounded)
                    .setEnvironment(deployment)
                    .build());
    States states = states(client, name);
    output.print(
        response.getOperationsList(),
        one -> json(one, states.of(one)),
        page -> page.list(ServiceTables.operations(response, states, bounded)));
    printDropped(client, name, bounded);
    return output.found(
        response.getOperationsCount(), "no spans of " + name + " in the time range");
  }

  private int calls(HeliographClient client, TimeRange bounded) {
    GetServiceGraphResponse response =
        client
            .traceService()
            .getServiceGraph(
                GetServiceGraphRequest.newBuilder()
                    .setRange(bounded)
                    .setEnvironment(deployment)
                    .build());
    List<ServiceCalls> calls =
        response.getCallsList().stream()
            .filter(call ->
                service == null
                    || service.equals(call.getFrom().getName())
                    || service.equals(call.getTo().getName()))
            .toList();
    output.print(
        calls,
        page -> {
          States callees =
              states(client, "").and(States.ofDependencies(client, deployment, range.range()));
          page.list(ServiceTables.calls(calls, callees::of, bounded));
        });
    output.link(Link.to("services").during(bounded));
    return output.found(calls.size(), "no calls in the time range");
  }
}
