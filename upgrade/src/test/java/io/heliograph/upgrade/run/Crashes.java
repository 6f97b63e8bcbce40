package io.heliograph.upgrade.run;

import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Visits the states in which a crash can leave a disk. */
final class Crashes {

  /** Work on a disk. */
  interface Task {
    void run(FaultFileSystem disk) throws IOException;
  }

  private Crashes() {}

  /**
   * Runs a task once. Before each of its changes, and at its end, checks a copy of the disk as a
   * kill leaves it, and further copies as a power loss may leave it.
   */
  static void atEveryOperation(FaultFileSystem disk, int powerLosses, Task task, Task check)
      throws IOException {
    disk.observe(operation -> {
      if (operation.kind() != FileOperation.Kind.READ) {
        crash(disk, powerLosses, check, "before " + operation);
      }
    });
    task.run(disk);
    disk.observe(_ -> {});
    crash(disk, powerLosses, check, "at the end");
  }

  private static void crash(FaultFileSystem disk, int powerLosses, Task check, String moment) {
    try {
      check.run(disk.processKill());
      for (int loss = 0; loss < powerLosses; loss++) {
        check.run(disk.powerLoss(disk.operations() * powerLosses + loss));
      }
    } catch (IOException | UncheckedIOException | AssertionError e) {
      throw new AssertionError("after a crash " + moment, e);
    }
  }
}
