package io.heliograph.server.shard;

import static io.heliograph.server.shard.ShardAddresses.merge;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShardAddressesTest {

  @Test
  void replaced_address_is_removed_once_its_successor_is_reachable() {
    assertThat(merge(List.of("old"), List.of("new"), Set.of(), Set.of("old")))
        .containsExactly("new", "old");
    assertThat(merge(List.of("new", "old"), List.of("new"), Set.of("new"), Set.of("old")))
        .containsExactly("new");
  }

  @Test
  void replica_that_is_restarting_keeps_its_address() {
    assertThat(merge(List.of("a", "b"), List.of("b"), Set.of("b"), Set.of()))
        .containsExactly("a", "b");
  }

  @Test
  void shard_without_running_servers_keeps_its_addresses() {
    assertThat(merge(List.of("a", "b"), List.of(), Set.of(), Set.of("a", "b")))
        .containsExactly("a", "b");
  }

  @Test
  void proxy_that_is_down_stays_while_the_advertised_addresses_are_unreachable() {
    assertThat(
            merge(
                List.of("proxy-a", "proxy-b"), List.of("b"), Set.of("proxy-b"), Set.of("proxy-a")))
        .containsExactly("b", "proxy-a", "proxy-b");
  }

  @Test
  void full_list_prefers_reachable_then_advertised_addresses() {
    List<String> stale = IntStream.range(0, 15).mapToObj(i -> "a" + i).toList();
    List<String> listed = merge(stale, List.of("y"), Set.of(), Set.of());

    assertThat(merge(listed, List.of("z"), Set.of("y"), Set.of())).hasSize(16).contains("y", "z");
  }
}
