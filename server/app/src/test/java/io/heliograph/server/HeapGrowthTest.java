package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import javax.management.NotificationEmitter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HeapGrowthTest {

  /** Promotes 2 GiB of garbage while 64 MiB are live, and prints the largest heap in MiB. */
  static final class Churn {

    private Churn() {}

    @SuppressWarnings("SystemOut") // the result of this process
    public static void main(String[] arguments) throws InterruptedException {
      HeapGrowth.limit();
      // Listeners run in order, so a notification here follows the check.
      Semaphore checked = new Semaphore(0);
      var collectors = ManagementFactory.getGarbageCollectorMXBeans();
      for (var collector : collectors) {
        ((NotificationEmitter) collector)
            .addNotificationListener((_, _) -> checked.release(), null, null);
      }
      long awaited = collectors.stream().mapToLong(one -> one.getCollectionCount()).sum();
      byte[][] live = new byte[64][];
      long largest = 0;
      for (int i = 0; i < 2048; i++) {
        live[i % live.length] = new byte[1 << 20];
        largest = Math.max(largest, Runtime.getRuntime().totalMemory());
        long collections = collectors.stream().mapToLong(one -> one.getCollectionCount()).sum();
        checked.acquire((int) (collections - awaited));
        awaited = collections;
      }
      System.out.println(largest >> 20);
    }
  }

  @Test
  @Timeout(120)
  void garbage_doesNotGrowALargeHeap() throws Exception {
    Process churn =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms64m",
                "-Xmx8g",
                "-cp",
                System.getProperty("java.class.path"),
                Churn.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      String largestMebibytes = new String(churn.getInputStream().readAllBytes(), UTF_8).strip();
      assertThat(Long.parseLong(largestMebibytes)).isBetween(64L, 900L);
    } finally {
      churn.destroyForcibly();
    }
  }
}
