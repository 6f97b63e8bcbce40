package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.heliograph.server.NumberedRequests;
import io.heliograph.server.Tally;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FileOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Tests the log and stores on a file system that simulates power loss. Acknowledged data must be
 * found exactly once.
 */
class StorageCrashTest {

  /** System property: how many power losses there are. */
  private static final String LOSSES = "heliograph.test.storagePowerLosses";

  /** Enough for partitions to be sealed and blocks to be merged more than once. */
  private static final int LOSSES_OF_HISTORY = 25;

  private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
  private final Level level = root.getLevel();

  /** A machine that stops is an error to all that runs on it. */
  @BeforeEach
  void silence() {
    root.setLevel(Level.OFF);
  }

  @AfterEach
  void restore() {
    root.setLevel(level);
  }

  @Test
  void acknowledged_items_are_found_exactly_once_after_every_power_loss() throws Exception {
    SplittableRandom random = Seeds.random("StorageCrashTest");
    int losses = Integer.getInteger(LOSSES, Rounds.of(300, 2_000));
    Stages stages = new Stages();
    List<Callable<Long>> histories = new ArrayList<>();
    for (int left = losses; left > 0; left -= LOSSES_OF_HISTORY) {
      int count = Math.min(left, LOSSES_OF_HISTORY);
      long seed = random.nextLong();
      histories.add(() -> new PowerLossHistory(seed, stages::note).run(count));
    }
    long acknowledged = Histories.run(histories);
    Tally.note("power losses", losses, acknowledged * NumberedRequests.ITEMS);
    if (losses >= 500) {
      stages.requireAll();
    }
  }

  /** The same seed must reproduce a failure. */
  @Test
  void seed_decides_every_operation_on_the_disk() {
    long seed = Seeds.random("StorageCrashTest").nextLong();
    assertThat(operations(seed)).isEqualTo(operations(seed)).hasSizeGreaterThan(100);
  }

  private static List<FileOperation> operations(long seed) {
    List<FileOperation> operations = new ArrayList<>();
    long ignored = new PowerLossHistory(seed, operations::add).run(6);
    return operations;
  }
}
