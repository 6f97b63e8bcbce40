package io.heliograph.server.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.metricstore.SeriesUse;
import io.heliograph.metricstore.manifest.SeriesAllowance;
import io.heliograph.query.usage.QuotaUse;
import io.heliograph.storage.UnitSize;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaSharesTest {

  private static final int LIMIT = 100_000;

  /** Runs rounds in which each shard fills its allowance as far as its exporters want. */
  private static List<SeriesUse> afterRounds(
      int rounds, List<SeriesUse> start, IntUnaryOperator wanted) {
    List<SeriesUse> uses = start;
    for (int round = 0; round < rounds; round++) {
      List<SeriesUse> before = uses;
      List<Integer> allowed = QuotaShares.series(before, LIMIT);
      uses =
          IntStream.range(0, before.size())
              .mapToObj(i ->
                  new SeriesUse(
                      Math.max(
                          before.get(i).active(), Math.min(wanted.applyAsInt(i), allowed.get(i))),
                      before.get(i).reserved(),
                      allowed.get(i)))
              .toList();
      assertThat(total(uses)).isLessThanOrEqualTo(LIMIT);
    }
    return uses;
  }

  private static int total(List<SeriesUse> uses) {
    return uses.stream().mapToInt(SeriesUse::active).sum();
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "16, 16", "100, 1", "100, 7"})
  void flood_gets_nine_tenths_of_the_limit_within_a_minute_and_never_more_than_all(
      int shards, int flooded) {
    List<SeriesUse> uses =
        afterRounds(
            6,
            Collections.nCopies(shards, SeriesUse.NONE),
            shard -> shard < flooded ? 10 * LIMIT : 20);

    assertThat(total(uses)).isGreaterThan(LIMIT / 10 * 9);
  }

  @Test
  void series_of_the_last_window_get_their_room_back_before_a_flood() {
    List<SeriesUse> emptied =
        List.of(new SeriesUse(0, 90_000, 90_000), new SeriesUse(5_000, 0, 5_000));

    assertThat(QuotaShares.series(emptied, LIMIT)).containsExactly(91_250, 8_750);
  }

  @Test
  void overflow_series_do_not_raise_the_limit() {
    List<SeriesUse> over =
        List.of(new SeriesUse(88_000, 0, 80_000), new SeriesUse(22_000, 0, 20_000));

    assertThat(QuotaShares.series(over, LIMIT)).containsExactly(80_000, 20_000);
  }

  @Test
  void shard_that_does_not_know_a_tenant_gets_a_part_of_its_limit() {
    List<QuotaUse> uses =
        List.of(
            new QuotaUse(Map.of("a", new SeriesUse(60, 0, 100)), Map.of()),
            new QuotaUse(Map.of(), Map.of()));

    assertThat(QuotaShares.allowances(uses, _ -> 100))
        .containsExactly(
            new SeriesAllowance(2, Map.of("a", 80)), new SeriesAllowance(2, Map.of("a", 20)));
  }

  @Test
  void oldest_data_of_all_shards_is_dropped_first() {
    QuotaUse old = ofLogs(new UnitSize(1, 40), new UnitSize(2, 40), new UnitSize(4, 40));
    QuotaUse added = ofLogs(new UnitSize(3, 40), new UnitSize(Long.MAX_VALUE, 10));

    assertThat(cutoffs(170, old, added)).isEmpty();
    assertThat(cutoffs(100, old, added)).containsExactly(new SizeCutoff(Signal.LOGS, "a", 2));
    assertThat(cutoffs(5, old, added)).containsExactly(new SizeCutoff(Signal.LOGS, "a", 4));
  }

  private static QuotaUse ofLogs(UnitSize... units) {
    return new QuotaUse(Map.of(), Map.of(Signal.LOGS, Map.of("a", List.of(units))));
  }

  private static List<SizeCutoff> cutoffs(long limitBytes, QuotaUse... uses) {
    return QuotaShares.cutoffs(
        List.of(uses), new QuotaUse.SizeLimits(Map.of(Signal.LOGS, Map.of("*", limitBytes))));
  }
}
