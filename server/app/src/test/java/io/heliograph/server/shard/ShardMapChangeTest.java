package io.heliograph.server.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.ShardEntry;
import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.Shard;
import io.heliograph.base.shard.ShardMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShardMapChangeTest {

  private static final ShardMapChange.Starts STARTS = new ShardMapChange.Starts(100, 100, 500);
  private static final ShardMap FOUR = ShardMap.ofCount(4);

  private static ShardMapChange change(List<Integer> added, Integer... removed) {
    return new ShardMapChange(
        added.stream().map(number -> new Shard(number, Shard.nameOf(number), List.of())).toList(),
        Set.of(removed));
  }

  @Test
  void added_shard_gets_a_period_per_signal_and_the_past_is_unchanged() {
    ShardMap map = change(List.of(7)).applyTo(FOUR, STARTS);

    assertThat(map.spans().all())
        .containsExactly(FOUR.spans().at(0), new Period(100, List.of(0, 1, 2, 3, 7)));
    assertThat(map.points().at(499).shards()).doesNotContain(7);
    assertThat(ClusterApi.state(7, map, 499)).isEqualTo(ShardEntry.State.STATE_JOINING);
    assertThat(ClusterApi.state(7, map, 500)).isEqualTo(ShardEntry.State.STATE_ACTIVE);
  }

  @Test
  void removed_shard_stays_in_the_map_and_the_last_one_takes_its_position() {
    ShardMap map = change(List.of(), 1).applyTo(FOUR, STARTS);

    assertThat(map.numbers()).contains(1);
    assertThat(map.spans().at(100).shards()).containsExactly(0, 3, 2);
    assertThat(ClusterApi.state(1, map, 499)).isEqualTo(ShardEntry.State.STATE_LEAVING);
    assertThat(ClusterApi.state(1, map, 500)).isEqualTo(ShardEntry.State.STATE_DRAINING);
  }

  @Test
  void replacement_moves_only_the_keys_of_the_removed_shard() {
    assertThat(change(List.of(9), 1).applyTo(FOUR, STARTS).spans().at(100).shards())
        .containsExactly(0, 9, 2, 3);
  }

  @Test
  void repeated_change_changes_nothing() {
    ShardMap once = change(List.of(4, 5), 0, 2).applyTo(FOUR, STARTS);

    assertThat(change(List.of(4, 5), 0, 2).applyTo(once, new ShardMapChange.Starts(900, 900, 900)))
        .isEqualTo(once);
  }

  @Test
  void unknown_or_last_shard_cannot_be_removed() {
    assertThatThrownBy(() -> change(List.of(), 9).applyTo(FOUR, STARTS))
        .hasMessageContaining("unknown shard: 9");
    assertThatThrownBy(() -> change(List.of(), 0, 1, 2, 3).applyTo(FOUR, STARTS))
        .hasMessageContaining("no shard would receive data");
  }

  @Test
  void discarded_shard_leaves_all_periods_and_the_others_keep_their_positions() {
    ShardMapChange change = change(List.of(), 1);
    ShardMap map = change.discardFrom(change.applyTo(FOUR, STARTS));

    assertThat(map.numbers()).containsExactly(0, 2, 3);
    assertThat(map.points().at(499).shards()).containsExactly(0, 3, 2, 3);
    assertThat(map.points().at(500).shards()).containsExactly(0, 3, 2);
    assertThat(change.discardFrom(change.applyTo(ShardMap.ofCount(2), STARTS)).spans().isSingle())
        .isTrue();
    assertThatThrownBy(() -> change(List.of(), 0).discardFrom(FOUR))
        .hasMessageContaining("other than 0");
  }
}
