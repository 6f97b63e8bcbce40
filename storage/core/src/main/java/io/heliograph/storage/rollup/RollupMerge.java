package io.heliograph.storage.rollup;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sums the rollups of a {@link MergeGroup}. It reads them like a query, so a day is summed from its
 * merged hours. Used once, by one thread.
 */
final class RollupMerge<H> {

  /** The collected slices are summed whenever this many bytes were added. */
  private static final long BATCH_BYTES = 16 << 20;

  private final RollupView<H> view;
  private final MergeGroup group;
  private final Summaries<?> summaries;

  /** The slices that begin in each interval of the tier's narrower width. */
  private final SortedMap<Long, List<TimeSlice>> parts = new TreeMap<>();

  private @Nullable H header;
  private long batchBytes;
  private boolean isTooLarge;

  RollupMerge(RollupView<H> view, MergeGroup group) {
    this.view = view;
    this.group = group;
    this.summaries = view.files().format().summaries();
  }

  /** Writes the merged rollup; returns false if it is too large, or if a member lacks a rollup. */
  boolean write(Coverage coverage) throws IOException {
    List<MergeGroup.Tier> narrower =
        Stream.of(MergeGroup.Tier.values())
            .filter(tier -> tier.nanos < group.tier().nanos)
            .toList();
    RestOfPages rest =
        new RollupSelection<>(
                view, TimeRange.ALL, _ -> !isTooLarge, this::read, this::add, () -> {})
            .run(group.partitions(), narrower, Candidates.ALL);
    sumParts();
    if (header == null
        || isTooLarge
        || !group.partitions().stream().allMatch(each -> rest.isCounted(each.partition()))) {
      return false;
    }
    SortedMap<Long, List<TimeSlice>> widest = new TreeMap<>();
    parts.values().forEach(part -> collect(part.getFirst(), group.tier().nanos, widest));
    List<TimeSlice> slices = widest.values().stream().map(this::sumWidest).toList();
    view.files().write(group.path(view.files()), new Rollup<>(coverage, header, slices));
    return true;
  }

  private Optional<TimeSlice> read(TimeSlice slice) {
    return slice.fits(group.tier().partNanos) || slice.parts().isEmpty()
        ? Optional.of(slice.leaf(slice.tables()).load())
        : Optional.empty();
  }

  private void add(RollupPlan<H, TimeSlice> plan) {
    Rollup<H> member = new Rollup<>(plan.coverage(), plan.header(), plan.slices());
    Optional<Rollup<H>> aligned =
        header == null ? Optional.of(member) : view.files().format().alignWith(header, member);
    isTooLarge |= aligned.isEmpty();
    if (!isTooLarge) {
      header = aligned.orElseThrow().header();
      aligned.orElseThrow().hours().forEach(slice -> collect(slice, group.tier().partNanos, parts));
      batchBytes += member.sizeBytes();
    }
    if (batchBytes > BATCH_BYTES) {
      sumParts();
    }
  }

  private static void collect(
      TimeSlice slice, long widthNanos, Map<Long, List<TimeSlice>> byInterval) {
    long interval = Math.floorDiv(slice.firstUnixNanos(), widthNanos);
    byInterval.computeIfAbsent(interval, _ -> new ArrayList<>()).add(slice);
  }

  private void sumParts() {
    long sizeBytes = 0;
    for (List<TimeSlice> slices : parts.values()) {
      TimeSlice sum = TimeSlice.sum(slices, summaries);
      slices.clear();
      slices.add(sum.leaf(sum.tables()));
      sizeBytes += slices.getFirst().sizeBytes();
    }
    batchBytes = 0;
    isTooLarge |= sizeBytes > Rollup.BYTES_MAX;
  }

  /** If a member's hour has lost its parts, so does the merged hour: they would overlap. */
  private TimeSlice sumWidest(List<TimeSlice> slices) {
    TimeSlice sum = TimeSlice.sum(slices, summaries);
    return slices.stream().allMatch(slice -> slice.fits(group.tier().partNanos))
        ? sum
        : sum.leaf(sum.tables());
  }
}
