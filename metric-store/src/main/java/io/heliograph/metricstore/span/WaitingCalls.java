package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Holds call ends for ten to twenty seconds of the tenant's clock, until their counterpart arrives.
 * A paired end is freed at once, so memory grows with the delay between the exporters of both ends
 * and not with the number of calls. Above a limit, the oldest ends expire early. The limits do not
 * depend on the free heap, because every server must write the same points. Confined to one thread.
 */
final class WaitingCalls {

  /** An end takes 130 bytes, and as much again if no other shares its route. */
  private static final int END_BYTES = 260;

  /** The maximum number of unpaired ends. */
  static final int UNPAIRED_MAX = 250_000;

  /** The maximum size of {@link #consumed} and of {@link #children}, whose entries rarely match. */
  private static final int KEPT_MAX = 50_000;

  private final WaitingEnds callers = new WaitingEnds(CallEnd::span);
  private final WaitingEnds callees = new WaitingEnds(CallEnd::parent);
  private final WaitingEnds consumed = new WaitingEnds(CallEnd::span);
  private final WaitingEnds children = new WaitingEnds(CallEnd::parent);
  private final List<WaitingEnds> all = List.of(callers, callees, consumed, children);
  private final RecentSpans others = new RecentSpans();
  private int divisor = 1;

  /** The weight of the last request, for the estimate of the memory. */
  private int lastWeight = 1;

  /** Callers without a callee, by their own key. */
  WaitingEnds callers() {
    return callers;
  }

  /** Callees without a caller, by their parent's key. */
  WaitingEnds callees() {
    return callees;
  }

  /** Paired callers that may get more children, such as producers, by their own key. */
  WaitingEnds consumed() {
    return consumed;
  }

  /** Callers and consumers that may be nested in a span of a later request, by that span's key. */
  WaitingEnds children() {
    return children;
  }

  /** The spans that are no callers, but may be the parent of a callee. */
  RecentSpans others() {
    return others;
  }

  /**
   * Loads the slots and counterparts that some ends will need. Short loops let the CPU wait for
   * many cache misses at once, where pairing would wait for each in turn.
   */
  void prefetch(List<CallEnd> ends) {
    for (CallEnd end : ends) {
      callers.prefetch(end.call());
      callees.prefetch(end.call());
      consumed.prefetch(end.call());
      children.prefetch(end.span());
    }
    int[] entries = new int[ends.size()];
    for (int i = 0; i < entries.length; i++) {
      entries[i] = counterparts(ends.get(i)).probableEntry(ends.get(i).call());
    }
    for (int i = 0; i < entries.length; i++) {
      counterparts(ends.get(i)).prefetchEntry(entries[i]);
    }
  }

  private WaitingEnds counterparts(CallEnd end) {
    return end.isCaller() ? callees : callers;
  }

  int unpairedCount() {
    return callers.size() + callees.size();
  }

  void fitTo(SpanCapacity capacity) {
    divisor = capacity.divisor();
  }

  int unpairedMax() {
    return UNPAIRED_MAX / divisor;
  }

  long sizeBytes() {
    return (long) END_BYTES * lastWeight * all.stream().mapToInt(WaitingEnds::size).sum()
        + others.sizeBytes();
  }

  /**
   * Enforces the limits, and passes the unpaired ends that expire early to the consumer.
   *
   * @param weight the largest of the ends that were just added. Fewer ends may wait behind long
   *     names
   */
  void trim(int weight, Consumer<CallEnd> onUnpaired) {
    lastWeight = weight;
    while (unpairedCount() > unpairedMax() / weight) {
      (callers.size() >= callees.size() ? callers : callees).removeOldest().forEach(onUnpaired);
    }
    for (WaitingEnds kept : List.of(consumed, children)) {
      while (kept.size() > KEPT_MAX / divisor / weight) {
        var _ = kept.removeOldest();
      }
    }
  }

  /** Drops the ends that match. */
  void removeIf(Predicate<CallEnd> matches) {
    all.forEach(ends -> ends.removeIf(matches));
  }

  /** Advances by ten seconds, and passes the unpaired ends that expire to the consumer. */
  void pass(Consumer<CallEnd> onUnpaired) {
    callers.pass(onUnpaired);
    callees.pass(onUnpaired);
    consumed.pass(_ -> {});
    children.pass(_ -> {});
  }

  void encode(ByteOutput out) {
    all.forEach(ends -> ends.encode(out));
  }

  void decode(ByteInput in) {
    all.forEach(ends -> ends.decode(in));
  }
}
