package io.heliograph.storage.budget;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SearchBudgetTest {

  private final MemoryBudget memory = new MemoryBudget(1_000);
  private long nanos;

  private SearchBudget budget(Duration time, long bytes, long memoryBytes) {
    return new SearchBudget(new SearchBudget.Limits(time, bytes, memoryBytes), memory, () -> nanos);
  }

  @Test
  void exhausted_time_budget_ends_the_search() {
    SearchBudget budget = budget(Duration.ofNanos(10), 100, 100);
    nanos = 10;
    budget.checkTime();
    nanos = 11;
    assertThatThrownBy(budget::checkTime)
        .isInstanceOf(SearchBudgetExceededException.class)
        .hasMessageContaining("time");
    assertThatThrownBy(() -> budget.decoding(1)).isInstanceOf(SearchBudgetExceededException.class);
  }

  @Test
  void attempt_of_a_branch_neither_stops_other_parts_nor_releases_their_memory() {
    SearchBudget budget = budget(Duration.ofNanos(100), 100, 100);
    SearchBudget branch = budget.branch();

    var _ =
        new Attempt(Duration.ofNanos(10), true)
            .run(
                branch,
                () -> {
                  branch.reserve(30);
                  branch.decoding(60);
                  budget.reserve(20);
                  nanos = 11;
                  budget.checkTime();
                  budget.checkRemote();
                  assertThatThrownBy(branch::checkTime).hasMessageContaining("takes too long");
                  assertThatThrownBy(() -> branch.reserve(51)).hasMessageContaining("memory");
                  return true;
                })
            .orElseThrow();

    assertThat(budget.reservedBytes()).isEqualTo(20);
    assertThatThrownBy(() -> budget.decoding(41)).hasMessageContaining("decoded size");
  }

  @Test
  void search_without_a_waiting_caller_ends() {
    AtomicBoolean isAbandoned = new AtomicBoolean();
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofSeconds(1), 100, 100),
            memory,
            () -> nanos,
            isAbandoned::get,
            Runnable::run);
    budget.checkTime();
    isAbandoned.set(true);
    assertThatThrownBy(budget::checkTime)
        .isInstanceOf(SearchBudgetExceededException.class)
        .hasMessageContaining("cancelled");
    assertThatThrownBy(() -> budget.decoding(1)).isInstanceOf(SearchBudgetExceededException.class);
  }

  /** Simulates a pool whose threads are all busy with other searches. */
  @Test
  void part_that_was_done_without_a_thread_is_not_kept_for_one() {
    List<Runnable> inLine = new ArrayList<>();
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofSeconds(1), 100, 100),
            memory,
            () -> nanos,
            () -> false,
            inLine::add);
    WeakReference<byte[]> found = doPart(budget);
    System.gc();
    assertThat(found.get()).isNull();
    inLine.forEach(Runnable::run);
  }

  private static WeakReference<byte[]> doPart(SearchBudget budget) {
    byte[] found = new byte[1];
    FutureTask<byte[]> part = new FutureTask<>(() -> found);
    budget.fork(part);
    part.run();
    return new WeakReference<>(found);
  }

  @Test
  void exhausted_byte_budget_ends_the_search() {
    SearchBudget budget = budget(Duration.ofSeconds(1), 100, 100);
    budget.decoding(60);
    assertThatThrownBy(() -> budget.decoding(41))
        .isInstanceOf(SearchBudgetExceededException.class)
        .hasMessageContaining("bytes");
    budget.decoding(40);
    assertThat(budget.statistics().bytesDecoded()).isEqualTo(100);
    assertThat(budget.exceeded()).contains("bytes").contains("100");
  }

  @Test
  void exhausted_row_budget_ends_the_search() {
    SearchBudget budget =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofSeconds(1), 100, 50, 100), memory, () -> nanos);
    budget.reading(50);
    assertThat(budget.exceeded()).isEmpty();
    assertThatThrownBy(() -> budget.reading(1))
        .isInstanceOf(SearchBudgetExceededException.class)
        .hasMessageContaining("search row limit exceeded (50)");
  }

  @Test
  void part_of_the_memory_is_bounded_by_itself_and_by_the_whole() {
    MemoryBudget part = memory.part(750);
    assertThat(part.tryReserve("search", 751)).isFalse();
    assertThat(part.tryReserve("search", 750)).isTrue();
    assertThat(memory.tryReserve("search", 251)).isFalse();
    assertThat(memory.part(750).tryReserve("search", 251)).isFalse();
    assertThat(memory.usedBytes()).isEqualTo(750);
    part.release("search", 750);
    assertThat(memory.usedBytes()).isZero();
  }

  @Test
  void share_of_time_and_bytes_ends_the_search_until_more_is_allowed() {
    SearchBudget budget = budget(Duration.ofNanos(10), 100, 100);
    budget.allow(0.8);
    budget.decoding(80);
    assertThatThrownBy(() -> budget.decoding(1)).hasMessageContaining("(80 bytes)");
    nanos = 9;
    assertThatThrownBy(budget::checkTime).hasMessageContaining("time");
    budget.allow(1);
    budget.decoding(20);
    budget.checkTime();
  }

  @Test
  void memory_is_bounded_by_search_and_process_and_released() {
    SearchBudget first = budget(Duration.ofSeconds(1), 100, 800);
    first.reserve(800);
    assertThatThrownBy(() -> first.reserve(1)).isInstanceOf(CapacityExceededException.class);
    SearchBudget second = budget(Duration.ofSeconds(1), 100, 800);
    assertThatThrownBy(() -> second.reserve(201)).isInstanceOf(CapacityExceededException.class);
    second.reserve(200);
    assertThat(memory.usedBytes()).isEqualTo(1_000);
    first.close();
    first.close();
    second.close();
    assertThat(memory.usedBytes()).isZero();
    assertThat(memory.usedBytes("search")).isZero();
  }

  @Test
  void unlimited_budget_never_ends() {
    try (SearchBudget budget = SearchBudget.unlimited(memory, () -> nanos)) {
      nanos = Long.MAX_VALUE;
      budget.checkTime();
      budget.decoding(Long.MAX_VALUE);
    }
  }

  @Test
  void statistics_count_the_work_done() {
    SearchBudget budget = budget(Duration.ofSeconds(1), 100, 100);
    budget.partition();
    budget.candidatePages(5);
    budget.pageDecoded();
    budget.rowsMatched(7);
    nanos = 33;
    assertThat(budget.statistics()).isEqualTo(new SearchStatistics(1, 5, 1, 0, 7, 33));
  }
}
