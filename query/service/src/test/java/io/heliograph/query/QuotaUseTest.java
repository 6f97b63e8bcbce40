package io.heliograph.query;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.usage.QuotaUse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuotaUseTest {

  private static final QuotaUse.SizeLimits LOGS_LIMITED =
      new QuotaUse.SizeLimits(Map.of(Signal.LOGS, Map.of("*", 1L << 30)));

  @Test
  void each_shard_reports_its_series_and_the_sizes_of_limited_tenants(@TempDir Path directory) {
    try (ShardedFixture cluster = new ShardedFixture(directory, 2)) {
      cluster.send(1, Signal.METRICS, "a", Telemetry.metrics());
      cluster.send(1, Signal.LOGS, "a", Telemetry.noise());
      cluster.send(1, Signal.TRACES, "a", Telemetry.trace(1));
      cluster.checkpoint();

      Map<Integer, QuotaUse> uses = cluster.front().quotas().ofAll(LOGS_LIMITED);

      QuotaUse remote = requireNonNull(uses.get(1));
      assertThat(uses)
          .containsEntry(
              0, new QuotaUse(Map.of(), Maps.toMap(List.of(Signal.values()), _ -> Map.of())));
      assertThat(remote.series().get("a")).matches(use -> use.active() > 0);
      assertThat(remote.sizesOf(Signal.LOGS).get("a"))
          .singleElement()
          .matches(open -> open.sizeBytes() > 0);
      assertThat(remote.sizesOf(Signal.TRACES)).isEmpty();

      cluster.stop(1);
      assertThatThrownBy(() -> cluster.front().quotas().ofAll(LOGS_LIMITED))
          .hasMessageContaining("shard 1 is unavailable");
    }
  }
}
