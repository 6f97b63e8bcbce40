package io.heliograph.kafkalog;

import io.heliograph.ingestlog.LogConsumer;
import java.util.List;

/**
 * The progress of a data directory's consumers in the log that they last followed.
 *
 * @param checkpointedOffset the lowest of their checkpoints
 * @param passedOffset the highest offset that any of them has passed; 0 if they never received a
 *     frame
 */
public record Progress(long checkpointedOffset, long passedOffset) {

  /** The progress of a directory without data. */
  public static final Progress NONE = new Progress(0, 0);

  /** Returns the progress of consumers that have committed all frames that they received. */
  public static Progress of(List<? extends LogConsumer> consumers) {
    return new Progress(
        consumers.stream().mapToLong(consumer -> consumer.checkpointedOffset(0)).min().orElse(0),
        consumers.stream().mapToLong(consumer -> consumer.passedOffset(0)).max().orElse(0));
  }
}
