package io.heliograph.bench.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * An amount of CPU time. Immutable.
 *
 * @param userNanos the time in user mode
 * @param systemNanos the time in kernel mode
 */
public record CpuTime(long userNanos, long systemNanos) {

  static final CpuTime ZERO = new CpuTime(0, 0);

  static CpuTime ofProcess(ProcessHandle process) {
    List<String> stat = ProcFile.lines(Path.of("/proc", "" + process.pid(), "stat"));
    if (!stat.isEmpty()) {
      return ProcFile.cpuTime(stat.getFirst());
    }
    return new CpuTime(process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos(), 0);
  }

  public long nanos() {
    return userNanos + systemNanos;
  }

  CpuTime plus(CpuTime other) {
    return new CpuTime(userNanos + other.userNanos, systemNanos + other.systemNanos);
  }

  /** The CPU time used after {@code earlier}. */
  public CpuTime minus(CpuTime earlier) {
    return new CpuTime(userNanos - earlier.userNanos, systemNanos - earlier.systemNanos);
  }
}
