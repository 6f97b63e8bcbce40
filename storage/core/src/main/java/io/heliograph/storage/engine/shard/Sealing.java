package io.heliograph.storage.engine.shard;

import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.maintenance.PartitionSealer;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A closed partition on its way to be sealed by the maintenance executor. Until then it is read as
 * of its last commit. Thread-safe.
 */
final class Sealing implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Sealing.class);

  /** Held while the partition is being sealed, which may take long. */
  private final ReentrantLock lock = new ReentrantLock();

  private final LivePartition partition;
  private final PartitionReader reader;
  private final String signal;
  private final String tenant;
  private final InstantSource clock;
  private @Nullable SealedPartition result;
  private @Nullable RuntimeException failure;
  private boolean isOver;

  Sealing(LivePartition partition, String signal, String tenant, InstantSource clock) {
    this.partition = partition;
    this.signal = signal;
    this.tenant = tenant;
    this.clock = clock;
    this.reader = partition.reader();
    reader.retain();
  }

  PartitionReader reader() {
    return reader;
  }

  /**
   * Seals. A failure is left to the next start, which finds the partition closed and tries again.
   */
  @Override
  public void run() {
    lock.lock();
    try {
      if (isOver) {
        return;
      }
      isOver = true;
      result = PartitionSealer.seal(partition, signal, tenant, UnixNanos.of(clock.instant()));
    } catch (RuntimeException e) {
      failure = e;
      LOG.error("cannot seal partition: directory={}", partition.directory(), e);
    } finally {
      lock.unlock();
    }
  }

  /**
   * The sealed partition when it is there; its owner's lease goes to the caller, once. Doesn't wait
   * for a sealing under way.
   */
  Optional<SealedPartition> poll() {
    if (!lock.tryLock()) {
      return Optional.empty();
    }
    try {
      SealedPartition done = result;
      result = null;
      return Optional.ofNullable(done);
    } finally {
      lock.unlock();
    }
  }

  /** Why the sealing has failed; empty if it hasn't, or is under way. */
  Optional<RuntimeException> failure() {
    if (!lock.tryLock()) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(failure);
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a sealing under way and prevents one that has not begun. */
  void close() throws IOException {
    lock.lock();
    try {
      isOver = true;
      partition.close();
      if (result != null) {
        result.close();
        result = null;
      }
    } finally {
      lock.unlock();
    }
    reader.release();
  }
}
