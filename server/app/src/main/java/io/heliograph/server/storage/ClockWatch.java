package io.heliograph.server.storage;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.time.GuardedClock;
import io.heliograph.base.time.GuardedClock.Reading;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the reference time of a {@link GuardedClock} across restarts, and logs when the wall clock
 * disagrees with it. Confined to one thread at a time.
 */
final class ClockWatch {

  private static final Logger LOG = LoggerFactory.getLogger(ClockWatch.class);
  private static final CheckedFile FORMAT = new CheckedFile("HGCL", 1);
  private static final long SAVE_NANOS = Duration.ofMinutes(1).toNanos();

  private final GuardedClock clock;
  private final Path file;
  private final Duration delay;
  private boolean isSaved;
  private long savedUnixNanos;

  /** The sign of the last logged difference between the wall clock and the reference. */
  private int loggedSign;

  private boolean differedFromPeers;

  /** Resumes the clock from the file, if there is one. */
  ClockWatch(GuardedClock clock, Path file, Duration delay) {
    this.clock = clock;
    this.file = file;
    this.delay = delay;
    Optional<Long> saved = read(file);
    saved.ifPresent(clock::resume);
    isSaved = saved.isPresent();
  }

  private static Optional<Long> read(Path file) {
    try {
      return FORMAT.read(file, ByteInput::u64);
    } catch (StorageException e) {
      LOG.warn(
          "cannot read the last known time; using the latest time in the stores instead: {}",
          e.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Resumes from the stores' time if there was no file, as after an upgrade or a restore.
   *
   * @param unixNanos the stores' time; 0 if the stores are new
   */
  void resumeIfUnknown(long unixNanos) {
    if (!isSaved && unixNanos > 0 && unixNanos < clock.read().wall()) {
      clock.resume(unixNanos);
    }
  }

  /** Logs changes, and saves the reference time once a minute. */
  void step() {
    Reading now = clock.read();
    logSkewFromPeers(now);
    logDisagreement(now);
    if (Math.abs(now.reference() - savedUnixNanos) >= SAVE_NANOS) {
      save();
    }
  }

  private void logSkewFromPeers(Reading now) {
    boolean differsFromPeers = now.own() != now.wall();
    if (differsFromPeers && !differedFromPeers) {
      LOG.atWarn()
          .addKeyValue("clock", instant(now.own()))
          .addKeyValue("cluster_time", instant(now.wall()))
          .log(
              "clock differs from the other servers' clocks; ingestion and retention use their time");
    } else if (differedFromPeers && !differsFromPeers) {
      LOG.info("clock no longer differs from the other servers' clocks");
    }
    differedFromPeers = differsFromPeers;
  }

  private void logDisagreement(Reading now) {
    int sign = Long.signum(now.wall() - now.reference());
    if (sign == loggedSign) {
      return;
    }
    loggedSign = sign;
    if (sign == 0) {
      LOG.atInfo()
          .addKeyValue("clock", instant(now.wall()))
          .log("clock is trusted again; retention follows it");
      return;
    }
    LOG.atWarn()
        .addKeyValue("clock", instant(now.wall()))
        .addKeyValue("last_known_time", instant(now.reference()))
        .addKeyValue("retention_delay_seconds", delay.toSeconds())
        .log(
            sign > 0
                ? "clock is ahead of the last known time, after downtime or a clock jump; retention"
                    + " ignores the difference for retention-delay. Correct the clock now if it is wrong"
                : "clock is behind the last known time; receive times continue from the last known"
                    + " time for retention-delay. Correct the clock now if it is wrong");
  }

  private static Instant instant(long unixNanos) {
    return Instant.EPOCH.plusNanos(unixNanos);
  }

  void save() {
    savedUnixNanos = clock.read().reference();
    ByteOutput out = new ByteOutput(Long.BYTES);
    out.u64(savedUnixNanos);
    try {
      FORMAT.write(file, out);
    } catch (StorageException e) {
      // An older time only delays retention after the next start.
      LOG.debug("cannot save the last known time", e);
    }
  }
}
