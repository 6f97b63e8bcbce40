package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.engine.FragmentResult;
import io.heliograph.promql.script.HashedShards;
import io.heliograph.promql.script.ScriptRunner;
import io.heliograph.query.shard.codec.ShardCodec;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prometheus's own tests pass on three shards, with the partial results in their wire form. */
class ShardedConformanceTest {

  @Test
  @Tag("slow")
  void evaluations_onThreeShards_giveTheExpectedResults() throws IOException {
    ShardCodec<FragmentResult> codec = PromqlCodecs.ALL.of(FragmentResult.class);
    ScriptRunner runner =
        new ScriptRunner(
            series -> new HashedShards(series, 3, result -> codec.decode(codec.encode(result))));

    runner.runUpstream();

    assertThat(runner.failures()).isEmpty();
    assertThat(runner.evaluations()).isGreaterThan(1_000);
  }
}
