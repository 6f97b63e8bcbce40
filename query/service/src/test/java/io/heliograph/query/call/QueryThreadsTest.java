package io.heliograph.query.call;

import static io.heliograph.testkit.Niceness.niceness;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.heliograph.base.process.LowPriorityThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class QueryThreadsTest {

  private final AtomicLong nanos = new AtomicLong();
  private final Map<Thread, Long> cpuNanos = new ConcurrentHashMap<>();
  private final QueryThreads threads =
      new QueryThreads(1, nanos::get, () -> cpuNanos.getOrDefault(Thread.currentThread(), 0L));

  @AfterEach
  void close() {
    threads.close();
  }

  private static int nicer(int steps) {
    return Math.min(19, niceness() + steps);
  }

  private void pass(int seconds) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  /** Passes time in which the calling thread has a core. */
  private void work(int seconds) {
    pass(seconds);
    cpuNanos.merge(Thread.currentThread(), Duration.ofSeconds(seconds).toNanos(), Long::sum);
  }

  /** Runs a long query, and returns its nice values at the start and at the end. */
  private List<Integer> query(int seconds) throws InterruptedException {
    List<Integer> seen = new ArrayList<>();
    threads.run(() -> {
      seen.add(niceness());
      work(seconds);
      LowPriorityThreads.dropForLongWork();
      seen.add(niceness());
    });
    return seen;
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void queries_withinTheirShare_comeBeforeIndexing() throws InterruptedException {
    for (int i = 0; i < 20; i++) {
      assertThat(query(2)).containsExactly(nicer(3), nicer(3));
      pass(6);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void queries_beyondTheirShare_haveLowPriorityUntilTheyUseLess() throws InterruptedException {
    assertThat(query(9)).containsExactly(nicer(3), nicer(3));
    assertThat(query(9)).containsExactly(nicer(3), nicer(13));
    // Each of these needs a new thread, which must not inherit the priority of the last.
    for (int i = 0; i < 5; i++) {
      assertThat(query(9)).containsExactly(nicer(13), nicer(19));
    }
    pass(8);
    assertThat(query(2)).containsExactly(nicer(3), nicer(3));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void queries_waitingForACpu_earnTheirShareBack() throws InterruptedException {
    query(14);
    threads.run(() -> pass(60));
    assertThat(query(9)).containsExactly(nicer(3), nicer(3));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void queries_tooShortToDrop_useUpTheCredit() throws InterruptedException {
    for (int i = 0; i < 13; i++) {
      threads.run(() -> work(1));
    }
    assertThat(query(1)).startsWith(nicer(13));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void part_ofQueryWithLowestPriority_doesNotPassThatOn() throws InterruptedException {
    query(14);
    CompletableFuture<Integer> part = new CompletableFuture<>();
    threads.run(() -> {
      LowPriorityThreads.dropForLongWork();
      threads.part(() -> part.complete(niceness()));
    });
    assertThat(part.join()).isEqualTo(nicer(13));
  }

  @Test
  void parts_queuedBehindThreadsThatDrop_allRun() throws InterruptedException {
    threads.run(() -> work(14));
    CountDownLatch left = new CountDownLatch(200);
    for (int i = 0; i < 200; i++) {
      threads.part(() -> {
        LowPriorityThreads.dropForLongWork();
        left.countDown();
      });
    }
    assertThat(left.await(1, TimeUnit.MINUTES)).isTrue();
  }

  @Test
  void afterClose_callsAreRejected_andPartsRunInTheirCaller() {
    threads.close();
    assertThatThrownBy(() -> threads.run(() -> {}))
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("shutting down");
    List<Thread> seen = new ArrayList<>();
    threads.part(() -> seen.add(Thread.currentThread()));
    assertThat(seen).containsExactly(Thread.currentThread());
  }
}
