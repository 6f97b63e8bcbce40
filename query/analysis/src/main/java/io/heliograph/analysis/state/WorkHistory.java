package io.heliograph.analysis.state;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Sets;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.cache.DataVersions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The slices of a whole tenant that an earlier query has read. Immutable.
 *
 * @param versions those of the tenant's spans, taken before the slices were read or validated
 * @param end the end of the query's timeline
 */
record WorkHistory(
    DataVersions versions,
    Naming naming,
    long end,
    Map<WorkSlice.SliceId, WorkSlice> slices,
    long sizeBytes) {

  static final WorkHistory NONE =
      new WorkHistory(DataVersions.NONE, new Naming(Set.of(), Set.of(), false), 0, Map.of(), 0);

  /**
   * Everything besides the spans that decides the keys of a slice.
   *
   * @param namesakes the services that are named with their namespace
   * @param corrected the span names that are never merged
   * @param isComplete whether all services are known. An unknown one is summed with its namesake
   */
  record Naming(Set<ServiceId> namesakes, Set<String> corrected, boolean isComplete) {

    static Naming of(ServiceNames names, Set<String> corrected) {
      return new Naming(
          names.all().stream()
              .filter(id -> !names.nameOf(id).equals(id.name()))
              .collect(Collectors.toSet()),
          corrected,
          names.isComplete());
    }

    /**
     * The naming in which a scope can use this one's slices. A team sees only its own jobs, such as
     * 10 of the tenant's 500. The other names belong to services that its query drops.
     */
    Naming extending(Naming scoped) {
      return corrected.containsAll(scoped.corrected)
          ? new Naming(scoped.namesakes, corrected, scoped.isComplete)
          : scoped;
    }
  }

  /** The slices that a query can still use, in a new map. */
  Map<WorkSlice.SliceId, WorkSlice> unchanged(RangeSet<Long> changedTimes, Naming current) {
    Map<WorkSlice.SliceId, WorkSlice> valid =
        new HashMap<>(current.equals(naming) ? slices : Map.of());
    valid.keySet().removeIf(id -> changedTimes.intersects(Range.closedOpen(id.start(), id.end())));
    return valid;
  }

  /** The newest slices that fit into a size, with their actual size. */
  WorkHistory limitedTo(long maxBytes) {
    List<WorkSlice.SliceId> ids = new ArrayList<>(slices.keySet());
    ids.sort(Comparator.comparingLong(WorkSlice.SliceId::start).reversed());
    Map<WorkSlice.SliceId, WorkSlice> kept = new HashMap<>();
    Set<WorkSlice.SeriesKey> counted = Sets.newIdentityHashSet();
    long keptBytes = 0;
    for (WorkSlice.SliceId id : ids) {
      WorkSlice slice = Objects.requireNonNull(slices.get(id));
      long bytes = slice.sizeBytes(counted);
      if (keptBytes + bytes > maxBytes) {
        break;
      }
      keptBytes += bytes;
      kept.put(id, slice);
    }
    return new WorkHistory(versions, naming, end, kept, keptBytes);
  }
}
