package io.heliograph.tracestore.dependency;

import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import java.util.List;

/**
 * Samples the messages that consumers took from a queue, in one shard. Immutable.
 *
 * @param perConsumer the maximum number of messages to keep for one consumer
 */
public record MessageScan(CallSample sample, int perConsumer)
    implements DependencyRead<MessageScan.Result> {

  /** Each message costs a lookup of its send span. */
  private static final int MESSAGES = 4_000;

  private static final int PER_CONSUMER_MIN = 100;

  /**
   * The messages of a shard.
   *
   * @param isPartial whether the pages that were read have more
   */
  public record Result(List<ConsumedMessage> messages, boolean isPartial, ReadOutcome outcome) {}

  /** A scan that divides the messages equally among the queue's consumers. */
  public static MessageScan of(Dependency queue, CallSample sample) {
    int consumers = Math.max(1, queue.consumers().size());
    return new MessageScan(sample, Math.max(PER_CONSUMER_MIN, MESSAGES / consumers));
  }

  @Override
  public Result read(TraceReads reads, RollupReader rollups) {
    MessageSample kept = new MessageSample(perConsumer);
    sample
        .within(reads.snapshot().scope())
        .read(reads.unmasked(), ConsumedMessage::of, kept::addAll);
    return new Result(kept.messages(), kept.isPartial(), reads.outcome());
  }
}
