package io.heliograph.base.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ShardMapTest {

  private static final String DOCUMENT =
      """
      {"format":1,"shards":[{"number":0,"topic":"h","addresses":[]},\
      {"number":1,"topic":"h-shard-1","addresses":["http://a:4319","http://b:4319"]}],\
      "spans":[{"startUnixNanos":"-9223372036854775808","shards":[0]},\
      {"startUnixNanos":"100","shards":[0,1]}],\
      "logs":[{"startUnixNanos":"-9223372036854775808","shards":[1]}],\
      "points":[{"startUnixNanos":"-9223372036854775808","shards":[1,0]}]}\
      """;

  private static final Periods GROWING =
      Periods.of(List.of(0)).then(100, List.of(0, 1)).then(200, List.of(2));

  @Test
  void document_of_format_1_is_read_and_written() {
    ShardMap map =
        new ShardMap(
            7,
            List.of(
                new Shard(1, "h-shard-1", List.of("http://a:4319", "http://b:4319")),
                new Shard(0, "h", List.of())),
            Periods.of(List.of(0)).then(100, List.of(0, 1)),
            Periods.of(List.of(1)),
            Periods.of(List.of(1, 0)));

    assertThat(ShardMapJson.read(7, DOCUMENT)).isEqualTo(map);
    assertThat(ShardMapJson.write(map)).isEqualTo(DOCUMENT);
  }

  @Test
  void document_of_a_newer_format_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ShardMapJson.read(1, DOCUMENT.replace("\"format\":1", "\"format\":2")))
        .withMessageContaining("upgrade this server");
  }

  @Test
  void mutated_document_is_read_or_rejected() {
    SplittableRandom random = Seeds.random("shard map");
    for (int round = Rounds.of(2_000, 200_000); round > 0; round--) {
      StringBuilder text = new StringBuilder(DOCUMENT);
      int at = random.nextInt(text.length());
      int end = Math.min(text.length(), at + random.nextInt(12));
      text.replace(at, end, String.valueOf(DOCUMENT.charAt(random.nextInt(DOCUMENT.length()))));

      Throwable failure = catchThrowable(() -> ShardMapJson.read(1, text.toString()));

      assertThat(failure == null || failure instanceof IllegalArgumentException)
          .as("%s", text)
          .isTrue();
    }
  }

  @Test
  void period_with_an_unknown_shard_is_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ShardMap.of(1, ShardMap.SINGLE.shards(), List.of(0, 1)));
  }

  @Test
  void period_includes_its_start() {
    assertThat(GROWING.at(99).shards()).containsExactly(0);
    assertThat(GROWING.at(100).shards()).containsExactly(0, 1);
    assertThat(GROWING.between(100, 199)).isEqualTo(Periods.of(List.of(0, 1)));
    assertThat(GROWING.between(199, 200).shards()).containsExactly(0, 1, 2);
  }

  @Test
  void planned_period_is_never_replaced() {
    assertThat(GROWING.then(150, List.of(1)).all().getLast())
        .isEqualTo(new Period(201, List.of(1)));
    assertThat(GROWING.then(300, List.of(2))).isEqualTo(GROWING);
  }

  @Test
  void shard_leaves_the_map_with_its_last_period_of_any_signal() {
    ShardMap map = new ShardMap(1, ShardMap.ofCount(3).shards(), GROWING, GROWING, GROWING);

    assertThat(map.since(200, 200, 199).numbers()).containsExactly(0, 1, 2);
    assertThat(map.since(200, 200, 199).spans()).isEqualTo(Periods.of(List.of(2)));
    assertThat(map.since(200, 200, 200).numbers()).containsExactly(0, 2);
    assertThat(map.since(99, 99, 99)).isEqualTo(map);
  }

  @Test
  void homes_are_distinct_and_newest_first() {
    assertThat(LongStream.range(0, 50).mapToObj(id -> GROWING.homes(ShardKeys.ofTrace(0, id))))
        .containsOnly(List.of(2, 0), List.of(2, 1, 0));
  }

  @Test
  void added_shard_takes_its_share_and_nothing_else_moves() {
    Period four = new Period(0, List.of(0, 1, 2, 3));
    Period five = new Period(0, List.of(0, 1, 2, 3, 4));

    long[] moved =
        LongStream.range(0, 10_000)
            .map(id -> ShardKeys.ofTrace(0, id))
            .filter(key -> four.home(key) != five.home(key))
            .map(five::home)
            .toArray();

    assertThat(moved).containsOnly(4);
    assertThat(moved.length).isCloseTo(2_000, within(150));
  }

  @Test
  void target_key_follows_the_prometheus_labels() {
    byte[] list =
        KeyValueList.newBuilder()
            .addValues(attribute("service.name", AnyValue.newBuilder().setStringValue("old")))
            .addValues(attribute("service.instance.id", AnyValue.newBuilder().setIntValue(7)))
            .addValues(attribute("service.namespace", AnyValue.newBuilder().setStringValue("shop")))
            .addValues(attribute("service.name", AnyValue.newBuilder().setStringValue("cart")))
            .addValues(attribute("service.version", AnyValue.newBuilder().setStringValue("2")))
            .build()
            .toByteArray();
    AttributesView resource =
        new AttributesView().wrapValues(new Slice().wrap(list, 0, list.length));

    assertThat(ShardKeys.ofTarget("t", resource))
        .isEqualTo(ShardKeys.ofTarget("t", "shop/cart", "7"));
  }

  /** Stored data depends on these values. */
  @Test
  void homes_never_change() {
    Period period = ShardMap.ofCount(1000).spans().at(0);

    assertThat(
            List.of(
                period.home(ShardKeys.ofTrace(1, 2)),
                period.home(ShardKeys.ofTrace(-1, Long.MIN_VALUE)),
                period.home(ShardKeys.ofTarget("default", "shop/cart", "pod-1"))))
        .containsExactly(141, 721, 282);
  }

  private static KeyValue attribute(String key, AnyValue.Builder value) {
    return KeyValue.newBuilder().setKey(key).setValue(value).build();
  }
}
