package io.heliograph.analysis.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.ListServiceGroupsRequest;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.ServiceGroupServiceGrpc;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One trace passes shop/web, shop/cart and bank/ledger. The team desk has the last two. */
class ServiceFilterTest {
  private static final ServiceScope ALL = ServiceScope.ALL;
  private static final ServiceScope MEMBER =
      ServiceScope.of(List.of("desk"), List.of("cart", "ledger"));

  private static QueryFixture server;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = AnalysisFixture.server(directory);
    server.clock.advance(Duration.ofMinutes(2));
    server.server.detection.now = server.clock.instant();
    send("shop", "web", 1);
    send("shop", "cart", 2);
    send("bank", "ledger", 3);
    saveTeam("desk", "{\"services\": [\"cart\", \"ledger\"]}");
    saveTeam("front", "{\"services\": [\"web\"]}");
    server.tick();
    server.checkpoint();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void filter_narrows_an_aggregation() {
    assertThat(services(ALL, "")).containsExactly("cart", "ledger", "web");
    assertThat(services(ALL, "namespace=sh%6Fp")).containsExactly("cart", "web");
    assertThat(services(ALL, "team=desk")).containsExactly("cart", "ledger");
    assertThat(services(ALL, "namespace=*")).isEmpty();
  }

  @Test
  void filter_never_widens_a_scope() {
    assertThat(services(MEMBER, "namespace=shop")).containsExactly("cart");
    assertThat(services(MEMBER, "team=desk")).containsExactly("cart", "ledger");
    for (String other : List.of("team=front", "team=absent")) {
      assertThatThrownBy(() -> services(MEMBER, other)).hasMessageStartingWith("PERMISSION_DENIED");
    }
  }

  @Test
  void invalid_filter_fails_the_call() {
    for (String text : List.of("shop", "team=", "team=absent", "namespace=%z")) {
      assertThatThrownBy(() -> services(ALL, text))
          .hasMessageStartingWith("INVALID_ARGUMENT: x-heliograph-filter");
    }
  }

  @Test
  void opened_trace_is_whole() {
    var request = GetTraceRequest.newBuilder().setTraceId(Telemetry.traceIdText(1)).build();
    assertThat(
            Streams.stream(traces(ALL, "namespace=bank").getTrace(request))
                .flatMap(part -> part.getResourceSpansList().stream())
                .map(resource -> resource.getScopeSpans(0).getSpans(0).getName()))
        .containsExactlyInAnyOrder("web", "cart", "ledger");
  }

  @Test
  void states_are_selected() {
    var states =
        StateServiceGrpc.newBlockingStub(channel(ALL, "namespace=bank"))
            .listStates(ListStatesRequest.getDefaultInstance());
    assertThat(states.getStatesList())
        .map(one -> one.getNode().getName())
        .containsExactly("ledger");
  }

  @Test
  void neighbour_is_outside_the_scope_only_if_the_caller_cannot_read_it() {
    var graph =
        traces(MEMBER, "namespace=shop")
            .getServiceGraph(GetServiceGraphRequest.getDefaultInstance());
    assertThat(graph.getCallsList())
        .flatMap(call -> List.of(call.getFrom(), call.getTo()))
        .map(node -> node.getName() + " " + node.getOutsideScope())
        .containsOnly("web true", "cart false", "ledger false");
  }

  @Test
  void request_for_a_service_outside_the_filter_gets_a_warning() {
    var request = ListServicesRequest.newBuilder().setService("web").build();
    var statistics = traces(ALL, "team=desk").listServices(request).getStatistics();
    assertThat(statistics.getWarningsList())
        .singleElement()
        .asString()
        .contains("web", "clear the filter");
    assertThat(statistics.getHiddenServicesList()).isEmpty();
    assertThat(statistics.getComplete()).isTrue();
  }

  @Test
  void groups_follow_the_scope_and_ignore_the_filter() {
    assertThat(groups(ALL))
        .containsExactly("bank[ledger]", "shop[cart, web]", "desk[cart, ledger]", "front[web]");
    assertThat(groups(MEMBER)).containsExactly("bank[ledger]", "shop[cart]", "desk[cart, ledger]");
  }

  @Test
  void request_selects_services_by_plain_or_qualified_name_within_the_scope() {
    var request =
        ListServicesRequest.newBuilder()
            .addAllServices(List.of("web", "bank/ledger", "bank/cart"))
            .build();
    assertThat(traces(ALL, "").listServices(request).getServicesList())
        .map(Service::getName)
        .containsExactlyInAnyOrder("web", "ledger");
    assertThat(traces(MEMBER, "").listServices(request).getServicesList())
        .map(Service::getName)
        .containsExactly("ledger");
  }

  @Test
  void request_selects_the_edges_of_a_service_before_the_limit() {
    for (String service : List.of("web", "ledger")) {
      var graph =
          traces(ALL, "")
              .getServiceGraph(
                  GetServiceGraphRequest.newBuilder().setService(service).setLimit(1).build());
      assertThat(graph.getCallsList())
          .flatMap(call -> List.of(call.getFrom().getName(), call.getTo().getName()))
          .containsExactlyInAnyOrder(service, "cart");
      assertThat(graph.getOmittedCalls()).isZero();
    }
  }

  private static List<String> groups(ServiceScope caller) {
    var all =
        ServiceGroupServiceGrpc.newBlockingStub(channel(caller, "namespace=bank"))
            .listServiceGroups(ListServiceGroupsRequest.getDefaultInstance());
    return Streams.concat(all.getNamespacesList().stream(), all.getTeamsList().stream())
        .map(group -> group.getName() + group.getServicesList())
        .toList();
  }

  private static List<String> services(ServiceScope caller, String filter) {
    return traces(caller, filter)
        .listServices(ListServicesRequest.getDefaultInstance())
        .getServicesList()
        .stream()
        .map(Service::getName)
        .sorted()
        .toList();
  }

  private static TraceServiceGrpc.TraceServiceBlockingStub traces(
      ServiceScope caller, String filter) {
    return TraceServiceGrpc.newBlockingStub(channel(caller, filter));
  }

  private static Channel channel(ServiceScope caller, String filter) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("x-heliograph-filter", Metadata.ASCII_STRING_MARSHALLER), filter);
    return ClientInterceptors.intercept(
        server.channel(ServiceScope.HEADER, caller.encode()),
        MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static void saveTeam(String name, String json) {
    var _ =
        server.change(
            QueryFixture.TENANT,
            new DocumentChange(DocumentKey.ofTeam(name), 0, "", json),
            new UUID(0, name.hashCode()));
  }

  /** Each span is the child of the one with the previous number. */
  private static void send(String namespace, String service, int number) {
    TracesData.Builder request = TracesData.newBuilder();
    var spans = request.addResourceSpansBuilder().setResource(Telemetry.resource(service));
    spans.getResourceBuilder().addAttributes(Telemetry.text("service.namespace", namespace));
    spans
        .addScopeSpansBuilder()
        .addSpansBuilder()
        .setName(service)
        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
        .setTraceId(Telemetry.traceId(1))
        .setSpanId(ByteString.fromHex(Telemetry.spanIdText(1, number)))
        .setParentSpanId(ByteString.fromHex(number == 1 ? "" : Telemetry.spanIdText(1, number - 1)))
        .setStartTimeUnixNano(Telemetry.START_UNIX_NANOS + number)
        .setEndTimeUnixNano(Telemetry.START_UNIX_NANOS + 100 - number);
    server.send(Signal.TRACES, QueryFixture.TENANT, request.build());
  }
}
