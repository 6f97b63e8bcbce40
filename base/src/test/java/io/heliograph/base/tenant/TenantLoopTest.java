package io.heliograph.base.tenant;

import static io.heliograph.testkit.Niceness.niceness;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class TenantLoopTest {
  private final Map<String, Optional<RuntimeException>> outcomes = new ConcurrentHashMap<>();
  private final List<String> ended = new CopyOnWriteArrayList<>();
  private final RuntimeException failure = new IllegalStateException();

  @Test
  void failure_endsOnlyItsTenantsTask_untilItsCauseEnds() throws Exception {
    try (TenantLoop loop = new TenantLoop("test", outcomes::put, () -> Instant.EPOCH)) {
      loop.run(
          List.of("a", "b"),
          tenant -> {
            if (tenant.equals("a")) {
              throw failure;
            }
          });
      assertThat(outcomes).isEqualTo(Map.of("a", Optional.of(failure), "b", Optional.empty()));

      loop.run(List.of("a"), ended::add);
      assertThat(outcomes).containsEntry("a", Optional.empty());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void backlog_hasThePriorityOfIndexing_andFailsItsCaller() throws Exception {
    AtomicInteger seen = new AtomicInteger();
    TenantLoop.runBacklog("a", _ -> seen.set(niceness()));
    assertThat(seen).hasValue(Math.min(19, niceness() + 8));

    assertThatThrownBy(() ->
            TenantLoop.runBacklog(
                "a",
                _ -> {
                  throw failure;
                }))
        .isSameAs(failure);
  }

  @Test
  void slowTask_isLeftBehind_andNeverRunsTwiceAtOnce() throws Exception {
    AtomicLong seconds = new AtomicLong();
    AtomicInteger slowRuns = new AtomicInteger();
    CountDownLatch otherHasRun = new CountDownLatch(1);
    try (TenantLoop loop =
        new TenantLoop(
            "test", outcomes::put, () -> Instant.ofEpochSecond(seconds.getAndIncrement()))) {
      loop.run(List.of("slow"), _ -> otherHasRun.await());
      loop.run(List.of("slow"), _ -> slowRuns.incrementAndGet());
      loop.run(List.of("other"), _ -> otherHasRun.countDown());
    }

    assertThat(slowRuns).hasValue(0);
    assertThat(outcomes).containsOnlyKeys("slow", "other");
  }

  @Test
  void runAll_runsTheTasksAfterAFailure() {
    TenantLoop.Task failing =
        _ -> {
          throw failure;
        };

    assertThatThrownBy(() -> TenantLoop.runAll("a", List.of(failing, ended::add)))
        .isSameAs(failure);
    assertThat(ended).containsExactly("a");
  }
}
