package io.heliograph.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.blocker.Blocker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SizeDropsTest {
  private static final long DAY = Duration.ofDays(1).toNanos();

  @TempDir Path directory;

  private SizeDrops start() {
    SizeDrops drops = new SizeDrops();
    drops.load(directory.resolve("size-drops"));
    return drops;
  }

  @Test
  void horizonAndAlert_surviveARestart_andEndInTime() {
    SizeDrops before = start();
    before.add("logs", "shop", 7, "max-size", DAY);
    before.add("logs", "shop", 5, "volume", 2 * DAY);
    before.save();

    SizeDrops drops = start();

    assertThat(drops.horizons("shop")).isEqualTo(Map.of("logs", 7L));
    assertThat(drops.horizons("bank")).isEmpty();
    assertThat(drops.problem(3 * DAY - 1).map(Blocker::problem).orElseThrow())
        .endsWith("logs (volume)");
    assertThat(drops.problem(3 * DAY)).isEmpty();
    drops.expire("traces", (_, _) -> true);
    drops.expire("logs", (_, unixNanos) -> unixNanos < 2 * DAY);
    assertThat(drops.horizons("shop")).isEqualTo(Map.of("logs", 7L));
    drops.expire("logs", (_, unixNanos) -> unixNanos < 3 * DAY);
    assertThat(drops.horizons("shop")).isEmpty();
  }

  @Test
  void file_hasTheDocumentedFormat() throws IOException {
    SizeDrops drops = start();
    drops.add("logs", "a", 7, "volume", 0);
    drops.save();

    assertThat(HexFormat.of().formatHex(Files.readAllBytes(directory.resolve("size-drops"))))
        .matches("4847534401000000.{8}01046c6f67730161070{14}0{16}06766f6c756d65.{8}");
  }
}
