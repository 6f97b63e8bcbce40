package io.heliograph.tracestore.dependency;

import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.span.SpanRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The time from the start of a message's send span to the start of its processing. Confined to one
 * thread.
 *
 * @param consumers those with a message whose send span was found, sorted by name
 * @param isSampled whether only some of the messages were measured
 */
public record QueueDelay(List<OfConsumer> consumers, boolean isSampled) {

  /**
   * The delays of one consumer, as durations.
   *
   * @param steps the steps, assigned by the start of the consumer's span
   */
  public record OfConsumer(String service, Red total, List<OperationSeries.Step> steps) {}

  private record Measured(ConsumedMessage message, long nanos) {}

  /**
   * Merges the results of all shards.
   *
   * @param steps must contain the range of the scan
   * @param lookup finds spans in all shards
   */
  public static QueueDelay of(
      MessageScan scan,
      List<MessageScan.Result> shards,
      Steps steps,
      Function<List<SpanRef>, Map<SpanRef, SpanLookup.Found>> lookup) {
    MessageSample sample = new MessageSample(scan.perConsumer());
    shards.forEach(shard -> sample.addAll(shard.messages()));
    List<ConsumedMessage> messages = sample.messages();
    Map<SpanRef, SpanLookup.Found> origins =
        lookup.apply(messages.stream().map(ConsumedMessage::origin).distinct().toList());
    Map<String, List<Measured>> byConsumer = new TreeMap<>();
    for (ConsumedMessage message : messages) {
      SpanLookup.Found origin = origins.get(message.origin());
      if (origin != null && origin.isSend()) {
        byConsumer
            .computeIfAbsent(message.consumer(), _ -> new ArrayList<>())
            .add(new Measured(message, message.delayNanos(origin.startUnixNanos())));
      }
    }
    return new QueueDelay(
        byConsumer.entrySet().stream()
            .map(consumer -> sum(consumer.getKey(), consumer.getValue(), steps))
            .toList(),
        scan.sample().isPartial()
            || sample.isPartial()
            || shards.stream().anyMatch(MessageScan.Result::isPartial));
  }

  /**
   * Receive spans count only for a consumer without process spans, or messages would count twice.
   */
  private static OfConsumer sum(String service, List<Measured> messages, Steps steps) {
    boolean onlyReceives = messages.stream().allMatch(one -> one.message().isReceive());
    Red total = new Red(_ -> {});
    NavigableMap<Integer, Red> byStep = new TreeMap<>();
    for (Measured one : messages) {
      if (onlyReceives || !one.message().isReceive()) {
        ConsumedMessage.Timing timing = one.message().timing();
        total.count(timing.weight(), false, one.nanos());
        byStep
            .computeIfAbsent(steps.of(timing.startUnixNanos()), _ -> new Red(_ -> {}))
            .count(timing.weight(), false, one.nanos());
      }
    }
    return new OfConsumer(service, total, OperationSeries.Step.list(steps, byStep));
  }
}
