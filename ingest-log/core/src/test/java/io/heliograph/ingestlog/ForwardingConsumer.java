package io.heliograph.ingestlog;

import io.heliograph.base.log.LogPosition;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Forwards every call, for tests that intercept calls from the log to a store. */
public class ForwardingConsumer implements LogConsumer {

  private final LogConsumer consumer;

  public ForwardingConsumer(LogConsumer consumer) {
    this.consumer = consumer;
  }

  @Override
  public String name() {
    return consumer.name();
  }

  @Override
  public Set<FrameKind> kinds() {
    return consumer.kinds();
  }

  @Override
  public Map<String, Long> omitted() {
    return consumer.omitted();
  }

  @Override
  public long duplicates() {
    return consumer.duplicates();
  }

  @Override
  public long checkpointedOffset(int partition) {
    return consumer.checkpointedOffset(partition);
  }

  @Override
  public long passedOffset(int partition) {
    return consumer.passedOffset(partition);
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    consumer.apply(frame, position);
  }

  @Override
  public void behind(int partition, long endOffset, String why) {
    consumer.behind(partition, endOffset, why);
  }

  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    consumer.follow(incarnation, partition, startOffset);
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    consumer.missing(gap);
  }

  @Override
  public void rollBack() {
    consumer.rollBack();
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    consumer.tick(partition, appliedOffset);
  }

  @Override
  public void publish(int partition, long appliedOffset) {
    consumer.publish(partition, appliedOffset);
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    consumer.checkpoint(partition, appliedOffset);
  }
}
