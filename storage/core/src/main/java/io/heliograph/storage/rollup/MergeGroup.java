package io.heliograph.storage.rollup;

import com.google.common.base.Ascii;
import io.heliograph.storage.partition.format.PartitionState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The closed partitions of a tenant whose rows end in the same day or hour. They share a merged
 * rollup if there are enough of them. Groups follow from the partitions alone, so a query finds and
 * validates merged rollups without a catalogue. Immutable.
 *
 * @param number the interval of the tier's width since the epoch
 * @param partitions newest first
 */
record MergeGroup(Tier tier, long number, List<PartitionPages> partitions) {

  /** Fewer rollups are read faster one by one than they are merged. */
  static final int MEMBERS_MIN = 8;

  /** The number of the group that collects the open partitions, and is never merged. */
  private static final long OPEN = Long.MAX_VALUE;

  /** The width of a group and of its widest slices, and that of their parts. Widest first. */
  enum Tier {
    DAY(Duration.ofDays(1), Duration.ofHours(1)),
    HOUR(Duration.ofHours(1), Duration.ofMinutes(5));

    final long nanos;
    final long partNanos;

    Tier(Duration width, Duration parts) {
      this.nanos = width.toNanos();
      this.partNanos = parts.toNanos();
    }
  }

  /** Divides partitions into groups, and keeps their order. */
  static List<MergeGroup> of(Tier tier, List<PartitionPages> partitions) {
    Map<Long, MergeGroup> groups = new LinkedHashMap<>();
    for (PartitionPages each : partitions) {
      PartitionState state = each.partition().state();
      // The receive time keeps a sender whose clock is ahead from scattering the partitions.
      long time = Math.min(each.times().upperEndpoint(), state.frames().maxUnixNanos());
      groups
          .computeIfAbsent(
              state.isClosed() ? Math.floorDiv(time, tier.nanos) : OPEN,
              number -> new MergeGroup(tier, number, new ArrayList<>()))
          .partitions
          .add(each);
    }
    return List.copyOf(groups.values());
  }

  boolean canMerge() {
    return number != OPEN && partitions.size() >= MEMBERS_MIN;
  }

  /** The path under which the merged rollup is stored, as if it were a partition's. */
  Path path(RollupDirectory<?> files) {
    return files
        .tenantOf(partitions.getFirst().directory())
        .resolve("merged-" + Ascii.toLowerCase(tier.name()) + "-" + number);
  }

  /** The coverage of a merged rollup of all the partitions. */
  Coverage coverage(RollupView<?> view) {
    long end = partitions.stream().mapToLong(MergeGroup::endOffset).max().orElseThrow();
    return new Coverage(end, fingerprint(view, end), 0);
  }

  /** Whether a partition of the group is a member of a merged rollup. Later ones are not. */
  static boolean isMember(PartitionPages partition, Coverage merged) {
    return endOffset(partition) <= merged.endOffset();
  }

  /** Whether a merged rollup was built from the members as they are now. */
  boolean matches(Coverage merged, RollupView<?> view) {
    return merged.fingerprint() == fingerprint(view, merged.endOffset());
  }

  private long fingerprint(RollupView<?> view, long end) {
    long sum = 0;
    for (PartitionPages each : partitions) {
      if (endOffset(each) <= end) {
        sum += Coverage.hash(each.partition(), view.generation(each.directory()));
      }
    }
    return sum;
  }

  private static long endOffset(PartitionPages partition) {
    return partition.partition().state().endOffset();
  }
}
