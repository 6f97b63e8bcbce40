package io.heliograph.logindex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.RollBackException;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LogIndexCrashTest {

  private static final int FRAMES = 24;
  private static final int CRASHES =
      Integer.getInteger("heliograph.test.crashes", Rounds.of(20, 60));

  private static final LogIndexConfig CONFIG = SmallConfig.of(16, Duration.ofSeconds(45));

  private final SplittableRandom random = Seeds.random("LogIndexCrashTest");
  private final long seed = random.nextLong();

  /**
   * The machine crashes before a disk operation, keeping an arbitrary part of the unsynced writes.
   * After the log is replayed, every record is present exactly once.
   */
  @Test
  void crashAtAnyOperation_losesAndDuplicatesNothing() {
    long operations = undisturbed();
    for (int crash = 0; crash < CRASHES; crash++) {
      long step = operations * crash / CRASHES;
      long next = Math.max(step + 1, operations * (crash + 1) / CRASHES);
      crashAt(random.nextLong(step, next));
    }
  }

  /** Writes left incomplete by a full disk are not reused; visible data stays visible. */
  @Test
  void fullDisk_stopsTheIndexUntilItIsOpenedAgain() {
    FaultFileSystem disk = FaultFileSystem.create();
    Run run = new Run(disk, 0);
    run.work();
    disk.failWhen(operation -> operation.kind() == FileOperation.Kind.WRITE, DiskFault.NO_SPACE);

    assertThatThrownBy(run::work).isInstanceOf(StorageException.class);
    assertThatThrownBy(() -> run.fixture.tick()).isInstanceOf(RollBackException.class);
    assertThat(run.found()).hasSizeGreaterThan(FRAMES);

    disk.clearFaults();
    run.fixture.crashAndRecover();
    run.assertComplete("after a full disk");
    run.close();
  }

  private long undisturbed() {
    FaultFileSystem disk = FaultFileSystem.create();
    Run run = new Run(disk, 0);
    run.work();
    run.assertComplete("undisturbed");
    run.close();
    return disk.operations();
  }

  private void crashAt(long operation) {
    String description = "crash at operation " + operation;
    FaultFileSystem disk = FaultFileSystem.create();
    disk.failOperation(operation, DiskFault.CRASH);
    long needed = runUntilCrash(disk);
    FaultFileSystem after =
        random.nextBoolean() ? disk.powerLoss(random.nextLong()) : disk.processKill();
    Run run;
    try {
      run = new Run(after, needed);
      run.work();
    } catch (RuntimeException e) {
      throw new AssertionError(description, e);
    }
    run.assertComplete(description);
    run.close();
  }

  /** Returns the frames that the log had to retain at the crash. */
  private long runUntilCrash(FaultFileSystem disk) {
    long[] needed = new long[1];
    try {
      Run run = new Run(disk, 0);
      run.needed = needed;
      run.work();
      run.close();
    } catch (RuntimeException | AssertionError e) {
      // Lucene asserts that directories can be fsynced.
      assertThat(disk.hasCrashed()).withFailMessage(() -> "no crash").isTrue();
    }
    return needed[0];
  }

  /** A deterministic workload that flushes, checkpoints, seals and drops. */
  private final class Run {

    private final LogIndexFixture fixture;
    private final RandomLogs logs =
        new RandomLogs(new SplittableRandom(seed), LogIndexFixture.START_UNIX_NANOS, 1_000);
    private final long from;

    /** The least offset that the log must keep. */
    private long[] needed = new long[1];

    Run(FaultFileSystem disk, long from) {
      Path directory = disk.path("/data/logs");
      this.fixture = new LogIndexFixture(CONFIG, directory);
      this.from = from;
    }

    void work() {
      for (int i = 0; i < FRAMES; i++) {
        fixture.note(logs.request(30), i >= from);
        fixture.tick();
        fixture.pass(Duration.ofSeconds(4));
        needed[0] = Math.max(needed[0], fixture.index().consumer().checkpointedOffset(0));
      }
    }

    List<LogRecordId> found() {
      try (SearchBudget budget = fixture.budget()) {
        LogSearch all = LogSearch.oldest(TimeRange.ALL, Filter.ALL, LogSearch.LIMIT_MAX);
        LogSearchResult answer =
            fixture.index().search(TenantScope.all(LogIndexFixture.TENANT), all, budget);
        assertThat(answer.statistics().warnings()).isEmpty();
        return Answers.ids(answer.batch());
      }
    }

    void assertComplete(String description) {
      List<LogRecordId> expected = fixture.records.stream().map(ModelRecord::id).toList();
      assertThat(found()).as(description).containsExactlyInAnyOrderElementsOf(expected);
    }

    void close() {
      fixture.close();
    }
  }
}
