package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class IdleMemoryTest {

  private static final class FakeJvm implements IdleMemory.Jvm {
    Duration cpuTime = Duration.ZERO;
    long heapBytes = 96L << 20;
    long liveBytes = 96L << 20;
    int collections;
    int trims;

    @Override
    public Duration cpuTime() {
      return cpuTime;
    }

    @Override
    public long heapBytes() {
      return heapBytes;
    }

    @Override
    public void shrinkHeap() {
      collections++;
      heapBytes = liveBytes;
    }

    @Override
    public void trimNativeHeap() {
      trims++;
    }
  }

  private final FakeJvm jvm = new FakeJvm();
  private long cachedBytes;
  private final IdleMemory memory = new IdleMemory(jvm, () -> cachedBytes);

  @Test
  void expiredCache_isReturnedOnce() {
    cachedBytes = 1L << 30;
    jvm.heapBytes += cachedBytes;
    jvm.liveBytes += cachedBytes;
    memory.step();

    jvm.liveBytes -= cachedBytes;
    cachedBytes = 0;
    memory.step();
    memory.step();

    assertThat(jvm.heapBytes).isEqualTo(96L << 20);
    assertThat(jvm.collections).isEqualTo(2);
  }

  @Test
  void memory_isReturnedOnceTheLoadHasEnded() {
    jvm.heapBytes = 2L << 30;
    jvm.cpuTime = Duration.ofSeconds(5);
    memory.step();
    assertThat(jvm.collections + jvm.trims).isZero();

    memory.step();

    assertThat(jvm.collections).isOne();
    assertThat(jvm.trims).isOne();
  }

  @Test
  void heapOfLiveData_isNotCollectedAgainUntilItHasGrown() {
    jvm.heapBytes = 4L << 30;
    jvm.liveBytes = 4L << 30;
    memory.step();
    jvm.heapBytes += 512L << 20;
    memory.step();
    assertThat(jvm.collections).isOne();

    jvm.heapBytes += 512L << 20;
    memory.step();

    assertThat(jvm.collections).isEqualTo(2);
  }

  /** Keeps 60 of 400 MiB, returns the rest, and prints the size of the heap in MiB. */
  static final class Burst {

    private Burst() {}

    @SuppressWarnings("SystemOut") // the result of this process
    public static void main(String[] arguments) {
      IdleMemory memory = new IdleMemory(new IdleMemory.HotSpot(), () -> 0);
      byte[][] live = new byte[4_000][100 << 10];
      Arrays.fill(live, 600, live.length, new byte[0]);
      memory.release();
      System.out.println(live[0].length > 0 ? Runtime.getRuntime().totalMemory() >> 20 : 0);
    }
  }

  @Test
  @Timeout(120)
  void realHeap_shrinksToLittleMoreThanItsLiveData() throws Exception {
    Process burst =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:-ShrinkHeapInSteps",
                "-Xms64m",
                "-Xmx2g",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Burst.class.getName())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try {
      String mebibytes = new String(burst.getInputStream().readAllBytes(), UTF_8).strip();
      assertThat(Long.parseLong(mebibytes)).isBetween(60L, 170L);
    } finally {
      burst.destroyForcibly();
    }
  }
}
