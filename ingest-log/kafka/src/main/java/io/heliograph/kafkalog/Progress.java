package io.heliograph.kafkalog;

import io.heliograph.ingestlog.LogConsumer;
import java.util.List;

/**
 * How far the consumers of a data directory have come, in whichever log they followed last.
 *
 * @param checkpointedOffset the least of their checkpoints
 * @param passedOffset the greatest offset that one of them has passed; 0 if they never had a frame
 */
public record Progress(long checkpointedOffset, long passedOffset) {

  /** Of a directory without data. */
  public static final Progress NONE = new Progress(0, 0);

  /** Of these consumers, which have committed what they were given. */
  public static Progress of(List<? extends LogConsumer> consumers) {
    return new Progress(
        consumers.stream().mapToLong(consumer -> consumer.checkpointedOffset(0)).min().orElse(0),
        consumers.stream().mapToLong(consumer -> consumer.passedOffset(0)).max().orElse(0));
  }
}
