package io.heliograph.query.admin;

import io.grpc.Status;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.FlushResponse;
import io.heliograph.api.v1.GetWatermarkRequest;
import io.heliograph.api.v1.GetWatermarkResponse;
import io.heliograph.api.v1.LogPosition;
import io.heliograph.api.v1.StoreWatermark;
import io.heliograph.base.log.LogEnds;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.syntax.GoDuration;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reports and advances the log positions of all shards' stores. */
public final class ShardProgress {

  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(60);

  private final ShardCall<GetWatermarkRequest, GetWatermarkResponse> watermarkCall =
      ShardCall.of(
              "admin.watermark",
              GetWatermarkRequest.class,
              GetWatermarkResponse.class,
              (shard, _, _) -> watermarkOnShard(shard))
          .light();

  private final ShardCall<FlushRequest, FlushResponse> flushCall =
      ShardCall.of(
              "admin.flush", FlushRequest.class, FlushResponse.class, (_, _, _) -> flushOnShard())
          .mutating();

  private final Shards shards;
  private final ReadWatermark watermark;

  public ShardProgress(Shards shards, ReadWatermark watermark) {
    this.shards = shards;
    this.watermark = watermark;
  }

  List<ShardMethod> shardMethods() {
    return List.of(watermarkCall, flushCall);
  }

  /** The positions of one replica of each shard, with the shard's number as the partition. */
  GetWatermarkResponse watermark(Call call) {
    return shards
        .all(call, watermarkCall, GetWatermarkRequest.getDefaultInstance())
        .merge(ShardProgress::join);
  }

  private GetWatermarkResponse watermarkOnShard(LocalShard shard) {
    GetWatermarkResponse.Builder response = GetWatermarkResponse.newBuilder();
    response.addAllAcknowledged(positions(shard, watermark.acknowledged()));
    for (ReadWatermark.StoreProgress store : watermark.stores()) {
      response.addStores(
          StoreWatermark.newBuilder()
              .setSignal(store.signal())
              .addAllApplied(positions(shard, store.applied()))
              .addAllCheckpointed(positions(shard, store.checkpointed())));
    }
    return response.build();
  }

  private static List<LogPosition> positions(LocalShard shard, LogEnds ends) {
    return ends.positions().stream()
        .map(end ->
            LogPosition.newBuilder().setPartition(shard.number()).setOffset(end.offset()).build())
        .toList();
  }

  private static GetWatermarkResponse join(List<GetWatermarkResponse> shards) {
    GetWatermarkResponse.Builder all = GetWatermarkResponse.newBuilder();
    Map<String, StoreWatermark.Builder> stores = new LinkedHashMap<>();
    for (GetWatermarkResponse shard : shards) {
      all.addAllAcknowledged(shard.getAcknowledgedList());
      for (StoreWatermark store : shard.getStoresList()) {
        stores
            .computeIfAbsent(store.getSignal(), _ -> StoreWatermark.newBuilder())
            .mergeFrom(store);
      }
    }
    stores.values().forEach(all::addStores);
    return all.build();
  }

  /** Makes all acknowledged data durable on one replica of each shard. */
  FlushResponse flush(Call call) {
    return shards.all(call, flushCall, FlushRequest.getDefaultInstance()).merge(List::getFirst);
  }

  private FlushResponse flushOnShard() throws InterruptedException {
    if (!watermark.flush(FLUSH_TIMEOUT)) {
      throw Status.DEADLINE_EXCEEDED
          .withDescription(
              "flush timed out: data was not durable within "
                  + GoDuration.text(FLUSH_TIMEOUT.toNanos()))
          .asRuntimeException();
    }
    return FlushResponse.getDefaultInstance();
  }
}
