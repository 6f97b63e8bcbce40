package io.heliograph.storage.rollup;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Chooses the slices of one query among merged rollups and those of single partitions.
 *
 * <p>A week can have 10,000 partitions, which are too many to open. A query therefore starts with
 * the merged rollup of each day. Where it cannot use a slice, it takes the slice's parts, then the
 * merged rollups of the hours, then the rollups of the partitions, and last the rows. Each of these
 * reads only the times that the one before has left.
 *
 * <p>For example, a total from Monday 09:07 uses the hours from 10:00 in Monday's file, 09:10 to
 * 10:00 in the file of 09:00, and three minutes from the few partitions that overlap 09:05 to
 * 09:10. Confined to the reading thread.
 *
 * @param isUsable whether the query can use a rollup with this header. A frozen rollup is used in
 *     any case, because its rows are gone
 * @param reader returns empty if it cannot use a slice. It must load the tables that it needs and
 *     count nothing, because a later slice may turn out to be corrupt
 * @param plans receives the results of each rollup, newest first
 * @param progress runs before each rollup, and may throw to cancel
 */
public record RollupSelection<H, T>(
    RollupView<H> view,
    TimeRange range,
    Predicate<H> isUsable,
    Function<TimeSlice, Optional<T>> reader,
    Consumer<RollupPlan<H, T>> plans,
    Runnable progress) {

  private static final RangeSet<Long> ALL_TIMES = ImmutableRangeSet.of(Range.all());

  /** Returns the candidate pages and rows that are left to scan. */
  public RestOfPages run(SearchSnapshot snapshot, Candidates candidates) {
    return run(PartitionPages.of(snapshot), List.of(MergeGroup.Tier.values()), candidates);
  }

  RestOfPages run(
      List<PartitionPages> partitions, List<MergeGroup.Tier> tiers, Candidates candidates) {
    RestOfPages rest = new RestOfPages(candidates, range);
    select(partitions, tiers, ALL_TIMES, rest);
    return rest;
  }

  /**
   * @param wanted the times that no merged rollup has counted for these partitions
   */
  private void select(
      List<PartitionPages> partitions,
      List<MergeGroup.Tier> tiers,
      RangeSet<Long> wanted,
      RestOfPages rest) {
    if (tiers.isEmpty()) {
      overlapping(partitions, wanted).forEach(each -> select(each, wanted, rest));
      return;
    }
    List<MergeGroup.Tier> narrower = tiers.subList(1, tiers.size());
    for (MergeGroup group : MergeGroup.of(tiers.getFirst(), partitions)) {
      List<PartitionPages> needed = overlapping(group.partitions(), wanted);
      RollupPlan<H, T> plan =
          group.canMerge() && needed.size() >= MergeGroup.MEMBERS_MIN
              ? plan(group, wanted).orElse(null)
              : null;
      if (plan != null) {
        Map<Boolean, List<PartitionPages>> isMember =
            group.partitions().stream()
                .collect(
                    Collectors.partitioningBy(each -> MergeGroup.isMember(each, plan.coverage())));
        select(isMember.getOrDefault(false, List.of()), narrower, wanted, rest);
        plans.accept(plan);
        needed.stream()
            .filter(each -> MergeGroup.isMember(each, plan.coverage()))
            .forEach(each -> rest.limit(each.partition(), Coverage.WHOLE, List.of()));
        if (!plan.cuts().isEmpty()) {
          select(isMember.getOrDefault(true, List.of()), narrower, plan.cuts(), rest);
        }
      } else if (!needed.isEmpty()) {
        select(group.partitions(), narrower, wanted, rest);
      }
    }
  }

  private List<PartitionPages> overlapping(List<PartitionPages> partitions, RangeSet<Long> wanted) {
    return partitions.stream()
        .filter(each ->
            each.meets(range) && (wanted.equals(ALL_TIMES) || wanted.intersects(each.times())))
        .toList();
  }

  private Optional<RollupPlan<H, T>> plan(MergeGroup group, RangeSet<Long> wanted) {
    progress.run();
    // Some readers accept any slice that overlaps their range, and a day would add too much.
    Function<TimeSlice, Optional<T>> ifWithin =
        slice ->
            range.contains(slice.firstUnixNanos()) && range.contains(slice.lastUnixNanos())
                ? reader.apply(slice)
                : Optional.empty();
    return view.files()
        .read(
            Map.of(),
            group.path(view.files()),
            merged ->
                group.matches(merged.coverage(), view) && isUsable.test(merged.header())
                    ? Optional.of(
                        new RollupPlan<>(merged, Optional.empty(), range, wanted, ifWithin))
                    : Optional.empty());
  }

  private void select(PartitionPages pages, RangeSet<Long> wanted, RestOfPages rest) {
    progress.run();
    PartitionReader partition = pages.partition();
    boolean isMember = !wanted.equals(ALL_TIMES);
    Optional<PartitionReader> thinned = Optional.of(partition).filter(PartitionReader::isThinned);
    Function<Rollup<H>, Optional<RollupPlan<H, T>>> planner =
        rollup ->
            (isMember ? rollup.coverage().isWhole(partition) : rollup.coverage().matches(pages))
                    && (partition.isThinned() || isUsable.test(rollup.header()))
                ? Optional.of(new RollupPlan<>(rollup, thinned, range, wanted, reader))
                : Optional.empty();
    Optional<RollupPlan<H, T>> planned =
        partition.isThinned()
            ? view.files().readFrozen(partition, planner)
            : view.read(pages, range, planner);
    if (planned.isPresent()) {
      plans.accept(planned.get());
      rest.limit(partition, planned.get().coverage().endOfPages(), planned.get().cuts().asRanges());
    } else if (isMember) {
      rest.limit(partition, Coverage.WHOLE, wanted.asRanges());
    }
  }
}
