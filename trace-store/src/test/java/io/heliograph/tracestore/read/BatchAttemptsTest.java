package io.heliograph.tracestore.read;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class BatchAttemptsTest {

  private final BatchAttempts attempts = new BatchAttempts();
  private final List<String> tooLarge = new ArrayList<>();

  @Test
  void only_items_that_fail_on_their_own_are_too_large() {
    List<String> done = new ArrayList<>();

    attempts.run(
        List.of("a", "huge", "b"),
        items -> !items.contains("huge") && done.addAll(items),
        tooLarge::add);

    assertThat(done).containsExactly("a", "b");
    assertThat(tooLarge).containsExactly("huge");
  }

  @Test
  void item_is_not_too_large_because_another_thread_holds_the_memory() throws Exception {
    AtomicBoolean isMemoryFree = new AtomicBoolean(true);
    CountDownLatch reserved = new CountDownLatch(1);
    CountDownLatch failed = new CountDownLatch(1);
    Thread small =
        new Thread(() -> {
          Uninterruptibles.awaitUninterruptibly(reserved);
          attempts.run(
              List.of("a", "b"),
              _ -> {
                boolean fits = isMemoryFree.get();
                failed.countDown();
                return fits;
              },
              tooLarge::add);
        });
    small.start();

    attempts.run(
        List.of("large"),
        _ -> {
          isMemoryFree.set(false);
          reserved.countDown();
          Uninterruptibles.awaitUninterruptibly(failed);
          // Holds the memory until the other thread waits for its turn, or has given up.
          while (small.isAlive() && small.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
          }
          isMemoryFree.set(true);
          return true;
        },
        tooLarge::add);
    small.join();

    assertThat(tooLarge).isEmpty();
  }
}
