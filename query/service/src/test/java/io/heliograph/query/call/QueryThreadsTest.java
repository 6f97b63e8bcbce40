package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.budget.LowPriorityThreads;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueryThreadsTest {

  /** A thread at the lowest priority cannot return to normal priority. */
  @Test
  void thread_ofLongCall_runsNoOther() throws InterruptedException {
    List<Thread> seen = new ArrayList<>();
    try (QueryThreads threads = QueryThreads.open()) {
      for (int call = 0; call < 3 * threads.callsAtOnce(); call++) {
        threads.run(() -> {
          seen.add(Thread.currentThread());
          LowPriorityThreads.yieldToAll();
        });
      }
    }
    assertThat(seen).doesNotHaveDuplicates();
  }
}
