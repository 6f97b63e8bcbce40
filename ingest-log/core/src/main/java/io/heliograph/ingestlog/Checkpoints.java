package io.heliograph.ingestlog;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Tracks the progress of a log's consumers: the frames that all of them have checkpointed, which
 * the log may delete, and the dead-lettered frames. All consumers are registered before the first
 * one starts. A failed consumer still counts, because it will need its frames once it is repaired.
 * Thread-safe.
 */
public final class Checkpoints {

  private final IngestLog log;
  private final DeadLetterStore deadLetters;
  private final List<LogConsumer> consumers = new CopyOnWriteArrayList<>();

  /** Creates an instance without dead-lettering: a consumer that fails on a frame stops. */
  public Checkpoints(IngestLog log) {
    this(log, DeadLetterStore.NONE);
  }

  public Checkpoints(IngestLog log, DeadLetterStore deadLetters) {
    this.log = log;
    this.deadLetters = deadLetters;
  }

  DeadLetterStore deadLetters() {
    return deadLetters;
  }

  public void register(LogConsumer consumer) {
    consumers.add(consumer);
  }

  /** The lowest offset that any consumer still needs; 0 if there are no consumers. */
  public long neededOffset(int partition) {
    return consumers.stream()
        .mapToLong(consumer -> consumer.checkpointedOffset(partition))
        .min()
        .orElse(0);
  }

  /** Allows the log to delete the frames that every consumer has checkpointed. */
  void truncate(int partition) {
    log.truncateBefore(partition, neededOffset(partition));
  }
}
