package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.NotificationEmitter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class HeapGrowthTest {

  /**
   * Promotes arrays of 1 MiB, of which the last ones are live, and prints the largest heap in MiB
   * and the number of full collections. Takes the two counts, and whether the arrays are a cache.
   */
  static final class Churn {

    private Churn() {}

    @SuppressWarnings("SystemOut") // the result of this process
    public static void main(String[] arguments) throws InterruptedException {
      int count = Integer.parseInt(arguments[0]);
      byte[][] live = new byte[Integer.parseInt(arguments[1])][];
      AtomicLong cachedBytes = new AtomicLong();
      HeapGrowth.limit(Boolean.parseBoolean(arguments[2]) ? cachedBytes::get : () -> 0);
      // Listeners run in order, so a notification here follows the check.
      Semaphore checked = new Semaphore(0);
      var collectors = ManagementFactory.getGarbageCollectorMXBeans();
      for (var collector : collectors) {
        ((NotificationEmitter) collector)
            .addNotificationListener((_, _) -> checked.release(), null, null);
      }
      long awaited = collectors.stream().mapToLong(one -> one.getCollectionCount()).sum();
      long largest = 0;
      for (int i = 0; i < count; i++) {
        live[i % live.length] = new byte[1 << 20];
        cachedBytes.addAndGet(1 << 20);
        largest = Math.max(largest, Runtime.getRuntime().totalMemory());
        long collections = collectors.stream().mapToLong(one -> one.getCollectionCount()).sum();
        checked.acquire((int) (collections - awaited));
        awaited = collections;
      }
      System.out.println(largest >> 20);
      collectors.stream()
          .filter(one -> List.of("MarkSweepCompact", "G1 Old Generation").contains(one.getName()))
          .forEach(one -> System.out.println(one.getCollectionCount()));
    }
  }

  private record Outcome(long largestMebibytes, long fullCollections) {}

  private static Outcome churn(int count, int live, boolean isCache) throws IOException {
    return churn("-XX:+UseSerialGC", count, live, isCache);
  }

  private static Outcome churn(String options, int count, int live, boolean isCache)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms64m",
                "-Xmx8g",
                "-cp",
                System.getProperty("java.class.path"),
                Churn.class.getName(),
                String.valueOf(count),
                String.valueOf(live),
                String.valueOf(isCache))
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.command().addAll(1, List.of(options.split(" ")));
    Process churn = builder.start();
    try {
      List<Long> lines = churn.inputReader(UTF_8).lines().map(Long::valueOf).toList();
      return new Outcome(lines.get(0), lines.get(1));
    } finally {
      churn.destroyForcibly();
    }
  }

  @Test
  @Timeout(120)
  void garbage_doesNotGrowALargeHeap() throws IOException {
    assertThat(churn(2048, 64, false).largestMebibytes()).isBetween(64L, 900L);
  }

  @Test
  @Tag("slow")
  @Timeout(120)
  void g1_isNeverStoppedForAFullCollection() throws IOException {
    for (String concurrent : List.of("+", "-")) {
      String options = "-XX:+UseG1GC -Xmn32m -XX:" + concurrent + "ExplicitGCInvokesConcurrent";
      assertThat(churn(options, 700, 700, false).fullCollections()).isZero();
    }
  }

  @Test
  @Timeout(120)
  @Tag("slow")
  void growingCache_causesNoFullCollection() throws IOException {
    assertThat(churn(700, 700, false).fullCollections()).isPositive();
    assertThat(churn(700, 700, true).fullCollections()).isZero();
  }
}
