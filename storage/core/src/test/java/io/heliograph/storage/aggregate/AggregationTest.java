package io.heliograph.storage.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.search.TimedPages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

class AggregationTest {

  private static final int PAGES = 12;
  private static final int WORKERS = 4;

  /** Takes pages with an even time from their metadata. */
  private static final class Times implements Accumulator<Long, Times> {
    final List<Long> fromMetadata = new ArrayList<>();
    final List<Long> read = new ArrayList<>();

    @Override
    public boolean addMetadata(ScannedPage page) {
      return time(page) % 2 == 0 && fromMetadata.add(time(page));
    }

    @Override
    public void add(Long time) {
      read.add(time);
    }

    @Override
    public void merge(Times other) {
      fromMetadata.addAll(other.fromMetadata);
      read.addAll(other.read);
    }
  }

  private final SearchSnapshot snapshot = TimedPages.snapshot(PAGES, WORKERS);
  private final AtomicInteger created = new AtomicInteger();
  private final Aggregation<Long, Times> aggregation =
      new Aggregation<>(() -> {
        created.incrementAndGet();
        return new Times();
      });

  private static long time(ScannedPage page) {
    return page.summary().minTimeUnixNanos();
  }

  private void run(long wholeBelow, LongConsumer onRead) {
    SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 20), () -> 0);
    aggregation.run(
        snapshot,
        snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget),
        new PageInput<>() {
          @Override
          public boolean isWhole(ScannedPage page) {
            return time(page) < wholeBelow;
          }

          @Override
          public void read(ScannedPage page, Consumer<Long> sink) {
            onRead.accept(time(page));
            sink.accept(time(page));
          }
        });
  }

  @Test
  void only_whole_pages_are_taken_from_metadata() {
    run(6, _ -> {});
    Times times = aggregation.merged();
    assertThat(times.fromMetadata).containsExactlyInAnyOrder(0L, 2L, 4L);
    assertThat(times.read).containsExactlyInAnyOrder(1L, 3L, 5L, 6L, 7L, 8L, 9L, 10L, 11L);
  }

  @Test
  void each_worker_has_one_accumulator_for_all_scans() {
    Phaser allWorkers = new Phaser(WORKERS);
    run(0, _ -> allWorkers.arriveAndAwaitAdvance());
    run(0, _ -> allWorkers.arriveAndAwaitAdvance());
    assertThat(aggregation.merged().read).hasSize(2 * PAGES);
    assertThat(created).hasValue(WORKERS);
  }

  @Test
  void corrupt_pages_are_skipped_and_reported() {
    run(
        0,
        time -> {
          if (time == 5) {
            throw new CorruptFileException(Path.of("pages"), 5, "crc");
          }
        });
    assertThat(aggregation.merged().read).hasSize(PAGES - 1).doesNotContain(5L);
    assertThat(snapshot.missing()).hasSize(1);
  }

  @Test
  void partial_result_survives_an_exhausted_budget() {
    assertThatThrownBy(() ->
            run(
                0,
                time -> {
                  if (time >= 3) {
                    throw new SearchBudgetExceededException("bytes");
                  }
                }))
        .isInstanceOf(SearchBudgetExceededException.class);
    assertThat(aggregation.merged().read).containsExactlyInAnyOrder(0L, 1L, 2L);
  }

  @Test
  void an_error_on_another_worker_reaches_the_caller() {
    Thread caller = Thread.currentThread();
    Phaser allWorkers = new Phaser(WORKERS);
    assertThatThrownBy(() ->
            run(
                0,
                time -> {
                  if (time < WORKERS) {
                    allWorkers.arriveAndAwaitAdvance();
                  }
                  if (!Thread.currentThread().equals(caller)) {
                    throw new StackOverflowError();
                  }
                }))
        .isInstanceOf(StackOverflowError.class);
  }
}
