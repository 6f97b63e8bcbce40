package io.heliograph.analysis.host;

import com.google.common.collect.Iterables;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.analysis.kubernetes.ClusterReader;
import io.heliograph.analysis.kubernetes.Condition;
import io.heliograph.analysis.kubernetes.PodMessages;
import io.heliograph.analysis.kubernetes.PodStatus;
import io.heliograph.analysis.kubernetes.WorkloadStatus;
import io.heliograph.api.v1.KubernetesEvent;
import io.heliograph.api.v1.ListPodsRequest;
import io.heliograph.api.v1.ListPodsResponse;
import io.heliograph.api.v1.ListRolloutsRequest;
import io.heliograph.api.v1.ListRolloutsResponse;
import io.heliograph.api.v1.Pod;
import io.heliograph.api.v1.PodServiceGrpc;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Implements {@code PodService}. Thread-safe. */
public final class PodApi implements BindableService {
  private static final int PODS_DEFAULT = 200;
  private static final int PODS_MAX = 10_000;
  private static final int EVENTS_MAX = 20;

  /** 600 Deployments keep 6,600 ReplicaSets, which have 2.4 million samples per hour. */
  private static final Duration ALL_ROLLOUTS_RANGE_MAX = Duration.ofHours(6);

  private static final Duration SERVICE_ROLLOUTS_RANGE_MAX = Duration.ofDays(7);

  private static final String ROLLOUTS_WARNING =
      "Rollouts without a new version are listed only for the last %d hours of the range, or the last %d days for one service."
          .formatted(ALL_ROLLOUTS_RANGE_MAX.toHours(), SERVICE_ROLLOUTS_RANGE_MAX.toDays());

  private static final String SCOPE_HINT =
      "Your scope may hide cluster metrics: an administrator can add NAMESPACE/* to the pods of your team.";

  private static final Comparator<Pod> ABNORMAL_FIRST =
      Comparator.comparing((Pod pod) -> !pod.getCondition().getAbnormal())
          .thenComparing(Pod::getName)
          .thenComparing(Pod::getNamespace)
          .thenComparing(Pod::getCluster);

  private final Shards shards;
  private final CallRunner calls;
  private final InstantSource clock;

  private PodApi(QueryContext context) {
    this.shards = context.shards();
    this.calls = context.calls();
    this.clock = context.clock();
  }

  public static QueryFeature feature() {
    return new QueryFeature(PodApi::new, () -> List.of(ClusterReader.SHARD_METHOD, Sender.READ));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, PodServiceGrpc.getServiceDescriptor())
        .unary(PodServiceGrpc.getListPodsMethod(), this::list)
        .unary(PodServiceGrpc.getListRolloutsMethod(), this::listRollouts)
        .build();
  }

  private ListPodsResponse list(Call call, ListPodsRequest request) {
    if (request.getService().isEmpty()) {
      throw ApiErrors.invalid("service", "empty (expected: the name of a service or workload)");
    }
    int limit = ApiErrors.limit("limit", request.getLimit(), PODS_DEFAULT, PODS_MAX);
    long now = UnixNanos.of(clock.instant());
    long time = request.getEndUnixNano() > 0 ? Math.min(request.getEndUnixNano(), now) : now;
    Set<Warning> warnings = new LinkedHashSet<>();
    ServiceWorkloads.Found found =
        new ServiceWorkloads(shards, call, warnings)
            .of(request.getService(), request.getEnvironment(), ClusterReader.before(time));
    Set<Pod> pods = pods(found, time);
    List<KubernetesEvent> events = found.events().of(found.workloads());
    ListPodsResponse.Builder response =
        ListPodsResponse.newBuilder()
            .addAllPods(Iterables.limit(pods, limit))
            .setTotalCount(pods.size())
            .addAllEvents(Iterables.limit(events, EVENTS_MAX))
            .setTimeUnixNano(time);
    found.workloads().forEach(one -> one.toMessage(time).ifPresent(response::addWorkloads));
    if (!pods.isEmpty()) {
      boolean isScoped = !call.scope().isAll();
      if (isScoped && response.getWorkloadsCount() == 0) {
        response.addSetupHints(SCOPE_HINT);
      }
      List<PodStatus> reported =
          found.workloads().stream().flatMap(one -> one.pods(time).stream()).toList();
      response.addAllSetupHints(
          PodMessages.setupHints(reported, events.isEmpty() && !isScoped, time));
    }
    return response
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  private ListRolloutsResponse listRollouts(Call call, ListRolloutsRequest request) {
    TimeRange range = ApiConversions.boundedRange(request.getRange(), "range");
    long end =
        Math.clamp(UnixNanos.of(clock.instant()), range.startUnixNanos(), range.endUnixNanos());
    Duration limit =
        request.getService().isEmpty() ? ALL_ROLLOUTS_RANGE_MAX : SERVICE_ROLLOUTS_RANGE_MAX;
    long start = Math.max(range.startUnixNanos(), end - limit.toNanos());
    Set<Warning> warnings = new LinkedHashSet<>();
    ListRolloutsResponse.Builder response = ListRolloutsResponse.newBuilder();
    boolean isCut = start > range.startUnixNanos();
    // Without Kubernetes, the search for a service's pods is wasted, and the warning is noise. The
    // test costs a team more than the rollouts of all its services, so those skip it.
    boolean mayHaveRollouts =
        (request.getService().isEmpty() && !isCut)
            || new ClusterReader(shards, call, warnings).hasMetrics(end);
    if (mayHaveRollouts) {
      response.addAllRollouts(
          new ServiceWorkloads(shards, call, warnings)
              .rollouts(
                  request.getService(), request.getEnvironment(), TimeRange.closed(start, end)));
    }
    response.setStatistics(
        ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()));
    if (mayHaveRollouts && isCut) {
      response.getStatisticsBuilder().addWarnings(ROLLOUTS_WARNING);
    }
    return response.build();
  }

  private static Set<Pod> pods(ServiceWorkloads.Found found, long time) {
    Set<Pod> pods = new TreeSet<>(ABNORMAL_FIRST);
    for (WorkloadStatus workload : found.workloads()) {
      workload
          .pods(time)
          .forEach(pod ->
              pods.add(PodMessages.pod(pod, time).setWorkload(workload.key().name()).build()));
    }
    for (Placement one : found.unreported()) {
      pods.add(
          Pod.newBuilder()
              .setName(one.pod())
              .setNamespace(one.namespace())
              .setCluster(one.cluster())
              .setNode(one.node())
              .setCondition(Condition.UNKNOWN.toMessage())
              .build());
    }
    return pods;
  }
}
