package io.heliograph.storage.engine.stripe;

import io.heliograph.base.time.UnixNanos;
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
 * The task that seals a closed partition on the maintenance executor. Until it finishes, readers
 * use the partition's last commit. Thread-safe.
 */
final class Sealing implements Runnable {

  private static final Logger LOG = LoggerFactory.getLogger(Sealing.class);

  /** Held while the partition is being sealed, which may be slow. */
  private final ReentrantLock lock = new ReentrantLock();

  private final LivePartition partition;
  private final PartitionReader reader;
  private final String signal;
  private final String tenant;
  private final InstantSource clock;
  private @Nullable SealedPartition result;
  private @Nullable RuntimeException failure;
  private boolean isFinished;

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

  /** Seals the partition. After a failure, the next startup finds it closed and retries. */
  @Override
  public void run() {
    lock.lock();
    try {
      if (isFinished) {
        return;
      }
      isFinished = true;
      result = PartitionSealer.seal(partition, signal, tenant, UnixNanos.of(clock.instant()));
    } catch (RuntimeException e) {
      failure = e;
      LOG.error("cannot seal partition: directory={}", partition.directory(), e);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the sealed partition if it is ready, once, and transfers ownership to the caller. Does
   * not block.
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

  /** The reason why sealing failed; empty if it has not failed or is in progress. */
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

  /** Waits for sealing in progress, and cancels sealing that has not started. */
  void close() throws IOException {
    lock.lock();
    try {
      isFinished = true;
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
