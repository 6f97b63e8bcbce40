package io.heliograph.retention;

import io.heliograph.metricstore.SeriesThinningStatus;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.storage.SizePressure;
import io.heliograph.storage.thinning.ThinningStatus;
import java.util.List;

/**
 * A {@link ShardRetention.State} as the front servers of the previous release read it. They plan no
 * thinning unless the shard says that none of its servers is too old. The next release deletes this
 * class.
 */
record PreviousState(
    ThinningStatus traces,
    ThinningStatus logs,
    SeriesThinningStatus metrics,
    RetentionLimits limits,
    List<String> olderServers,
    List<String> tenantsWithoutExpiry,
    List<SizePressure.EarlyThinning> earlyThinnings,
    List<String> warnings,
    boolean doAllRunLogql,
    boolean doAllMaskSeries) {

  static final ShardCodecs FORMS =
      ShardCodecs.DEFAULT.writtenAs(
          ShardRetention.State.class, PreviousState.class, PreviousState::of);

  private static PreviousState of(ShardRetention.State state) {
    return new PreviousState(
        state.traces(),
        state.logs(),
        state.metrics(),
        state.limits(),
        List.of(),
        state.tenantsWithoutExpiry(),
        state.earlyThinnings(),
        state.warnings(),
        true,
        true);
  }
}
