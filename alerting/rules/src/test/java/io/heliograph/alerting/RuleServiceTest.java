package io.heliograph.alerting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.alerting.evaluation.DataWatermark;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.MemoryPorts;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.query.PromqlExpression;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.rulefile.RuleFileException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which rules are active as files are added, changed and removed. */
class RuleServiceTest {

  private static final String ALERT = "groups: [{name: %s, rules: [{alert: A, expr: up}]}]";

  private final MemoryPorts memory = new MemoryPorts();

  @TempDir Path directory;

  private void write(String file, String text) throws IOException {
    Files.writeString(directory.resolve(file), text);
  }

  private RuleService open(RulePorts ports, Duration interval) {
    return RuleService.open(
        new RuleConfig(
            List.of(directory + "/*.yml"), interval, MemoryPorts.SETTINGS, IOException::toString),
        ports);
  }

  /** Groups that are never evaluated during the test. */
  private RuleService open() {
    return open(memory.ports(), Duration.ofDays(1));
  }

  private static List<String> names(RuleService service) {
    return service.groups().stream().map(status -> status.group().name()).toList();
  }

  @Test
  void changedFiles_areReloaded() throws IOException {
    write("b.yml", ALERT.formatted("b"));
    write("none.txt", "no rules");
    try (RuleService service = open()) {
      assertThat(names(service)).containsExactly("b");

      write("a.yml", ALERT.formatted("a"));
      service.refresh();
      assertThat(names(service)).containsExactly("a", "b");

      Files.delete(directory.resolve("b.yml"));
      service.refresh();
      assertThat(names(service)).containsExactly("a");
    }
  }

  @Test
  void brokenFile_changesNothing_andIsReported() throws IOException {
    write("a.yml", ALERT.formatted("a"));
    try (RuleService service = open()) {
      write("a.yml", ALERT.formatted("changed"));
      write("b.yml", "groups: [{name: b, rules: [{alert: A, expr: 'up =='}]}]");
      service.refresh();

      assertThat(names(service)).containsExactly("a");
      assertThat(service.problem()).contains("b.yml: 1:").contains("group \"b\", rule 1, \"A\"");
      assertThatThrownBy(service::reload).isInstanceOf(RuleFileException.class);

      write("b.yml", ALERT.formatted("b"));
      service.refresh();
      assertThat(names(service)).containsExactly("changed", "b");
      assertThat(service.problem()).isEmpty();
    }
  }

  @Test
  void brokenFile_atStartup_isRejected() throws IOException {
    write("a.yml", "groups: 1");
    assertThatThrownBy(this::open).isInstanceOf(RuleFileException.class);
  }

  @Test
  void fileNamedByItsPath_mustExist() {
    RuleConfig config =
        new RuleConfig(
            List.of(directory + "/missing.yml"),
            Duration.ofMinutes(1),
            MemoryPorts.SETTINGS,
            _ -> "the reason");
    assertThatThrownBy(() -> RuleService.open(config, memory.ports()))
        .hasMessageContaining("missing.yml: the reason");
  }

  /** Uses a real clock because a thread waits on it; the test waits for the evaluation. */
  @Test
  void group_isEvaluatedOnceAllReceivedDataIsQueryable() throws Exception {
    write("a.yml", ALERT.formatted("a"));
    CountDownLatch marked = new CountDownLatch(1);
    CountDownLatch applied = new CountDownLatch(1);
    CountDownLatch read = new CountDownLatch(1);
    DataWatermark watermark =
        () -> {
          marked.countDown();
          return timeout -> applied.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        };
    RulePorts ports =
        new RulePorts(
            () -> {
              read.countDown();
              return memory.ports().series().begin();
            },
            memory,
            watermark,
            alerts -> {},
            InstantSource.system());
    try (RuleService service = open(ports, Duration.ofMillis(200))) {
      assertThat(marked.await(30, TimeUnit.SECONDS)).isTrue();
      assertThat(read.getCount()).isEqualTo(1);
      assertThat(service.groups().getFirst().lastRun().isNever()).isTrue();

      applied.countDown();
      assertThat(read.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  /** Each mark is reached only at the third attempt, which is after several intervals. */
  @Test
  void group_whoseStoreAlwaysLagsByMoreThanItsInterval_isEvaluatedLate() throws Exception {
    write("a.yml", ALERT.formatted("a"));
    CountDownLatch read = new CountDownLatch(1);
    DataWatermark watermark =
        () -> {
          AtomicInteger attempts = new AtomicInteger();
          return _ -> attempts.incrementAndGet() >= 3;
        };
    RulePorts ports =
        new RulePorts(
            () -> {
              read.countDown();
              return memory.ports().series().begin();
            },
            memory,
            watermark,
            alerts -> {},
            InstantSource.system());
    try (RuleService _ = open(ports, Duration.ofMillis(20))) {
      assertThat(read.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  /** The interval is 10 ms, and time passes only while the group waits for its store. */
  @ParameterizedTest
  @CsvSource({"30, false", "80, true"})
  void group_whoseStoreLags_missesOnlyTheEvaluationsThatItCannotQueue(int lag, boolean isMissing)
      throws Exception {
    write("a.yml", ALERT.formatted("a"));
    AtomicLong now = new AtomicLong(1_000_000);
    CountDownLatch reads = new CountDownLatch(3);
    DataWatermark watermark =
        () -> {
          long applied = now.get() + lag;
          return _ -> now.get() >= applied || now.addAndGet(10) > applied;
        };
    RulePorts ports =
        new RulePorts(
            () -> {
              reads.countDown();
              return memory.ports().series().begin();
            },
            memory,
            watermark,
            alerts -> {},
            () -> Instant.ofEpochMilli(now.get()));
    try (RuleService service = open(ports, Duration.ofMillis(10))) {
      assertThat(reads.await(30, TimeUnit.SECONDS)).isTrue();
      assertThat(service.counts().missed() > 0).isEqualTo(isMissing);
    }
  }

  /** The interval is 10 ms. The store catches up after 30 ms, and an evaluation takes 50 ms. */
  @Test
  void group_thatIsSlowerThanItsInterval_skipsItsQueuedEvaluations() throws Exception {
    write("a.yml", ALERT.formatted("a"));
    AtomicLong now = new AtomicLong(1_000_000);
    BlockingQueue<Long> reachedMarks = new LinkedBlockingQueue<>();
    DataWatermark watermark =
        () -> {
          long taken = now.get();
          return _ -> now.addAndGet(10) > 1_000_030 && reachedMarks.add(taken);
        };
    RulePorts ports =
        new RulePorts(
            () -> {
              now.addAndGet(50);
              return memory.ports().series().begin();
            },
            memory,
            watermark,
            alerts -> {},
            () -> Instant.ofEpochMilli(now.get()));
    try (RuleService _ = open(ports, Duration.ofMillis(10))) {
      assertThat(reachedMarks.poll(30, TimeUnit.SECONDS)).isEqualTo(1_000_000L);
      assertThat(reachedMarks.poll(30, TimeUnit.SECONDS)).isGreaterThan(1_000_080L);
    }
  }

  @Test
  void status_isAvailableBeforeTheFirstEvaluation() throws IOException {
    write("a.yml", ALERT.formatted("a"));
    try (RuleService service = open()) {
      GroupStatus status = service.groups().getFirst();
      assertThat(status.rules().getFirst().health()).isEqualTo("unknown");
      assertThat(status.rules().getFirst().state()).isEqualTo("unknown");
    }
  }

  @Test
  void limitedGroups_followEvaluationsAndRemovals() throws Exception {
    write("a.yml", ALERT.formatted("a"));
    LimitedSeries series = new LimitedSeries();
    RulePorts ports =
        new RulePorts(series, memory, () -> _ -> true, _ -> {}, InstantSource.system());
    try (RuleService service = open(ports, Duration.ofMillis(10))) {
      for (boolean isLimited : List.of(true, false, true)) {
        series.awaitEvaluation(isLimited);
        assertThat(service.limitedGroups()).hasSize(isLimited ? 1 : 0);
      }

      Files.delete(directory.resolve("a.yml"));
      service.reload();
      assertThat(service.limitedGroups()).isEmpty();
    }
  }

  private final class LimitedSeries implements SeriesAccess {
    private final Semaphore queries = new Semaphore(0);
    private volatile boolean isLimited;

    /** An evaluation has ended when the next one begins. */
    void awaitEvaluation(boolean isLimitedNow) throws InterruptedException {
      isLimited = isLimitedNow;
      queries.drainPermits();
      assertThat(queries.tryAcquire(2, 30, TimeUnit.SECONDS)).isTrue();
    }

    @Override
    public Reading begin() {
      return memory.ports().series().begin();
    }

    @Override
    public Reading begin(PromqlExpression expression) {
      queries.release();
      if (isLimited) {
        throw new IllegalStateException("query limit");
      }
      return begin();
    }

    @Override
    public boolean isLimit(RuntimeException failure) {
      return true;
    }
  }
}
