package io.heliograph.bench.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReadTimerTest {

  private final AtomicLong serverCpuNanos = new AtomicLong();
  private final ReadTimer timer = new ReadTimer(serverCpuNanos::get, Duration.ZERO);

  @Test
  void cpuTime_excludesTheWarmUp_andOtherReads() throws Exception {
    Section section = timer.compare("spans", List.of(read("a", "xx", 2), read("b", "x, x", 5)));

    assertThat(section.title()).isEqualTo("2 spans");
    assertThat(section.figures())
        .contains(
            Figure.of("server CPU ms", "a", 2, ""),
            Figure.of("server CPU ms", "b", 5, ""),
            Figure.of("response kB", "b", 0.004, ""));
  }

  @Test
  void truncatedResult_fails() {
    assertThatIOException()
        .isThrownBy(() -> timer.compare("spans", List.of(read("a", "xx", 0), read("b", "x", 0))))
        .withMessage("b returned 1 spans (expected: 2)");
  }

  @Test
  void emptyResult_fails() {
    assertThatIOException()
        .isThrownBy(() -> timer.compare("spans", List.of(read("a", "", 0))))
        .withMessage("a returned no spans");
  }

  private Read read(String name, String response, long cpuMillis) {
    return Read.ofText(
        name,
        () -> {
          serverCpuNanos.addAndGet(Duration.ofMillis(cpuMillis).toNanos());
          return response.getBytes(UTF_8);
        },
        "x");
  }
}
