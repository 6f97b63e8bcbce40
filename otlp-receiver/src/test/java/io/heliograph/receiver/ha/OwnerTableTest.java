package io.heliograph.receiver.ha;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnerTableTest {

  private final OwnerTable table = new OwnerTable(900 * SeriesOwners.SERIES_BYTES);

  /** Returns the owners of the series that are tracked. */
  private List<SeriesOwner> send(String tenant, int series, long nowMillis) {
    SeriesOwners owners = table.of(tenant, null);
    return LongStream.range(0, series)
        .boxed()
        .flatMap(key -> Stream.ofNullable(owners.of(key, nowMillis)))
        .toList();
  }

  @Test
  void tenantThatFillsTheTable_yieldsRoomToSmallerOnes() {
    assertThat(send("a", 5_000, 0)).hasSize(900);
    assertThat(send("b", 100, 0)).hasSize(100);
    assertThat(send("c", 1_000, 0)).hasSize(400);

    assertThat(table.series()).isEqualTo(Map.of("a", 400, "b", 100, "c", 400));
  }

  @Test
  void tenantsAtTheirShares_keepTheirOwners() {
    var _ = send("a", 5_000, 0);
    var _ = send("b", 1, 0);
    List<SeriesOwner> ofC = send("c", 5_000, 0);
    List<SeriesOwner> ofA = send("a", 5_000, 0);

    assertThat(send("c", 5_000, 0)).isEqualTo(ofC);
    assertThat(send("a", 5_000, 0)).isEqualTo(ofA);
  }

  @Test
  void idleSeries_freeTheirRoom() {
    var _ = send("a", 900, 0);
    assertThat(send("b", 900, 1_000)).hasSize(450);

    table.expire(1_000, 1_000);

    assertThat(send("b", 1_000, 1_000)).hasSize(900);
    assertThat(table.series()).containsOnlyKeys("b");
  }
}
