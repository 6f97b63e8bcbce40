package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.SampledSum;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanSampler;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Thirty seconds of 33 traces per second. Each has 30 spans, and 1 % of all spans fail. */
@Tag("slow")
class ErrorBurstTest {

  /** That of the sample which the first estimate of a day with 86 million spans reads. */
  private static final int SHIFT = 7;

  private static final int TRACES = 1_000;
  private static final int SPANS = 30;

  private final TestStore store = new TestStore(TraceStoreConfig.DEFAULT, FaultFileSystem.create());

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void tenthOfTheRootsFailing_isVisible_amidTheUsualErrors() {
    SplittableRandom random = new SplittableRandom(1);
    List<Span> spans = new ArrayList<>();
    for (int trace = 0; trace < TRACES; trace++) {
      long id = random.nextLong();
      for (int span = 1; span <= SPANS; span++) {
        boolean isError = random.nextDouble() < (span == 1 ? 0.11 : 0.01);
        spans.add(
            TestSpans.span(id, span, span == 1 ? 0 : 1).toBuilder()
                .setStatus(Status.newBuilder().setCodeValue(isError ? 2 : 0))
                .build());
      }
    }
    store.send(TestSpans.request("shop", spans));
    store.pass(Duration.ofMinutes(2));

    SampledSum failedRoots = new SampledSum();
    double expectedRoots = 0;
    double expectedRows = 0;
    try (SearchBudget budget = store.budget();
        SampledSpans all =
            store
                .store()
                .sample(
                    TenantScope.all(TestStore.TENANT),
                    TimeRange.ALL,
                    1,
                    Sample.Unit.ROWS,
                    budget)) {
      for (ScannedPage scanned :
          all.all().scan(Candidates.ALL, TimeRange.ALL, ScanOrder.OLDEST_FIRST, budget).rest()) {
        PageReader columns = scanned.open();
        SpanPage page = new SpanPage(columns);
        byte[] boosts = SpanSampler.INSTANCE.boosts(columns);
        long[] units = SpanSampler.INSTANCE.units(columns);
        for (int row = 0; row < boosts.length; row++) {
          long weight = 1L << (SHIFT - boosts[row]);
          expectedRows += 1.0 / weight;
          if (page.parentSpanId(row) == 0 && page.statuses().at(row) == 2) {
            expectedRoots += 1.0 / weight;
            if (units[row] < (1L << 48) / weight) {
              failedRoots.add(units[row], (double) weight, 1);
            }
          }
        }
      }
    }

    assertThat(expectedRoots).isGreaterThan(12);
    assertThat(failedRoots.estimate(0).lower()).as("usually 10 fail").isGreaterThan(30);
    assertThat(expectedRows).isLessThan(4.0 * TRACES * SPANS / (1 << SHIFT));
  }
}
