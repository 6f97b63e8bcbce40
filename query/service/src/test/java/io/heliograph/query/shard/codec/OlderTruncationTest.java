package io.heliograph.query.shard.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.warning.WarningKind;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.storage.budget.SearchStatistics;
import io.heliograph.storage.budget.Truncation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Truncated results between this version and shards that do not report what they covered. */
class OlderTruncationTest {

  private static final SearchStatistics COST = new SearchStatistics(0, 0, 0, 0, 0, 0);
  private static final String LIMIT =
      "the search ended early: search row limit exceeded (1000); narrow the query";
  private static final ResultStatistics COVERED =
      new ResultStatistics(
          false,
          List.of(WarningKind.QUERY_LIMIT.warning(LIMIT)),
          COST,
          Optional.of(new Truncation(42)),
          Optional.empty());

  /** The statistics as release 080d914 sends and reads them. */
  record Older(boolean complete, List<String> warnings, SearchStatistics cost) {}

  private static ResultStatistics receive(String warning) {
    byte[] sent =
        ShardCodecs.DEFAULT.of(Older.class).encode(new Older(false, List.of(warning), COST));
    return ShardCodecs.DEFAULT.of(ResultStatistics.class).decode(sent);
  }

  @Test
  void truncatedOlderShard_coversNothing() {
    ResultStatistics merged = ResultStatistics.merge(Stream.of(COVERED, receive(LIMIT)), COST);

    assertThat(merged.truncation()).contains(Truncation.NOTHING_COVERED);
  }

  @Test
  void corruptPageOfAnOlderShard_isNoTruncation() {
    assertThat(receive("a page is corrupt: checksum mismatch").truncation()).isEmpty();
  }

  @Test
  void olderFrontServer_readsTheWarnings() {
    byte[] sent = ShardCodecs.DEFAULT.of(ResultStatistics.class).encode(COVERED);

    assertThat(ShardCodecs.DEFAULT.of(Older.class).decode(sent))
        .isEqualTo(new Older(false, List.of(LIMIT), COST));
  }
}
