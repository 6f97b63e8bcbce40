package io.heliograph.storage.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.index.Candidates;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class PageSweepTest {

  private static final int PAGES = 20;

  private final SearchBudget budget =
      SearchBudget.unlimited(new MemoryBudget(1 << 20), System::nanoTime);
  private final SearchSnapshot snapshot = TimedPages.snapshot(PAGES, 4);

  private void sweep(SearchBudget within, LongConsumer visitor) {
    snapshot.sweep(
        snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, within),
        page -> visitor.accept(page.summary().minTimeUnixNanos()));
  }

  /** Four threads meet at every fourth page: with fewer threads, all would block. */
  @Test
  void every_page_is_shown_once_by_several_threads() {
    Queue<Long> seen = new ConcurrentLinkedQueue<>();
    CyclicBarrier all = new CyclicBarrier(4);
    sweep(
        budget,
        time -> {
          seen.add(time);
          await(all);
        });
    assertThat(seen).hasSize(PAGES).doesNotHaveDuplicates();
  }

  private static void await(CyclicBarrier barrier) {
    try {
      barrier.await(1, TimeUnit.MINUTES);
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void corrupt_pages_are_skipped_and_reported() {
    Queue<Long> seen = new ConcurrentLinkedQueue<>();
    sweep(
        budget,
        time -> {
          if (time == 5) {
            throw new CorruptFileException(Path.of("pages"), 5, "crc");
          }
          seen.add(time);
        });
    assertThat(seen).hasSize(PAGES - 1);
    assertThat(snapshot.missing()).singleElement().asString().contains("pages at offset 5");
  }

  @Test
  void failure_of_a_page_ends_the_sweep() {
    Queue<Long> seen = new ConcurrentLinkedQueue<>();
    assertThatThrownBy(() ->
            sweep(
                budget,
                time -> {
                  seen.add(time);
                  throw new IllegalArgumentException("page");
                }))
        .hasMessage("page");
    assertThat(seen).hasSizeLessThanOrEqualTo(4);
  }

  @Test
  void exhausted_time_budget_ends_the_sweep() {
    long[] now = new long[1];
    SearchBudget brief =
        new SearchBudget(
            new SearchBudget.Limits(Duration.ofNanos(10), Long.MAX_VALUE, Long.MAX_VALUE),
            new MemoryBudget(1 << 20),
            () -> now[0]);
    assertThatThrownBy(() -> sweep(brief, time -> now[0] = 100))
        .isInstanceOf(SearchBudgetExceededException.class);
  }
}
