package io.heliograph.query.admin;

import static java.util.stream.Collectors.toMap;

import io.heliograph.api.v1.ClusterServer;
import io.heliograph.api.v1.ClusterStatus;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.LimitedMetric;
import io.heliograph.api.v1.MetricOmission;
import io.heliograph.api.v1.ShardStatus;
import io.heliograph.api.v1.StoreStatus;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Builds the status of a sharded cluster: the totals per store, and the status of each shard. */
public final class ShardStatuses {

  final ShardCall<GetStatusRequest, ShardStatus> statusCall =
      ShardCall.of(
              "admin.status",
              GetStatusRequest.class,
              ShardStatus.class,
              (shard, call, _) -> status(shard, call))
          .light();

  private final Shards shards;
  private final ServerStatus server;
  private final LargestTargets targets;

  public ShardStatuses(Shards shards, ServerStatus server, Budgets budgets) {
    this.shards = shards;
    this.server = server;
    this.targets = new LargestTargets(shards.local().metrics(), budgets);
  }

  /** Whether other servers may respond at this server's address. */
  public boolean hasPeers(String tenant) {
    return server.of(tenant).getCluster().getServersCount() > 1;
  }

  /** A scoped caller gets only the addresses, and the totals and times of the stores. */
  public GetStatusResponse of(Call call) {
    if (call.scope().isAll()) {
      return ofTenant(call);
    }
    GetStatusResponse all =
        ofTenant(new Call(TenantScope.all(call.tenant()), call.budget(), false, call.shards()));
    GetStatusResponse.Builder visible =
        GetStatusResponse.newBuilder()
            .setVersion(all.getVersion())
            .setStartUnixNano(all.getStartUnixNano())
            .setOtlpGrpcAddress(all.getOtlpGrpcAddress())
            .setOtlpHttpAddress(all.getOtlpHttpAddress())
            .setQueryAddress(all.getQueryAddress());
    for (StoreStatus store : all.getStoresList()) {
      visible
          .addStoresBuilder()
          .setSignal(store.getSignal())
          .setItemCount(store.getItemCount())
          .setOldestUnixNano(store.getOldestUnixNano())
          .setNewestUnixNano(store.getNewestUnixNano())
          .setRetentionNanos(store.getRetentionNanos())
          .setLagNanos(store.getLagNanos())
          .setFailure(store.getFailure().isEmpty() ? "" : "ask an administrator for the reason");
    }
    return visible.build();
  }

  /** A missing shard is reported in its entry, so the call's own warnings stay empty. */
  private GetStatusResponse ofTenant(Call call) {
    GetStatusResponse own = server.of(call.tenant());
    if (shards.isSingle()) {
      return own;
    }
    ShardMap map = shards.map();
    CallShards responses = new CallShards(call.shards().policy());
    Partials<ShardStatus> partials =
        shards.on(
            new Call(call.scope(), call.budget(), false, responses),
            map.numbers(),
            statusCall,
            _ -> GetStatusRequest.getDefaultInstance());
    GetStatusResponse.Builder status = own.toBuilder().clearStores().clearProblems();
    for (int shard : map.numbers()) {
      ShardStatus.Builder entry = partials.of(shard).orElseGet(() -> missing(shard)).toBuilder();
      if (shard != 0) {
        // The replica that responded has marked itself.
        entry
            .getClusterBuilder()
            .getServersBuilderList()
            .forEach(ClusterServer.Builder::clearIsSelf);
      }
      Optional.ofNullable(responses.report().missing().get(shard)).ifPresent(entry::setFailure);
      status.addShards(entry.setNumber(shard).setWriteError(server.writeFailure(shard).orElse("")));
      status.addAllProblems(entry.getProblemsList());
    }
    for (StoreStatus store : own.getStoresList()) {
      Periods periods = Signal.ofLabel(store.getSignal()).route().in(map);
      status.addStores(total(store, partials.values(), periods));
    }
    return status.build();
  }

  private ShardStatus status(LocalShard shard, Call call) {
    GetStatusResponse own = server.of(call.tenant());
    return ShardStatus.newBuilder()
        .setNumber(shard.number())
        .setCluster(own.getCluster())
        .addAllStores(own.getStoresList())
        .addAllProblems(own.getProblemsList())
        .addAllWarnings(own.getDocuments().getWarningsList())
        .addAllLargestTargets(targets.of(call))
        .build();
  }

  private ShardStatus missing(int shard) {
    ClusterStatus.Builder known = ClusterStatus.newBuilder();
    shards
        .directory()
        .replicas(shard)
        .forEach(replica ->
            known.addServers(
                ClusterServer.newBuilder()
                    .setName(replica.name())
                    .setAddress(replica.name())
                    .setState(ClusterServer.State.STATE_SILENT)));
    return ShardStatus.newBuilder().setFailure("no response").setCluster(known).build();
  }

  private static StoreStatus total(StoreStatus own, List<ShardStatus> shards, Periods periods) {
    StoreStatus.Builder total =
        StoreStatus.newBuilder()
            .setSignal(own.getSignal())
            .setRetentionNanos(own.getRetentionNanos());
    List<Integer> receiving = periods.all().getLast().shards();
    LongStream.Builder counts = LongStream.builder();
    for (ShardStatus shard : shards) {
      for (StoreStatus store : shard.getStoresList()) {
        if (store.getSignal().equals(own.getSignal())) {
          add(total, store, "shard " + shard.getNumber() + ": ");
          if (receiving.contains(shard.getNumber())) {
            counts.add(store.getItemCount());
          }
        }
      }
    }
    var items = counts.build().summaryStatistics();
    List<LimitedMetric> limited = sumByName(total.getLimitedMetricsList());
    List<MetricOmission> omissions = sumByReasonAndName(total.getOmissionsList());
    return total
        .clearOmissions()
        .addAllOmissions(omissions)
        .setShardSkew(items.getSum() == 0 ? 0 : (double) items.getMax() / items.getAverage())
        .clearLimitedMetrics()
        .addAllLimitedMetrics(limited)
        .build();
  }

  private static void add(StoreStatus.Builder total, StoreStatus store, String prefix) {
    total
        .setItemCount(total.getItemCount() + store.getItemCount())
        .setSizeBytes(total.getSizeBytes() + store.getSizeBytes())
        .setPartitionCount(total.getPartitionCount() + store.getPartitionCount())
        .setLagNanos(Math.max(total.getLagNanos(), store.getLagNanos()))
        .setNewestUnixNano(Math.max(total.getNewestUnixNano(), store.getNewestUnixNano()))
        .setOldestUnixNano(
            LongStream.of(total.getOldestUnixNano(), store.getOldestUnixNano())
                .filter(time -> time != 0)
                .min()
                .orElse(0))
        .setLastLimitDropUnixNano(
            Math.max(total.getLastLimitDropUnixNano(), store.getLastLimitDropUnixNano()))
        .addAllLimitedMetrics(store.getLimitedMetricsList())
        .addAllOmissions(store.getOmissionsList());
    store.getSetAsideFramesList().forEach(frame -> total.addSetAsideFrames(prefix + frame));
    if (!store.getFailure().isEmpty()) {
      total.setFailure(
          String.join(
              "; ",
              Stream.of(total.getFailure(), prefix + store.getFailure())
                  .filter(failure -> !failure.isEmpty())
                  .toList()));
    }
  }

  private static List<MetricOmission> sumByReasonAndName(List<MetricOmission> omissions) {
    return omissions.stream()
        .collect(
            toMap(
                omission -> List.of(omission.getReason(), omission.getName()),
                omission -> omission,
                (a, b) ->
                    a.toBuilder()
                        .setCount(a.getCount() + b.getCount())
                        .setFirstUnixNano(Math.min(a.getFirstUnixNano(), b.getFirstUnixNano()))
                        .setLastUnixNano(Math.max(a.getLastUnixNano(), b.getLastUnixNano()))
                        .build()))
        .values()
        .stream()
        .sorted(
            Comparator.comparing(MetricOmission::getReason).thenComparing(MetricOmission::getName))
        .toList();
  }

  private static List<LimitedMetric> sumByName(List<LimitedMetric> metrics) {
    return metrics.stream()
        .collect(
            toMap(
                LimitedMetric::getName,
                metric -> metric,
                (a, b) ->
                    a.toBuilder()
                        .setOverflowPointCount(
                            a.getOverflowPointCount() + b.getOverflowPointCount())
                        .setRefusedPointCount(a.getRefusedPointCount() + b.getRefusedPointCount())
                        .build()))
        .values()
        .stream()
        .sorted(
            Comparator.comparingLong((LimitedMetric one) ->
                    -one.getOverflowPointCount() - one.getRefusedPointCount())
                .thenComparing(LimitedMetric::getName))
        .toList();
  }
}
