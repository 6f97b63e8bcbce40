package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.LowPriorityThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class ReceiverThreadsTest {

  /** Among the fields of /proc/PID/stat after the command's name. */
  private static final int NICE_FIELD = 16;

  @Test
  @EnabledOnOs(OS.LINUX)
  void worker_whoseFirstTaskComesFromTheQueryPort_hasNormalPriority() throws Exception {
    ReceiverThreads threads = ReceiverThreads.start(1);
    try (ExecutorService queryPort =
        Executors.newSingleThreadExecutor(new LowPriorityThreads("q"))) {
      int niceness =
          queryPort
              .submit(() -> threads.workers().submit(ReceiverThreadsTest::niceness).get())
              .get();

      assertThat(niceness).isEqualTo(niceness());
    } finally {
      threads.end();
    }
  }

  private static int niceness() throws IOException {
    String stat = Files.readString(Path.of("/proc/thread-self/stat"));
    return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
  }
}
