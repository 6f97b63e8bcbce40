package io.heliograph.ingestlog;

import com.google.common.collect.Iterables;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The gaps that were reported to a consumer. Gaps of a partition that overlap or touch in time are
 * merged, so that the list stays short after heavy data loss. Confined to the consumer's thread,
 * except for {@link #gaps} and {@link #between}.
 */
final class MissingFrames {

  /** The assumed maximum delay between an item's event time and its receive time. */
  private static final long LATENESS_NANOS = Duration.ofMinutes(5).toNanos();

  /** The end time of a gap that no frame follows yet. */
  private static final long OPEN = Long.MAX_VALUE;

  /** The gaps, in the order in which they were found. */
  private volatile List<Gap> gaps = List.of();

  List<Gap> gaps() {
    return gaps;
  }

  /**
   * @param lastUnixNanos when the consumer's last frame before the gap was received
   */
  void add(Gap gap, long lastUnixNanos) {
    if (isOfRestore(gap) && extend(gap)) {
      return;
    }
    if (gaps.stream().anyMatch(known -> covers(known, gap))) {
      return;
    }
    long after = gap.afterUnixNanos() == 0 ? lastUnixNanos : gap.afterUnixNanos();
    int last = lastOf(gap.partition());
    if (last >= 0
        && gaps.get(last).beforeUnixNanos() >= after
        && !gaps.get(last).isDeclared()
        && !gap.isDeclared()
        && !isOfRestore(gap)) {
      Gap first = gaps.get(last);
      replace(last, between(first, gap.toOffset(), first.afterUnixNanos(), gap.beforeUnixNanos()));
      return;
    }
    List<Gap> extended = new ArrayList<>(gaps);
    extended.add(between(gap, gap.toOffset(), after, gap.beforeUnixNanos()));
    gaps = List.copyOf(extended);
  }

  /** The detail of such a gap names both its times, so it is not merged into another. */
  private static boolean isOfRestore(Gap gap) {
    return gap.reason() == GapReason.TRUNCATED
        && gap.afterUnixNanos() > Gap.ALL_HISTORY
        && gap.beforeUnixNanos() != OPEN;
  }

  /** Replaces an earlier report of a gap, and returns whether there was one. */
  private boolean extend(Gap gap) {
    int index =
        Iterables.indexOf(
            gaps, known -> covers(known, gap) && known.afterUnixNanos() == gap.afterUnixNanos());
    if (index >= 0 && gaps.get(index).beforeUnixNanos() < gap.beforeUnixNanos()) {
      Gap known = gaps.get(index);
      replace(
          index,
          new Gap(
              known.partition(),
              known.fromOffset(),
              known.toOffset(),
              gap.reason(),
              gap.detail(),
              gap.afterUnixNanos(),
              gap.beforeUnixNanos()));
    }
    return index >= 0;
  }

  private static boolean covers(Gap known, Gap gap) {
    return known.partition() == gap.partition()
        && known.fromOffset() <= gap.fromOffset()
        && known.toOffset() >= gap.toOffset();
  }

  private int lastOf(int partition) {
    int last = gaps.size() - 1;
    while (last >= 0 && gaps.get(last).partition() != partition) {
      last--;
    }
    return last;
  }

  private void replace(int index, Gap gap) {
    List<Gap> changed = new ArrayList<>(gaps);
    changed.set(index, gap);
    gaps = List.copyOf(changed);
  }

  private static Gap between(Gap gap, long toOffset, long after, long before) {
    return new Gap(
        gap.partition(),
        gap.fromOffset(),
        toOffset,
        gap.reason(),
        gap.detail(),
        after,
        Math.max(after, before));
  }

  /** Ends the last gap at this frame's receive time, if that gap is still open. */
  void end(int partition, long receivedUnixNanos) {
    int last = lastOf(partition);
    if (last >= 0 && gaps.get(last).beforeUnixNanos() == OPEN) {
      Gap open = gaps.get(last);
      replace(last, between(open, open.toOffset(), open.afterUnixNanos(), receivedUnixNanos));
    }
  }

  void forget(long beforeUnixNanos) {
    gaps = gaps.stream().filter(gap -> gap.beforeUnixNanos() >= beforeUnixNanos).toList();
  }

  List<Warning> between(long startUnixNanos, long endUnixNanos) {
    return gaps.stream()
        .filter(gap ->
            gap.beforeUnixNanos() >= startUnixNanos
                && gap.afterUnixNanos() - LATENESS_NANOS < endUnixNanos)
        .map(gap -> gap.reason().warning(gap.detail()))
        .distinct()
        .toList();
  }

  void encode(ByteOutput out) {
    List<Gap> known = gaps;
    out.list(
        known,
        gap -> {
          out.varint(gap.partition());
          out.varint(gap.fromOffset());
          out.varint(gap.toOffset());
          out.u8(gap.reason().code());
          out.string(gap.detail());
          out.u64(gap.afterUnixNanos());
          out.u64(gap.beforeUnixNanos());
        });
  }

  static MissingFrames decode(ByteInput in) {
    List<Gap> known =
        in.list(() ->
            new Gap(
                in.size(),
                in.varint(),
                in.varint(),
                GapReason.ofCode(in.u8()),
                in.string(),
                in.u64(),
                in.u64()));
    MissingFrames missing = new MissingFrames();
    missing.gaps = List.copyOf(known);
    return missing;
  }
}
