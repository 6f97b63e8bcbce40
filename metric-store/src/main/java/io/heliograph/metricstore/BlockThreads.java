package io.heliograph.metricstore;

import java.util.concurrent.Executor;

/**
 * The executors of a metric store's background work. Each gets one task at a time.
 *
 * @param checkpoints writes the heads to blocks
 * @param compaction merges blocks, and applies deletions and retention
 */
public record BlockThreads(Executor checkpoints, Executor compaction) {

  /** Runs both kinds of work on one executor, concurrently if it has two threads. */
  public static BlockThreads of(Executor both) {
    return new BlockThreads(both, both);
  }
}
