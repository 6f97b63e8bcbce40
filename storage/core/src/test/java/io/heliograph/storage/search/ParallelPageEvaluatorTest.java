package io.heliograph.storage.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pages of one row each, at times 0, 1, 2, ..., evaluated newest first to their time. */
class ParallelPageEvaluatorTest {

  private static final int PAGES = 20;
  private static final int PAGES_AT_ONCE = 4;

  private final SearchBudget budget =
      SearchBudget.unlimited(new MemoryBudget(1 << 20), System::nanoTime);
  private final SearchSnapshot snapshot = TimedPages.snapshot(PAGES, PAGES_AT_ONCE);

  private ParallelPageEvaluator<Long> evaluate(Function<Long, Optional<Long>> evaluation) {
    return evaluate(ScanOrder.NEWEST_FIRST, evaluation);
  }

  private ParallelPageEvaluator<Long> evaluate(
      ScanOrder order, Function<Long, Optional<Long>> evaluation) {
    PageScan scan = snapshot.scan(Candidates.ALL, TimeRange.ALL, order, budget);
    return snapshot.evaluate(scan, page -> evaluation.apply(page.summary().minTimeUnixNanos()));
  }

  private static List<Long> rest(ParallelPageEvaluator<Long> pages) {
    List<Long> found = new ArrayList<>();
    for (Optional<Long> next = pages.next(); next.isPresent(); next = pages.next()) {
      found.add(next.get());
    }
    return found;
  }

  private static List<Long> downFrom(long newest) {
    return IntStream.rangeClosed(0, (int) newest).mapToObj(i -> newest - i).toList();
  }

  @Test
  void results_come_in_the_order_of_the_scan() {
    assertThat(rest(evaluate(Optional::of))).isEqualTo(downFrom(PAGES - 1));
    assertThat(rest(evaluate(time -> time % 7 == 0 ? Optional.of(time) : Optional.empty())))
        .containsExactly(14L, 7L, 0L);
  }

  @Test
  void pages_beyond_a_bound_wait_for_a_wider_one() {
    ParallelPageEvaluator<Long> pages = evaluate(Optional::of);
    for (long time = PAGES - 1; time >= 10; time--) {
      assertThat(pages.next(10)).contains(time);
    }
    assertThat(pages.next(10)).isEmpty();
    assertThat(rest(pages)).isEqualTo(downFrom(9));
  }

  @Test
  void first_page_is_evaluated_alone() {
    AtomicInteger evaluated = new AtomicInteger();
    ParallelPageEvaluator<Long> pages =
        evaluate(time -> {
          evaluated.incrementAndGet();
          return Optional.of(time);
        });
    assertThat(pages.next()).contains(PAGES - 1L);
    assertThat(evaluated).hasValue(1);
  }

  /** Each page but the first waits for another, so sequential evaluation would deadlock. */
  @Test
  void further_pages_are_evaluated_at_once() {
    CountDownLatch behind = new CountDownLatch(1);
    ParallelPageEvaluator<Long> pages =
        evaluate(time -> {
          if (time == PAGES - 3) {
            behind.countDown();
          } else if (time == PAGES - 2) {
            await(behind);
          }
          return Optional.of(time);
        });
    assertThat(rest(pages)).isEqualTo(downFrom(PAGES - 1));
  }

  /** A slow page waits for one that is further ahead than there are cores. */
  @Test
  void pages_without_a_result_make_the_scan_queue_further_ahead() {
    CountDownLatch ahead = new CountDownLatch(1);
    ParallelPageEvaluator<Long> pages =
        evaluate(time -> {
          if (time == 0) {
            ahead.countDown();
          } else if (time == 2 * PAGES_AT_ONCE) {
            await(ahead);
          }
          return time < 2 ? Optional.of(time) : Optional.empty();
        });

    assertThat(rest(pages)).containsExactly(1L, 0L);
  }

  private static void await(CountDownLatch latch) {
    try {
      assertThat(latch.await(1, TimeUnit.MINUTES)).as("the awaited event happened").isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void scattered_pages_come_in_one_order_that_is_not_that_of_time() {
    List<Long> once = rest(evaluate(ScanOrder.SCATTERED, Optional::of));
    assertThat(once).containsExactlyInAnyOrderElementsOf(downFrom(PAGES - 1));
    assertThat(rest(evaluate(ScanOrder.SCATTERED, Optional::of))).isEqualTo(once);
    // The first half has pages of both halves of time.
    assertThat(once.subList(0, PAGES / 2)).anyMatch(time -> time < PAGES / 2);
    assertThat(once.subList(0, PAGES / 2)).anyMatch(time -> time >= PAGES / 2);
  }

  @Test
  void corrupt_pages_are_skipped_and_reported() {
    ParallelPageEvaluator<Long> pages =
        evaluate(time -> {
          if (time == 5) {
            throw new CorruptFileException(Path.of("pages"), 5, "crc");
          }
          return Optional.of(time);
        });
    assertThat(rest(pages)).hasSize(PAGES - 1).doesNotContain(5L);
    assertThat(snapshot.missing()).singleElement().asString().contains("pages at offset 5");
  }

  @Test
  void failure_comes_in_the_place_of_its_page() {
    ParallelPageEvaluator<Long> pages =
        evaluate(time -> {
          if (time == PAGES - 4) {
            throw new IllegalArgumentException("page " + time);
          }
          return Optional.of(time);
        });
    for (long time = PAGES - 1; time > PAGES - 4; time--) {
      assertThat(pages.next()).contains(time);
    }
    assertThatThrownBy(pages::next).hasMessage("page " + (PAGES - 4));
  }

  @Test
  void closing_the_snapshot_waits_for_pages_that_are_being_read() throws Exception {
    CountDownLatch isRead = new CountDownLatch(1);
    CountDownLatch mayEnd = new CountDownLatch(1);
    ParallelPageEvaluator<Long> pages =
        evaluate(time -> {
          if (time == PAGES - 3) {
            isRead.countDown();
            await(mayEnd);
          }
          return Optional.of(time);
        });
    assertThat(pages.next()).isPresent();
    assertThat(pages.next()).isPresent();
    isRead.await();
    Thread closing = Thread.ofVirtual().start(snapshot::close);
    while (closing.getState() != Thread.State.WAITING) {
      assertThat(closing.getState()).isNotEqualTo(Thread.State.TERMINATED);
      Thread.onSpinWait();
    }
    mayEnd.countDown();
    closing.join();
  }
}
