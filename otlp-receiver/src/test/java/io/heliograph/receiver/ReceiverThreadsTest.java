package io.heliograph.receiver;

import static io.heliograph.testkit.Niceness.niceness;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.LowPriorityThreads;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class ReceiverThreadsTest {

  @Test
  @EnabledOnOs(OS.LINUX)
  void worker_whoseFirstTaskComesFromTheQueryPort_hasNormalPriority() throws Exception {
    ReceiverThreads threads = ReceiverThreads.start(1);
    try (ExecutorService queryPort =
        Executors.newSingleThreadExecutor(new LowPriorityThreads("q"))) {
      int niceness = queryPort.submit(() -> threads.workers().submit(() -> niceness()).get()).get();

      assertThat(niceness).isEqualTo(niceness());
    } finally {
      threads.end();
    }
  }
}
