package io.heliograph.storage.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.Overload;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * A query with a limit of 30 s reads 100 pages, each in 120 ms. Only the odd ones have a result.
 */
class PageSamplerTest {

  private final AtomicLong nanos = new AtomicLong();
  private final SearchBudget budget =
      new SearchBudget(
          new SearchBudget.Limits(Duration.ofSeconds(30), 1 << 20, 1 << 20),
          new MemoryBudget(1 << 20),
          nanos::get);
  private final List<Double> shares = new ArrayList<>();
  private SearchSnapshot snapshot = TimedPages.snapshot(100, 4, 20_000);

  private boolean read(double wanted) {
    PageScan scan = snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.SCATTERED, budget);
    return PageSampler.read(
        snapshot.evaluate(
            scan,
            page -> Optional.of(page.summary().minTimeUnixNanos()).filter(time -> time % 2 == 1)),
        (_, share) -> {
          nanos.addAndGet(120_000_001);
          shares.add(share);
          return share < wanted;
        });
  }

  @Test
  void read_endsWhenTheSinkHasEnough() {
    assertThat(read(0.03)).isTrue();
    assertThat(shares).containsExactly(0.01, 0.02, 0.03);
    assertThat(snapshot.missing()).isEmpty();
  }

  @Test
  void slowRead_endsAfterThreeSeconds_withAWarning() {
    assertThat(read(1)).isFalse();
    assertThat(shares).endsWith(0.25);
    assertThat(snapshot.missing()).containsExactly(Overload.REDUCED);
  }

  @Test
  void readThatStartsLate_getsOneSecond() {
    nanos.set(Duration.ofSeconds(10).toNanos());

    assertThat(read(1)).isFalse();
    assertThat(shares).endsWith(0.09);
  }

  @Test
  void slowReadOfFewRows_isComplete() {
    snapshot = TimedPages.snapshot(100, 4, 1_000);

    assertThat(read(1)).isTrue();
    assertThat(shares).endsWith(1.0);
    assertThat(snapshot.missing()).isEmpty();
  }

  @Test
  void slowRead_continuesUntilItIsUsable() {
    PageScan scan = snapshot.scan(Candidates.ALL, TimeRange.ALL, ScanOrder.SCATTERED, budget);
    PageSampler.Sink<ScannedPage> sink =
        new PageSampler.Sink<>() {
          @Override
          public boolean take(Optional<ScannedPage> page, double share) {
            nanos.addAndGet(1_000_000_000);
            return shares.add(share);
          }

          @Override
          public boolean isUsable() {
            return shares.size() >= 20;
          }
        };

    assertThat(PageSampler.read(snapshot.evaluate(scan, Optional::of), sink)).isFalse();
    assertThat(shares).endsWith(0.2);
  }

  @Test
  void attempt_isEndedOnlyByItsOwnTime() {
    assertThat(new Attempt(Duration.ofSeconds(20), false).run(budget, () -> read(1)))
        .contains(true);
    assertThat(shares).endsWith(1.0);
  }
}
