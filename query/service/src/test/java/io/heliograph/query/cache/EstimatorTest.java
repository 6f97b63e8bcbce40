package io.heliograph.query.cache;

import static io.heliograph.api.v1.Accuracy.ACCURACY_ESTIMATE;
import static io.heliograph.api.v1.Accuracy.ACCURACY_REFINE;
import static io.heliograph.api.v1.Accuracy.ACCURACY_UNSPECIFIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Accuracy;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decisions of the estimator, for a query of 100 steps whose costs the test sets. */
class EstimatorTest {

  private static final long ROWS = 1_600;
  private static final long MILLI = 1_000_000;
  private static final long STEP = Duration.ofMinutes(1).toNanos();

  /** The steps end 10 minutes after the fixture's spans. */
  private static final long START = Telemetry.START_UNIX_NANOS - 90 * STEP;

  private static QueryFixture fixture;

  private Estimator estimator;
  private final List<Long> samples = new ArrayList<>();
  private long millis;
  private long millisPerStep = 100;
  private long millisPerSample = 100;
  private long matchedUnits = 1_000;
  private int evictedSteps;
  private int emptySteps;
  private int unreadSteps = 100;
  private boolean mayUseCache = true;
  private boolean hasDenserSample = true;

  @BeforeAll
  static void open(@TempDir Path directory) {
    fixture = new QueryFixture(directory);
    sendSpans(0);
  }

  @BeforeEach
  void emptyCache() {
    estimator =
        new Estimator(
            new ResultCache(fixture.shards(), 1 << 20),
            new Estimator.Config(Duration.ofSeconds(1), ROWS));
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static void sendSpans(int trace) {
    fixture.send(Signal.TRACES, QueryFixture.TENANT, Telemetry.trace(trace));
    fixture.tick();
  }

  @Test
  void queryThatFitsIntoTheTime_isExact() {
    millisPerStep = 9;

    assertThat(run(ACCURACY_ESTIMATE).estimate()).isEmpty();
    assertThat(samples).isEmpty();
  }

  @Test
  void hopelessQuery_spendsOnlyTheTrial() {
    Outcome<String, String> outcome = run(ACCURACY_ESTIMATE);

    assertThat(outcome.estimate()).isPresent();
    assertThat(outcome.exactFromUnixNanos()).isEqualTo(START + 98 * STEP);
    assertThat(millis).isLessThan(310);
  }

  @Test
  void hopelessQuery_whoseRangeEndsWithoutData_spendsOnlyTwoTrials() {
    emptySteps = 30;

    assertThat(run(ACCURACY_ESTIMATE).exactFromUnixNanos()).isEqualTo(START + 66 * STEP);
    assertThat(millis).isLessThan(510);
  }

  @Test
  void rareMatches_getTheRestOfTheTime() {
    matchedUnits = 2;

    assertThat(run(ACCURACY_ESTIMATE).exactFromUnixNanos()).isEqualTo(START + 90 * STEP);
  }

  @Test
  void firstResponse_doesNotReadTheObjectStore_butRefinementDoes() {
    millisPerStep = 1;
    evictedSteps = 30;

    assertThat(run(ACCURACY_ESTIMATE).exactFromUnixNanos()).isEqualTo(START + 30 * STEP);
    assertThat(run(ACCURACY_REFINE).estimate()).isEmpty();
  }

  @Test
  void refinement_reusesTheEstimate_unlessItsStepsChange() {
    var _ = run(ACCURACY_ESTIMATE);
    millisPerStep = 1_000;
    assertThat(run(ACCURACY_REFINE).exactFromUnixNanos()).isEqualTo(START + 96 * STEP);
    assertThat(samples).hasSize(1);

    sendSpans(1);
    var _ = run(ACCURACY_REFINE);
    assertThat(samples).hasSize(2);

    millisPerStep = 100;
    var _ = run(ACCURACY_REFINE);
    sendSpans(2);
    assertThat(run(ACCURACY_REFINE).isRefinable()).isTrue();
    assertThat(samples).hasSize(2);
  }

  @Test
  void deletion_discardsTheEstimate_evenInAnExactStep() {
    var _ = run(ACCURACY_ESTIMATE);
    long lastStep = START + 99 * STEP;
    fixture.shards().local().traces().changes().removed(QueryFixture.TENANT, lastStep, lastStep);

    var _ = run(ACCURACY_REFINE);

    assertThat(samples).hasSize(2);
  }

  @Test
  void rounds_growUntilTheyFinishAStep_orAreNotRefinable() {
    millisPerStep = 5_000;
    var _ = run(ACCURACY_ESTIMATE);
    assertThat(run(ACCURACY_REFINE).exactFromUnixNanos()).isEqualTo(START + 99 * STEP);

    millis = 0;
    assertThat(run(ACCURACY_REFINE).exactFromUnixNanos()).isEqualTo(START + 98 * STEP);
    assertThat(millis).isLessThan(9_000);

    millisPerStep = 60_000;
    Outcome<String, String> stuck = run(ACCURACY_REFINE);
    assertThat(stuck.estimate()).isPresent();
    assertThat(stuck.isRefinable()).isFalse();
  }

  @Test
  void overload_readsASmallerSample_andSaysSo() {
    millisPerSample = 3_000;

    assertThat(run(ACCURACY_ESTIMATE).warnings()).singleElement().asString().contains("reduced");
    assertThat(samples).containsExactly(ROWS, ROWS / 4);
  }

  @Test
  void secondTry_thatReadsTheSameSample_hasNoWarning() {
    millisPerSample = 3_000;
    hasDenserSample = false;

    assertThat(run(ACCURACY_ESTIMATE).warnings()).isEmpty();
    assertThat(samples).hasSize(2);
  }

  @Test
  void withoutTheCache_nothingIsRefinable() {
    mayUseCache = false;

    assertThat(run(ACCURACY_ESTIMATE).isRefinable()).isFalse();
    assertThat(run(ACCURACY_REFINE).isRefinable()).isFalse();
  }

  @Test
  void requestWithoutAccuracy_isNeverEstimated() {
    millisPerStep = 1_000;

    assertThat(run(ACCURACY_UNSPECIFIED).exactFromUnixNanos()).isEqualTo(START + 70 * STEP);
    assertThat(samples).isEmpty();
  }

  private Outcome<String, String> run(Accuracy accuracy) {
    var limits = new SearchBudget.Limits(Duration.ofSeconds(30), Long.MAX_VALUE, 1 << 20);
    try (SearchBudget budget =
        new SearchBudget(limits, new MemoryBudget(1 << 20), () -> millis * MILLI)) {
      CallShards shards = new CallShards(CallShards.Policy.PARTIAL);
      Call call = new Call(TenantScope.all(QueryFixture.TENANT), budget, mayUseCache, shards);
      return estimator.run(call, accuracy, new Steps(budget));
    }
  }

  /** Keeps its finished steps, as the result cache would. */
  private final class Steps implements EstimableQuery<String, String> {
    private final SearchBudget budget;

    Steps(SearchBudget budget) {
      this.budget = budget;
    }

    @Override
    public Object key() {
      return "query";
    }

    @Override
    public Signal store() {
      return Signal.TRACES;
    }

    @Override
    public TimeRange range() {
      return new TimeRange(START, START + 100 * STEP);
    }

    @Override
    public Read<String> exact() {
      try {
        for (; unreadSteps > 0; unreadSteps--) {
          if (unreadSteps <= evictedSteps) {
            budget.checkRemote();
          }
          work(unreadSteps > 100 - emptySteps ? 0 : millisPerStep);
        }
        return new Read<>("exact", List.of(), Optional.empty());
      } catch (SearchBudgetExceededException e) {
        Truncation read = new Truncation(START + unreadSteps * STEP);
        return new Read<>("part", List.of(Warning.of(e)), Optional.of(read));
      }
    }

    @Override
    public Optional<Read<String>> estimate(long rows) {
      samples.add(rows);
      work(millisPerSample * rows / ROWS);
      SampledRows size =
          new SampledRows(
              rows, 100 * ROWS, matchedUnits, 100, 1, hasDenserSample ? 2 * rows : Long.MAX_VALUE);
      return Optional.of(new Read<>("estimate", List.of(), size));
    }

    @Override
    public long sizeBytes(String estimate) {
      return 10;
    }

    private void work(long durationMillis) {
      for (long done = 0; done < durationMillis; done++) {
        millis++;
        budget.checkTime();
      }
    }
  }
}
