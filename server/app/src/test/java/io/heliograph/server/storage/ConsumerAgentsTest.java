package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsumerAgentsTest {

  private static final FileIngestLogConfig LOG =
      new FileIngestLogConfig(
          16_384,
          1 << 30,
          0,
          4_096,
          PayloadCompression.NONE,
          Duration.ofMinutes(1),
          Duration.ofMillis(1));

  /** A store with the running deletions of another replica, by tenant. */
  private record Store(String name, Map<String, CompletableFuture<Void>> deletions)
      implements LogConsumer {

    @Override
    public Set<FrameKind> kinds() {
      return Set.of(FrameKind.TIME);
    }

    @Override
    public long checkpointedOffset(int partition) {
      return 0;
    }

    @Override
    public long passedOffset(int partition) {
      return 0;
    }

    @Override
    public void apply(IngestFrame frame, LogPosition position) {
      throw new AssertionError("the log is empty");
    }

    @Override
    public CompletableFuture<Void> replayedDeletions(String tenant) {
      return deletions.getOrDefault(tenant, CompletableFuture.allOf());
    }
  }

  @Test
  void deletionOfAnotherReplica_delaysOnlyItsTenantAndStore(@TempDir Path directory)
      throws InterruptedException {
    CompletableFuture<Void> deletion = new CompletableFuture<>();
    List<Store> stores =
        List.of(new Store("logs", Map.of()), new Store("traces", Map.of("shop", deletion)));
    try (FileIngestLog log =
            FileIngestLog.open(
                LOG, directory.resolve("log"), 0, new SplittableRandom(1), System::nanoTime);
        ConsumerAgents agents =
            ConsumerAgents.start(
                log,
                stores,
                DeadLetterDirectory.open(directory.resolve("aside"), log.incarnation(), "test"),
                System::nanoTime)) {
      assertThat(agents.awaitDeletions("shop", Duration.ZERO)).isFalse();
      assertThat(agents.of("traces").awaitDeletions("shop", Duration.ZERO)).isFalse();
      assertThat(agents.of("logs").awaitDeletions("shop", Duration.ZERO)).isTrue();
      assertThat(agents.awaitDeletions("bank", Duration.ZERO)).isTrue();

      deletion.complete(null);

      assertThat(agents.awaitDeletions("shop", Duration.ZERO)).isTrue();
    }
  }
}
