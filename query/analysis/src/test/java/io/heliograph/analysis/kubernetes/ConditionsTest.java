package io.heliograph.analysis.kubernetes;

import static io.heliograph.analysis.kubernetes.SimulatedCluster.LONG_AGO;
import static io.heliograph.analysis.kubernetes.SimulatedCluster.NEW;
import static io.heliograph.analysis.kubernetes.SimulatedCluster.NOW;
import static io.heliograph.analysis.kubernetes.SimulatedCluster.OLD;
import static io.heliograph.analysis.kubernetes.SimulatedCluster.attributes;
import static io.heliograph.analysis.kubernetes.SimulatedCluster.time;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.kubernetes.SimulatedCluster.Family;
import io.heliograph.analysis.kubernetes.SimulatedCluster.Replica;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.KubernetesEvent;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListPodsRequest;
import io.heliograph.api.v1.ListPodsResponse;
import io.heliograph.api.v1.ListRolloutsRequest;
import io.heliograph.api.v1.ListRolloutsResponse;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.Pod;
import io.heliograph.api.v1.PodServiceGrpc;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * All families of metrics give the same conditions. The metrics and the spans are in different
 * shards.
 */
@Tag("slow")
@ParameterizedClass
@EnumSource(Family.class)
class ConditionsTest {
  @TempDir static Path directory;
  private static ShardedFixture servers;
  private static int tenants;

  private final String tenant = "tenant-" + tenants++;
  private final SimulatedCluster cluster;
  private ServiceScope scope = ServiceScope.ALL;

  ConditionsTest(Family family) {
    cluster = new SimulatedCluster(family);
  }

  @BeforeAll
  static void open() {
    servers = AnalysisFixture.cluster(directory, 2);
    servers.front().server.detection.now = Instant.EPOCH.plusNanos(NOW);
  }

  @AfterAll
  static void close() {
    servers.close();
  }

  @Test
  void manyWorkloadsWithLongNames_allHaveTheirFault() {
    for (int i = 0; i < 45; i++) {
      cluster
          .deploy("a".repeat(40) + i, "a")
          .getFirst()
          .unready(400, "Running", "CrashLoopBackOff");
    }

    send(0);
    assertThat(alerts()).hasSize(45);
  }

  @Test
  void lastingFaults_makeWorkloadsWithoutSpansAlerting() {
    cluster.deploy("crash", "a", "b").getFirst().restart(900, 0, 120, "Error", false);
    cluster.deploy("leak", "a").getFirst().restart(1_500, 200, 400, "OOMKilled", true);
    cluster.deploy("pull", "a", "b");
    cluster.pod("pull", NEW, "a", LONG_AGO).unready(LONG_AGO, "Pending", "ImagePullBackOff");
    cluster.deploy("evicted", "a", "b").getFirst().unready(400, "Failed", "Evicted").replace(400);
    cluster.pod("evicted", OLD, "", 400);
    cluster.deploy("quota", "a", "b").getFirst().delete(900);
    cluster.overQuota.add("quota-" + OLD);
    cluster.deploy("ledger", "a").getFirst().delete(600);
    cluster.pod("ledger", NEW, "a", 600).restart(540, 0, 90, "OOMKilled", false);
    cluster.podOf("statefulset", "store", "c", LONG_AGO);
    cluster.lost.put("c", 400);
    cluster.podOf("daemonset", "agent", "a", LONG_AGO).unready(400, "Running", "");
    cluster.deploy("z".repeat(52), "a").getFirst().unready(400, "Running", "CrashLoopBackOff");
    send(0);
    assertThat(alerts())
        .containsExactly(
            "agent: the only pod is not ready",
            "crash: 1 of 2 pods is in a crash loop",
            "evicted: 1 of 2 pods cannot be scheduled, after an eviction",
            "leak: the only pod was OOM-killed (memory limit 512 MiB)",
            "ledger: the only pod was OOM-killed (memory limit 512 MiB), 60 s after a rollout",
            "pull: the rollout is stuck: the only new pod cannot pull an image",
            "quota: 1 of 2 pods are available",
            "store: the only pod is on a node that is not ready",
            "z".repeat(52) + ": the only pod is in a crash loop");
    assertThat(promql(pods("crash").getWorkloads(0).getAvailabilityQuery())).isEqualTo(0.5);
    assertThat(
            promql(
                "sum(k8s_container_restarts{k8s_pod_name=~'crash.*'} or k8s_container_restart_count{k8s_pod_name=~'crash.*'} or kube_pod_container_status_restarts_total{pod=~'crash.*'})"))
        .isEqualTo(8);
  }

  @Test
  void routineChanges_areNeverFaults() {
    int ago = 1_400;
    for (Replica old : cluster.deploy("rolling", "a", "a", "a", "b", "b", "b")) {
      old.delete(ago);
      cluster.pod("rolling", NEW, "a", ago).unready(ago, "Running", "").ready(ago - 240);
      ago -= 240;
    }
    cluster.deploy("scaled", "a");
    cluster.pod("scaled", OLD, "", 480);
    cluster.deploy("drained", "c").getFirst().unready(1_260, "Running", "").delete(1_200);
    cluster
        .pod("drained", OLD, "a", 1_260)
        .unready(1_260, "Pending", "ContainerCreating")
        .ready(1_170);
    cluster.podOf("daemonset", "agent", "c", LONG_AGO);
    cluster.deploy("moved", "c").getFirst().replace(900);
    cluster.pod("moved", OLD, "a", 900);
    cluster.lost.put("c", 1_100);
    cluster.podOf("job", "scaled-migrate", "a", 1_000).unready(900, "Succeeded", "Completed");
    cluster.podOf("job", "scaled-29876542", "a", 1_000).unready(900, "Failed", "Error");
    cluster.deploy("once", "a").getFirst().restart(700, 700, 1, "OOMKilled", false).ready(640);
    cluster.deploy("healed", "a").getFirst().restart(900, 720, 60, "Error", false).ready(700);
    cluster.deploy("throttled", "a").getFirst().throttle(LONG_AGO);
    send(0);
    for (int minute = 0; minute < 20; minute += 2) {
      assertThat(alerts(60 * minute)).as("%d min ago", minute).isEmpty();
    }
    assertThat(labels("scaled-migrate")).containsExactly("Completed");
    assertThat(labels("drained")).containsExactly("Ready");
    assertThat(labels("throttled")).containsExactly("Throttled");
  }

  @Test
  void missingMetrics_areUnknown_andEndNoFault() {
    cluster.deploy("cart", "a").getFirst().restart(1_500, 0, 120, "Error", false);
    cluster.deploy("fine", "a").getFirst().unready(630, "Running", "");
    spans("other", "other-0", 600, 0, 1);
    send(600);
    assertThat(alerts())
        .containsExactly("cart: the only pod is in a crash loop; no cluster metrics for 10 min");
    assertThat(labels("fine")).containsExactly("Unknown");
    assertThat(labels("other")).containsExactly("Unknown");
    assertThat(pods("other").getSetupHints(0)).contains("k8s_cluster");
  }

  @Test
  void service_getsTheWorkloadOfItsSpans_withinItsScope() {
    Replica serving = cluster.deploy("web", "a").getFirst().restart(300, 300, 1, "OOMKilled", true);
    Replica pending = cluster.pod("web", NEW, "b", 420).unready(420, "Pending", "");
    cluster.deploy("web-admin", "a").getFirst().unready(400, "Running", "");
    spans("checkout", serving.name, 600, 0, 1);
    event(pending, 400, "Failed to pull image web:2");
    event(pending, 100, "Failed to pull image web:2");
    event(serving, 50, "Readiness probe failed");
    send(0);
    String stuck = "checkout: in web, the rollout is stuck: the only new pod cannot pull an image";
    assertThat(alerts()).containsExactly(stuck, "web-admin: the only pod is not ready");
    assertThat(labels("checkout")).containsExactly("Image pull failed", "Ready");
    assertThat(pods("checkout").getEventsList())
        .map(KubernetesEvent::getTimeUnixNano)
        .containsExactly(time(50), time(100));
    Pod restarted = pods("checkout").getPods(1);
    assertThat(restarted.getRestartCount()).isOne();
    assertThat(restarted.hasCpuLimitCores()).isFalse();
    assertThat(restarted.getCrashLogRange().getEndUnixNano()).isEqualTo(time(300));

    scope = ServiceScope.of(List.of("desk"), List.of("checkout"));
    assertThat(alerts()).containsExactly(stuck);
    assertThat(labels("web-admin")).isEmpty();
    assertThat(labels("checkout")).containsExactly("Unknown");
    scope = scope.with(new TeamDetails(List.of("shop/*"), List.of(), Map.of()));
    assertThat(labels("checkout")).hasSize(2);
    assertThat(pods("checkout").getEventsList()).isEmpty();
  }

  @Test
  void hosts_listUnreadyEntriesFirst_evenWithoutUsage() {
    cluster.deploy("cart", "a", "");
    cluster.lost.put("c", 100);
    send(0);
    ListHostsRequest.Builder request = ListHostsRequest.newBuilder();
    request.getRangeBuilder().setEndUnixNano(NOW);
    var hosts = HostServiceGrpc.newBlockingStub(channel());
    assertThat(hosts.listHosts(request.build()).getHostsList())
        .map(one -> one.getName() + " " + one.getCondition().getLabel())
        .containsExactly("c Node not ready", "a Ready", "b Ready");
    List<Host> pods = hosts.listHosts(request.setPods(true).build()).getHostsList();
    assertThat(pods)
        .map(one -> one.getCondition().getLabel())
        .containsExactly("Unschedulable", "Ready");
    assertThat(pods.getLast().getUsageMap()).containsEntry("memory_bytes", 128.0 * (1 << 20));
  }

  @Test
  void causes_nameWhatChangedInThePods() {
    Replica limited = cluster.deploy("limited", "a").getFirst();
    limited.throttle(300);
    slowDown("limited", limited, limited);
    Replica always = cluster.deploy("always", "a").getFirst();
    always.throttle(LONG_AGO);
    cluster.pod("always", NEW, "a", 900).unready(900, "Pending", "ErrImagePull");
    slowDown("always", always, always);
    Replica old = cluster.deploy("setting", "a").getFirst();
    old.delete(300);
    slowDown("setting", old, cluster.pod("setting", NEW, "a", 300));
    cluster.deploy("stock", "c");
    cluster.lost.put("c", 270);
    event(
        cluster.deploy("probe", "a").getFirst().unready(270, "Running", ""),
        260,
        "Readiness probe failed");
    send(0);
    assertThat(cause("limited"))
        .contains("limited: the only pod is throttled by the CPU limit in 80 % of periods");
    assertThat(cause("always")).contains("is always: ").doesNotContain("throttled", "pull");
    assertThat(cause("setting")).contains("is a rollout of setting");
    assertThat(cause("stock")).contains("is node \"c\": it is not ready");
    assertThat(cause("probe")).contains("is not ready, with the event \"Readiness probe failed\"");
  }

  @Test
  void rollouts_areListedOnce_withinTheScope() {
    assertThat(listRollouts("", LONG_AGO).getStatistics().getWarningsList()).isEmpty();
    cluster.deploy("web", "a").getFirst().delete(1_140);
    cluster.pod("web", NEW, "a", 1_200).delete(540);
    cluster.pod("web", NEW, "b", 1_110).delete(540);
    spans("checkout", cluster.pod("web", OLD, "a", 600).name, 60, 0, 1);
    cluster.deploy("web-idle", "a").getFirst().delete(900);
    cluster.pod("web-idle", NEW, "a", 900).delete(600);
    cluster.pod("web-idle", NEW, "a", 300);
    cluster.deploy("scaled", "a");
    cluster.pod("scaled", OLD, "b", 300);
    cluster.pod("first", NEW, "b", 300);
    send(0);
    String rollout = "checkout web-" + NEW + " " + time(1_200);
    String rollback = "checkout web-" + OLD + " " + time(600);
    assertThat(rollouts("", 3_600))
        .containsExactly(rollout, "web-idle web-idle-" + NEW + " " + time(900), rollback);
    assertThat(rollouts("", 700)).containsExactly(rollback);
    assertThat(rollouts("checkout", 3_600)).containsExactly(rollout, rollback);
    assertThat(listRollouts("", LONG_AGO).getStatistics().getWarnings(0)).contains("6 hours");

    scope = ServiceScope.of(List.of("desk"), List.of("checkout"));
    assertThat(rollouts("", 3_600)).isEmpty();
    scope = scope.with(new TeamDetails(List.of("shop/*"), List.of(), Map.of()));
    assertThat(rollouts("checkout", 3_600)).containsExactly(rollout, rollback);
    scope =
        ServiceScope.of(List.of("desk"), List.of("other"))
            .with(new TeamDetails(List.of("shop/*"), List.of(), Map.of()));
    assertThat(rollouts("", 3_600)).hasSize(3).noneMatch(one -> one.contains("checkout"));
  }

  @Test
  void manyRollouts_findTheirServices() {
    for (int i = 0; i < 12; i++) {
      cluster.deploy("web" + i, "a").getFirst().delete(840);
      spans("shop" + i, cluster.pod("web" + i, NEW, "a", 900).name, 60, 0, 1);
    }
    send(0);

    assertThat(rollouts("", 3_600))
        .hasSize(12)
        .allMatch(one -> one.matches("shop(\\d+) web\\1-.*"));
  }

  /** Only a range that is cut needs that test, for its warning. Both ranges have all samples. */
  @Test
  void rolloutsOfAllServices_skipTheTestForKubernetesMetrics() {
    cluster.deploy("web", "a", "b");
    send(0);

    assertThat(listRollouts("", 3_600).getStatistics().getBytesDecoded())
        .isLessThan(listRollouts("", LONG_AGO).getStatistics().getBytesDecoded());
  }

  @Test
  void crashLogQuery_findsOnlyTheLinesOfTheCrashedContainer() {
    Replica again = cluster.deploy("again", "a").getFirst().restart(300, 300, 1, "Error", true);
    Replica down = cluster.deploy("down", "a").getFirst().restart(300, 300, 1, "Error", false);
    for (Replica pod : List.of(again, down)) {
      String run = "k8s.namespace.name=shop k8s.container.name=app k8s.container.restart_count=";
      log(pod, 330, "k8s.namespace.name=shop", "from the SDK");
      log(pod, 320, run + 0, "first run");
      log(pod, 310, run + 1, "second run");
      log(pod, 320, "k8s.namespace.name=shop k8s.container.name=app-proxy", "sidecar");
      log(pod, 320, "k8s.namespace.name=shop-test k8s.container.name=app", "other namespace");
    }
    send(0);
    assertThat(crashLog("again")).containsExactly("first run", "from the SDK");
    assertThat(crashLog("down")).containsExactly("second run", "first run", "from the SDK");
  }

  private void log(Replica pod, int ago, String pairs, String line) {
    LogsData.Builder data = LogsData.newBuilder();
    var resource = data.addResourceLogsBuilder();
    resource.getResourceBuilder().addAllAttributes(attributes(pairs + " k8s.pod.name=" + pod.name));
    resource
        .addScopeLogsBuilder()
        .addLogRecordsBuilder()
        .setTimeUnixNano(time(ago))
        .getBodyBuilder()
        .setStringValue(line);
    servers.send(1, Signal.LOGS, tenant, data.build());
  }

  private List<String> crashLog(String service) {
    Pod pod = pods(service).getPods(0);
    var request =
        SearchLogsRequest.newBuilder()
            .setQuery(pod.getCrashLogQuery())
            .setRange(pod.getCrashLogRange());
    return Streams.stream(LogServiceGrpc.newBlockingStub(channel()).searchLogs(request.build()))
        .flatMap(part -> part.getBatch().getEntriesList().stream())
        .map(one -> one.getBody().getStringValue())
        .toList();
  }

  private ListRolloutsResponse listRollouts(String service, int ago) {
    ListRolloutsRequest.Builder request = ListRolloutsRequest.newBuilder().setService(service);
    request.getRangeBuilder().setStartUnixNano(time(ago)).setEndUnixNano(NOW);
    return PodServiceGrpc.newBlockingStub(channel()).listRollouts(request.build());
  }

  private List<String> rollouts(String service, int ago) {
    return listRollouts(service, ago).getRolloutsList().stream()
        .map(one -> one.getService() + " " + one.getReplicaSet() + " " + one.getTimeUnixNano())
        .toList();
  }

  private void slowDown(String service, Replica before, Replica after) {
    spans(service, before.name, 600, 300, 10);
    spans(service, after.name, 300, 0, 80);
  }

  private void spans(String service, String pod, int from, int until, int millis) {
    TracesData.Builder data = TracesData.newBuilder();
    var resource = data.addResourceSpansBuilder();
    resource
        .getResourceBuilder()
        .addAllAttributes(
            attributes(
                "k8s.namespace.name=shop service.name=%s k8s.pod.name=%s".formatted(service, pod)));
    var spans = resource.addScopeSpansBuilder();
    for (int ago = from; ago > until; ago -= 3) {
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(1_000 * service.charAt(0) + ago))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("serve")
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(time(ago))
          .setEndTimeUnixNano(time(ago) + millis * 1_000_000L + ago % 7 * 100_000L);
    }
    servers.send(0, Signal.TRACES, tenant, data.build());
  }

  private void event(Replica pod, int ago, String message) {
    LogsData.Builder data = LogsData.newBuilder();
    var resource = data.addResourceLogsBuilder();
    resource
        .getResourceBuilder()
        .addAllAttributes(attributes("k8s.object.kind=Pod k8s.object.name=" + pod.name));
    resource
        .addScopeLogsBuilder()
        .addLogRecordsBuilder()
        .setTimeUnixNano(time(ago))
        .setSeverityText("Warning")
        .addAllAttributes(attributes("k8s.event.reason=Failed k8s.namespace.name=shop"))
        .getBodyBuilder()
        .setStringValue(message);
    servers.send(1, Signal.LOGS, tenant, data.build());
  }

  private void send(int until) {
    servers.send(1, Signal.METRICS, tenant, cluster.metrics(until));
    servers.tick();
  }

  private Channel channel() {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of(ServiceScope.HEADER, Metadata.ASCII_STRING_MARSHALLER), scope.encode());
    return ClientInterceptors.intercept(
        servers.front().channel("x-scope-orgid", tenant),
        MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private List<String> alerts() {
    return alerts(0);
  }

  private List<String> alerts(int ago) {
    return StateServiceGrpc.newBlockingStub(channel())
        .listStates(ListStatesRequest.newBuilder().setEndUnixNano(time(ago)).build())
        .getStatesList()
        .stream()
        .filter(one -> one.getState() == SubjectState.State.STATE_ALERTING)
        .map(one -> one.getNode().getName() + ": " + one.getReason())
        .toList();
  }

  private ListPodsResponse pods(String service) {
    return PodServiceGrpc.newBlockingStub(channel())
        .listPods(ListPodsRequest.newBuilder().setEndUnixNano(NOW).setService(service).build());
  }

  private List<String> labels(String service) {
    return pods(service).getPodsList().stream().map(one -> one.getCondition().getLabel()).toList();
  }

  private String cause(String service) {
    FindRootCauseRequest.Builder request = FindRootCauseRequest.newBuilder().setService(service);
    request.getRangeBuilder().setStartUnixNano(time(300)).setEndUnixNano(NOW);
    request.getBaselineBuilder().setStartUnixNano(time(600)).setEndUnixNano(time(300));
    return CorrelationServiceGrpc.newBlockingStub(channel())
        .findRootCause(request.build())
        .getRootCause()
        .getSummary();
  }

  private double promql(String query) {
    Call call =
        new Call(
            TenantScope.all(tenant), SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0));
    return new AlertQueries(servers.front().shards(), () -> Telemetry.START)
        .promql(call, query, EvaluationSteps.at(NOW / 1_000_000), new ArrayList<>())
        .getFirst()
        .values()[0];
  }
}
