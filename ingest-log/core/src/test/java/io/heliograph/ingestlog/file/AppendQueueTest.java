package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.TestFrames;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AppendQueueTest {

  private static final Duration FOREVER = Duration.ofDays(1);

  private final AppendQueue queue = new AppendQueue(FOREVER);
  private final PendingAppend frame =
      new PayloadEncoder(PayloadCompression.NONE).encode(TestFrames.frame(1), false, _ -> {});

  private List<PendingAppend> take() {
    return queue.take(Integer.MAX_VALUE, FOREVER.toNanos());
  }

  @Test
  void group_waitsForTheClientsOfTheLastOne() throws Exception {
    var _ = queue.offer(frame);
    queue.expectNextOf(2);
    FutureTask<List<PendingAppend>> group = new FutureTask<>(this::take);
    Thread writer = Thread.ofPlatform().start(group);
    while (writer.isAlive() && writer.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    var _ = queue.offer(frame);
    var _ = queue.offer(frame);

    assertThat(group.get()).hasSize(3);
  }

  @Test
  void singleClient_isNotDelayed() {
    queue.expectNextOf(1);
    var _ = queue.offer(frame);

    assertThat(take()).hasSize(1);
  }

  @Test
  void fullGroup_isNotDelayed() {
    queue.expectNextOf(5);
    var _ = queue.offer(frame);

    assertThat(queue.take(frame.frameBytes(), FOREVER.toNanos())).hasSize(1);
  }

  @Test
  void clientsThatStayAway_delayAGroupOnlyBriefly() {
    AppendQueue brief = new AppendQueue(Duration.ofNanos(1));
    brief.expectNextOf(5);
    var _ = brief.offer(frame);

    assertThat(brief.take(Integer.MAX_VALUE, FOREVER.toNanos())).hasSize(1);
  }
}
