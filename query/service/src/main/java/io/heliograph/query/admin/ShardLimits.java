package io.heliograph.query.admin;

import io.heliograph.api.v1.LimitStatus;
import io.heliograph.api.v1.ListLimitsRequest;
import io.heliograph.api.v1.ListLimitsResponse;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/**
 * Lists the limits of all shards. Each shard enforces its own, so a sum would hide a full shard
 * beside an empty one. The list therefore has the fullest shard of each limit. Thread-safe.
 */
public final class ShardLimits {

  private static final Comparator<LimitStatus> FULLEST_FIRST =
      Comparator.comparingDouble(ShardLimits::ratio)
          .reversed()
          .thenComparing(LimitStatus::getName)
          .thenComparingInt(LimitStatus::getShard);

  final ShardCall<ListLimitsRequest, ListLimitsResponse> method;
  private final Shards shards;

  public ShardLimits(Shards shards, ServerStatus server) {
    this.shards = shards;
    this.method =
        ShardCall.of(
                "admin.limits",
                ListLimitsRequest.class,
                ListLimitsResponse.class,
                (_, call, _) -> server.limits(call.tenant()))
            .light();
  }

  ListLimitsResponse of(Call call) {
    ListLimitsResponse.Builder response = ListLimitsResponse.newBuilder();
    Map<String, LimitStatus> byName = new HashMap<>();
    for (var part : shards.all(call, method, ListLimitsRequest.getDefaultInstance()).list()) {
      String prefix = shards.isSingle() ? "" : "shard " + part.shard() + ": ";
      part.value().getWarningsList().forEach(warning -> response.addWarnings(prefix + warning));
      for (LimitStatus limit : part.value().getLimitsList()) {
        byName.merge(
            limit.getName(),
            shards.isSingle() ? limit : limit.toBuilder().setShard(part.shard()).build(),
            BinaryOperator.minBy(FULLEST_FIRST));
      }
    }
    return response.addAllLimits(byName.values().stream().sorted(FULLEST_FIRST).toList()).build();
  }

  private static double ratio(LimitStatus limit) {
    return limit.getMax() == 0 ? 1 : (double) limit.getUsed() / (double) limit.getMax();
  }
}
