package io.heliograph.server.shard;

import static java.util.Objects.requireNonNullElse;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.heliograph.access.Identity;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ChangeShardsResponse;
import io.heliograph.api.v1.ClusterServiceGrpc;
import io.heliograph.api.v1.ListShardsRequest;
import io.heliograph.api.v1.ListShardsResponse;
import io.heliograph.api.v1.ShardEntry;
import io.heliograph.api.v1.ShardPeriod;
import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.Route;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Implements {@code ClusterService}. Thread-safe. */
public final class ClusterApi extends ClusterServiceGrpc.ClusterServiceImplBase {

  private final Optional<Sharding> sharding;
  private final Optional<ShardAdministration> administration;
  private final InstantSource clock;

  /**
   * @param sharding empty for a single server
   */
  public ClusterApi(
      Settings settings,
      Optional<Sharding> sharding,
      DocumentChanges changes,
      InstantSource clock) {
    this.sharding = sharding;
    this.administration =
        sharding.map(present -> new ShardAdministration(settings, present, changes));
    this.clock = clock;
  }

  @Override
  public void listShards(ListShardsRequest request, StreamObserver<ListShardsResponse> observer) {
    observer.onNext(list());
    observer.onCompleted();
  }

  /** Responds on a new thread, because the call waits for heartbeats and for the store. */
  @Override
  public void changeShards(
      ChangeShardsRequest request, StreamObserver<ChangeShardsResponse> observer) {
    String principal = requireNonNullElse(Identity.OF_CALL.get(), Identity.ANONYMOUS).principal();
    Thread.ofVirtual()
        .name("change-shards")
        .start(() -> {
          try {
            administration.orElseThrow(ClusterApi::noCluster).change(request, principal);
            observer.onNext(ChangeShardsResponse.newBuilder().setMap(list()).build());
            observer.onCompleted();
          } catch (IllegalArgumentException e) {
            observer.onError(Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asException());
          } catch (InterruptedException e) {
            observer.onError(
                Status.UNAVAILABLE.withDescription("the server is shutting down").asException());
          } catch (RuntimeException e) {
            observer.onError(e);
          }
        });
  }

  private static StatusRuntimeException noCluster() {
    return Status.FAILED_PRECONDITION
        .withDescription("shards need a cluster; set " + ConfigKey.KAFKA_BROKERS.key() + " first")
        .asRuntimeException();
  }

  private ListShardsResponse list() {
    ShardMap map = sharding.map(Sharding::map).orElse(ShardMap.SINGLE);
    long now = UnixNanos.of(clock.instant());
    return ListShardsResponse.newBuilder()
        .setVersion(map.version())
        .addAllShards(map.shards().stream().map(shard -> entry(shard, map, now)).toList())
        .addAllSpanPeriods(periods(map.spans()))
        .addAllLogPeriods(periods(map.logs()))
        .addAllPointPeriods(periods(map.points()))
        .build();
  }

  private ShardEntry entry(Shard shard, ShardMap map, long nowUnixNanos) {
    return ShardEntry.newBuilder()
        .setNumber(shard.number())
        .setTopic(shard.topic())
        .addAllAddresses(shard.addresses())
        .setState(state(shard.number(), map, nowUnixNanos))
        .setWriteError(sharding.flatMap(present -> present.writeFailure(shard)).orElse(""))
        .build();
  }

  static ShardEntry.State state(int shard, ShardMap map, long nowUnixNanos) {
    List<Periods> signals = Stream.of(Route.values()).map(route -> route.in(map)).toList();
    if (map.spans().all().getLast().shards().contains(shard)) {
      return signals.stream().allMatch(periods -> periods.at(nowUnixNanos).shards().contains(shard))
          ? ShardEntry.State.STATE_ACTIVE
          : ShardEntry.State.STATE_JOINING;
    }
    return signals.stream()
            .anyMatch(
                periods -> periods.between(nowUnixNanos, Long.MAX_VALUE).shards().contains(shard))
        ? ShardEntry.State.STATE_LEAVING
        : ShardEntry.State.STATE_DRAINING;
  }

  private static List<ShardPeriod> periods(Periods periods) {
    return periods.all().stream().map(ClusterApi::period).toList();
  }

  private static ShardPeriod period(Period period) {
    return ShardPeriod.newBuilder()
        .setStartUnixNano(Math.max(0, period.startUnixNanos()))
        .addAllShards(period.shards())
        .build();
  }
}
