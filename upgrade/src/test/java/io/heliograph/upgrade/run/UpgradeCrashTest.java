package io.heliograph.upgrade.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The runner, with each kind of step. */
class UpgradeCrashTest {

  private static void run(FaultFileSystem disk) throws IOException {
    assertThat(Uppercase.upgrade(disk).run()).isEmpty();
  }

  private static void finish(FaultFileSystem disk) throws IOException {
    run(disk);
    assertThat(Uppercase.files(disk)).isEqualTo(Uppercase.NEW);
    assertThat(Uppercase.upgrade(disk).isNeeded()).isFalse();
  }

  @Test
  void next_run_finishes_after_a_crash_at_any_operation() throws IOException {
    Crashes.atEveryOperation(
        Uppercase.diskWith(Uppercase.OLD), 20, UpgradeCrashTest::run, UpgradeCrashTest::finish);
  }

  @Test
  void third_run_finishes_after_a_second_crash() throws IOException {
    Crashes.atEveryOperation(
        Uppercase.diskWith(Uppercase.OLD),
        0,
        UpgradeCrashTest::run,
        killed ->
            Crashes.atEveryOperation(killed, 2, UpgradeCrashTest::run, UpgradeCrashTest::finish));
  }

  /** The stores change their files afterwards, so no old file may return. */
  @Test
  void finished_run_is_durable() throws IOException {
    FaultFileSystem disk = Uppercase.diskWith(Uppercase.OLD);
    run(disk);
    for (int seed = 0; seed < 50; seed++) {
      assertThat(Uppercase.files(disk.powerLoss(seed))).isEqualTo(Uppercase.NEW);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SPACE", "IO_ERROR", "TORN_WRITE"})
  void next_run_finishes_after_a_failure_of_any_operation(DiskFault fault) throws IOException {
    FaultFileSystem whole = Uppercase.diskWith(Uppercase.OLD).processKill();
    run(whole);
    for (long operation = 0; operation < whole.operations(); operation++) {
      FaultFileSystem disk = Uppercase.diskWith(Uppercase.OLD).processKill();
      disk.failOperation(operation, fault);
      try {
        run(disk);
        // Only the JDK's createDirectories tries again.
        assertThat(Uppercase.files(disk)).isEqualTo(Uppercase.NEW);
      } catch (IOException e) {
        assertThat(e)
            .hasMessageStartingWith("cannot convert the data of an earlier release: ")
            .hasMessageContaining(fault == DiskFault.NO_SPACE ? "no space left" : "output error")
            .hasMessageContaining("No data was lost");
      }
      finish(disk.powerLoss(operation));
      finish(disk);
    }
  }

  @Test
  void failed_step_frees_the_space_of_its_partial_replacement() throws IOException {
    FaultFileSystem disk = Uppercase.diskWith(Uppercase.OLD);
    disk.failWhen(
        operation ->
            operation.kind() == FileOperation.Kind.WRITE && operation.path().endsWith("sub/b"),
        DiskFault.NO_SPACE);
    assertThatThrownBy(() -> run(disk)).isInstanceOf(IOException.class);
    assertThat(Uppercase.files(disk))
        .containsOnlyKeys(
            "converting", "store/file", "store/unit/a", "store/unit/sub/b", "derived/cache")
        .containsEntry("store/file", "OLD")
        .containsEntry("store/unit/a", "first");
  }
}
