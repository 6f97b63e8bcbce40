package io.heliograph.tracestore.dependency;

import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceReads;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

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

  /** The stored sample is used only if at most this many of its messages come from other traces. */
  private static final int LINKED_MAX = 400;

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

  /**
   * A send span in another trace is not in the stored sample. Such spans would be spread over 4,000
   * pages, and over a few hundred for a sample of pages.
   */
  @Override
  public Result read(TraceReads all, RollupReader rollups, StoredCalls stored) {
    CallSample calls = sample.within(all.snapshot().scope());
    TraceReads reads = all.unmasked();
    AtomicReference<MessageSample> chosen = new AtomicReference<>(new MessageSample(perConsumer));
    reads.run(() ->
        stored
            .read(
                calls,
                this::ofShare,
                ConsumedMessage::of,
                () -> new MessageSample(perConsumer),
                MessageSample::addAll)
            .filter(found ->
                found.messages().stream().filter(ConsumedMessage::isLinked).count() <= LINKED_MAX)
            .ifPresentOrElse(chosen::set, () -> readPages(calls, reads, chosen.get())));
    MessageSample kept = chosen.get();
    return new Result(kept.messages(), kept.isPartial(), reads.outcome());
  }

  private static void readPages(CallSample calls, TraceReads reads, MessageSample messages) {
    if (calls.isPartial()) {
      PageScan scan = reads.scan(calls.candidates(), calls.range(), ScanOrder.SCATTERED);
      var evaluation = calls.evaluating(reads, (_, _, found) -> found, ConsumedMessage::of);
      var _ = calls.readShare(reads, scan, 1, evaluation, messages::addAll);
    } else {
      calls.readAll(reads, ConsumedMessage::of, messages::addAll);
    }
  }

  /**
   * Keeps the calls that the requested share has. The stored sample favours slow traces, which
   * would otherwise take most places. At a share of 1/100, a call of weight 10 is kept with the
   * probability 0.1, and one of weight 200 counts twice.
   */
  private Optional<PageCall> ofShare(SpanPage page, PageCall call, double traces) {
    double expected = traces * sample.share();
    return new SplittableRandom(page.spanId(call.row())).nextDouble() < expected
        ? Optional.of(call.times(Math.max(1, expected)))
        : Optional.empty();
  }
}
