package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Repeatedly kills a server during startup, ingestion, shutdown and checkpointing. Acknowledged
 * data must be found exactly once.
 */
@Tag("smoke")
class KillIT {

  /** System property: how often the process is killed. */
  private static final String KILLS = "heliograph.test.kills";

  private static final int CHECK_EVERY = 5;
  private static final int SENDERS = 3;

  /** With fewer kills, writing the JVM's AOT cache takes longer than it saves. */
  private static final int KILLS_FOR_AOT_CACHE = 10;

  private static final int STOP_MILLIS = 500;

  private final SplittableRandom random = Seeds.random("KillIT");
  private final ServedItems items = new ServedItems();

  @TempDir Path directory;

  @Test
  @Timeout(1_200)
  void acknowledged_items_are_found_exactly_once_after_every_kill() throws Exception {
    int kills = Integer.getInteger(KILLS, Rounds.of(3, 10));
    QuickJava java = QuickJava.open(directory.resolve("java"));
    try (ServerProcess process = new ServerProcess(java, directory.resolve("data"), directory)) {
      if (kills >= KILLS_FOR_AOT_CACHE) {
        process.learn();
      }
      for (int kill = 1; kill <= kills; kill++) {
        process.start();
        switch (kill % 5) {
          case 1, 4 -> killWhileSending(process);
          case 3 -> killWhileStarting(process);
          default -> killWhileStopping(process);
        }
        if (kill % CHECK_EVERY == 0 || kill == kills) {
          check(process);
        }
      }
    }
    assertThat(items.acknowledgedCount()).isPositive();
    Tally.note("kills", kills, items.acknowledgedCount() * NumberedRequests.ITEMS);
  }

  private void killWhileSending(ServerProcess process) throws Exception {
    process.awaitReady();
    try (Senders senders = Senders.start(process, items, SENDERS)) {
      senders.awaitAcknowledged(1 + random.nextInt(600));
      process.kill();
    }
  }

  private void killWhileStarting(ServerProcess process) throws Exception {
    process.killWithin(Duration.ofMillis(random.nextLong(process.lastStartTime().toMillis() + 1)));
  }

  private void killWhileStopping(ServerProcess process) throws Exception {
    process.awaitReady();
    try (ServerClient client = process.client()) {
      int count = 1 + random.nextInt(100);
      for (int i = 0; i < count; i++) {
        assertThat(items.sendNext(client)).as("acknowledged").isTrue();
      }
    }
    process.stopAndKillWithin(Duration.ofMillis(random.nextInt(STOP_MILLIS)));
  }

  private void check(ServerProcess process) throws Exception {
    process.start();
    process.awaitReady();
    try (ServerClient client = process.client()) {
      items.check(client);
    }
    process.kill();
  }
}
