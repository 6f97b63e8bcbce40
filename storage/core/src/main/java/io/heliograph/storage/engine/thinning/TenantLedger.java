package io.heliograph.storage.engine.thinning;

import com.google.common.collect.ImmutableRangeMap;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeMap;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeMap;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.thinning.Thinning;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The state of one tenant's retention rules in a store.
 *
 * <p>A thinning decision can arrive twice, or after a later one, for example when the leader
 * changes. So the ledger records the age of the last decision for each range of partitions, and
 * applies a new decision only where its age is higher. Partitions are identified by their end
 * offsets, which a rewrite does not change.
 *
 * <p>Example: the partitions that end in (0, 500] have had a decision for the age of 30 days. A
 * decision for (300, 900] and 7 days arrives. It becomes pending only for (500, 900], and that
 * range is recorded as decided at 7 days.
 *
 * <p>Immutable.
 *
 * @param extensionNanos the period to which retention is extended; 0 if it is not
 * @param thinningAgesNanos the ages at which decisions are expected, ascending
 * @param decidedAges the age of the last decision, by the end offsets of partitions. Ranges exclude
 *     their lower bound and include their upper one
 * @param incoming the offsets of the parts of a decision whose last part has not arrived
 * @param pending the decisions that are not fully executed, oldest first
 */
record TenantLedger(
    long extensionNanos,
    List<Long> thinningAgesNanos,
    ImmutableRangeMap<Long, Long> decidedAges,
    List<Long> incoming,
    List<Pending> pending) {

  /**
   * A decision.
   *
   * @param parts the offsets of its frames
   * @param endOffsets those of the partitions that it applies to
   */
  record Pending(List<Long> parts, ImmutableRangeSet<Long> endOffsets) {}

  TenantLedger {
    thinningAgesNanos = List.copyOf(thinningAgesNanos);
    incoming = List.copyOf(incoming);
    pending = List.copyOf(pending);
  }

  static TenantLedger empty(long extensionNanos) {
    return new TenantLedger(
        extensionNanos, List.of(), ImmutableRangeMap.of(), List.of(), List.of());
  }

  long decidedAgeNanos(long endOffset) {
    return Objects.requireNonNullElse(decidedAges.get(endOffset), 0L);
  }

  TenantLedger extended(long periodNanos, List<Long> agesNanos) {
    return new TenantLedger(periodNanos, agesNanos, decidedAges, incoming, pending);
  }

  TenantLedger receiving(List<Long> parts) {
    return new TenantLedger(extensionNanos, thinningAgesNanos, decidedAges, parts, pending);
  }

  /** Adds a decision for those of its partitions that have had none of the same or a higher age. */
  TenantLedger with(Thinning decision, List<Long> parts) {
    long ageNanos = decision.age().toNanos();
    RangeSet<Long> affected = TreeRangeSet.create();
    affected.add(Range.openClosed(decision.afterOffset(), decision.lastOffset()));
    decidedAges
        .asMapOfRanges()
        .forEach((offsets, decided) -> {
          if (decided >= ageNanos) {
            affected.remove(offsets);
          }
        });
    RangeMap<Long, Long> ages = TreeRangeMap.create();
    ages.putAll(decidedAges);
    affected.asRanges().forEach(offsets -> ages.putCoalescing(offsets, ageNanos));
    List<Pending> all = new ArrayList<>(pending);
    all.add(new Pending(parts, ImmutableRangeSet.copyOf(affected)));
    return new TenantLedger(
        extensionNanos, thinningAgesNanos, ImmutableRangeMap.copyOf(ages), List.of(), all);
  }

  /**
   * Removes an executed decision.
   *
   * @param droppedOffset no partition ends at or below it any more
   */
  TenantLedger without(Pending executed, long droppedOffset) {
    return new TenantLedger(
        extensionNanos,
        thinningAgesNanos,
        decidedAges.subRangeMap(Range.greaterThan(droppedOffset)),
        incoming,
        pending.stream().filter(other -> !other.equals(executed)).toList());
  }

  /** The offsets of the parts that are still needed. */
  Stream<Long> parts() {
    return Stream.concat(incoming.stream(), pending.stream().flatMap(each -> each.parts.stream()));
  }

  void encode(ByteOutput out) {
    out.varint(extensionNanos);
    out.list(thinningAgesNanos, out::varint);
    out.list(
        decidedAges.asMapOfRanges().entrySet(),
        decided -> {
          encode(decided.getKey(), out);
          out.varint(decided.getValue());
        });
    out.list(incoming, out::varint);
    out.list(
        pending,
        decision -> {
          out.list(decision.parts, out::varint);
          out.list(decision.endOffsets.asRanges(), offsets -> encode(offsets, out));
        });
  }

  private static void encode(Range<Long> offsets, ByteOutput out) {
    out.varint(offsets.lowerEndpoint());
    out.varint(offsets.upperEndpoint());
  }

  static TenantLedger decode(ByteInput in) {
    long extensionNanos = in.varint();
    List<Long> thinningAges = list(in, ByteInput::varint);
    ImmutableRangeMap.Builder<Long, Long> decided = ImmutableRangeMap.builder();
    for (int left = in.count(); left > 0; left--) {
      decided.put(offsets(in), in.varint());
    }
    return new TenantLedger(
        extensionNanos,
        thinningAges,
        decided.build(),
        list(in, ByteInput::varint),
        list(in, TenantLedger::decodePending));
  }

  private static Pending decodePending(ByteInput in) {
    return new Pending(
        list(in, ByteInput::varint), ImmutableRangeSet.copyOf(list(in, TenantLedger::offsets)));
  }

  private static <T> List<T> list(ByteInput in, Function<ByteInput, T> decoder) {
    return Stream.generate(() -> decoder.apply(in)).limit(in.count()).toList();
  }

  private static Range<Long> offsets(ByteInput in) {
    return Range.openClosed(in.varint(), in.varint());
  }
}
