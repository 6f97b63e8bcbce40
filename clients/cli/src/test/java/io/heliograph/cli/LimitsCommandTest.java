package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.ListLimitsResponse;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LimitsCommandTest {

  @AutoClose private final Console console = new Console();

  @Test
  void printsEachLimit_theEffectOfAFullOne_andTheWarnings() {
    ListLimitsResponse.Builder limits =
        ListLimitsResponse.newBuilder().addWarnings("shard 2 is unavailable");
    limits
        .addLimitsBuilder()
        .setName("series")
        .setUsed(999)
        .setMax(1_000)
        .setSubject("up")
        .setShard(0)
        .setEffect("Series are dropped.");
    limits
        .addLimitsBuilder()
        .setName("store_bytes")
        .setUsed(2_000)
        .setMax(8_000)
        .setIsShared(true)
        .setEffect("Data is deleted.");
    console.api.answerBy(AdminServiceGrpc.getListLimitsMethod(), _ -> List.of(limits.build()));

    var _ = console.run("limits");

    assertThat(console.out().replaceAll(" +", " "))
        .contains(
            "99% 999 1000 series up, shard 0",
            "25% 2.0 kB 8.0 kB store_bytes all tenants", "Series are dropped.")
        .doesNotContain("Data is deleted.");
    assertThat(console.err()).containsOnlyOnce("shard 2 is unavailable");
  }
}
