package io.heliograph.ingestlog;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The progress of a log's consumers: frames that all have checkpointed, which the log may drop, and
 * frames that were set aside. Every consumer is registered before the first one is started; one
 * that has failed still counts, since it will need its frames when it is repaired. Thread-safe.
 */
public final class Checkpoints {

  private final IngestLog log;
  private final SetAsideFrames setAside;
  private final List<LogConsumer> consumers = new CopyOnWriteArrayList<>();

  /** For consumers that stop if a frame breaks them. */
  public Checkpoints(IngestLog log) {
    this(log, SetAsideFrames.NONE);
  }

  public Checkpoints(IngestLog log, SetAsideFrames setAside) {
    this.log = log;
    this.setAside = setAside;
  }

  SetAsideFrames setAside() {
    return setAside;
  }

  public void register(LogConsumer consumer) {
    consumers.add(consumer);
  }

  /** The least offset that some consumer still needs; 0 if there is no consumer. */
  public long neededOffset(int partition) {
    return consumers.stream()
        .mapToLong(consumer -> consumer.checkpointedOffset(partition))
        .min()
        .orElse(0);
  }

  /** Lets the log drop what every consumer has checkpointed. */
  void truncate(int partition) {
    log.truncateBefore(partition, neededOffset(partition));
  }
}
