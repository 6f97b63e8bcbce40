package io.heliograph.storage.budget;

import static io.heliograph.testkit.Niceness.niceness;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.CpuPriority;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.process.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class LowPriorityThreadsTest {

  @Test
  void thread_priority_drops_further_when_its_search_takes_long() throws InterruptedException {
    long[] nanos = {0};
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofSeconds(10), 100, 100),
            new MemoryBudget(100),
            () -> nanos[0]);
    List<Integer> seen = new ArrayList<>();
    Thread thread =
        new LowPriorityThreads("test-")
            .newThread(() -> {
              budget.checkTime();
              seen.add(niceness());
              nanos[0] = Duration.ofSeconds(2).toNanos();
              budget.checkTime();
              seen.add(niceness());
            });
    thread.start();
    thread.join();
    assertThat(seen).containsExactly(Math.min(19, niceness() + 13), Math.min(19, niceness() + 19));
  }

  @Test
  void indexing_thread_has_the_same_priority_after_long_work() throws InterruptedException {
    List<Integer> seen = new ArrayList<>();
    Thread thread =
        CpuPriority.INDEXING
            .threads(Thread.ofPlatform().factory())
            .newThread(() -> {
              LowPriorityThreads.dropForLongWork();
              seen.add(niceness());
            });
    thread.start();
    thread.join();
    assertThat(seen).containsExactly(Math.min(19, niceness() + 8));
  }

  @Test
  void other_threads_stay_as_they_are() {
    int before = niceness();
    LowPriorityThreads.dropForLongWork();
    assertThat(niceness()).isEqualTo(before);
  }
}
